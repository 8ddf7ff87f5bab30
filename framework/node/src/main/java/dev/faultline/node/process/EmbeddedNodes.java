package dev.faultline.node.process;

import dev.faultline.node.Config;
import dev.faultline.node.Disk;
import dev.faultline.node.Message;
import dev.faultline.node.Node;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Nodes of the kit that share this process and one thread, on real time and real files. Their
 * messages travel by a transport of the caller's.
 */
public final class EmbeddedNodes {
  private final SteeredClock clock = SteeredClock.ofMachine();
  private final Loop loop = new Loop(clock);
  private final Map<String, Node> nodes = new LinkedHashMap<>();
  private final Outside outside;

  /** Takes what leaves the nodes; called on their thread. */
  public interface Outside {
    void send(String from, String to, Message message);

    void event(String node, String name, Map<String, @Nullable Object> facts);
  }

  public EmbeddedNodes(Outside outside) {
    this.outside = outside;
  }

  /** Runs a task on the nodes' thread, soon; for any thread. */
  public void post(Runnable task) {
    loop.post(task);
  }

  /** Makes the caller's thread that of the nodes, until a task throws or it is interrupted. */
  public void run() throws InterruptedException {
    loop.run();
  }

  /**
   * Starts a node; for the nodes' thread.
   *
   * @param data the directory of its disk
   */
  public void start(String self, Node node, Config config, Path data, int incarnation, long seed) {
    nodes.put(self, node);
    node.start(new EmbeddedEnv(self, config, new FileDisk(data, loop::post), incarnation, seed));
  }

  /** Hands a message to a node, if it is one of these; for the nodes' thread. */
  public void deliver(String from, String to, Message message) {
    Node node = nodes.get(to);
    if (node != null) {
      node.onMessage(from, message);
    }
  }

  private final class EmbeddedEnv extends RealEnv {
    EmbeddedEnv(String self, Config config, Disk disk, int incarnation, long seed) {
      super(self, incarnation, config, seed, clock, loop, disk);
    }

    @Override
    public void send(String to, Message message) {
      outside.send(self(), to, message);
    }

    @Override
    void tell(String name, Map<String, @Nullable Object> facts) {
      outside.event(self(), name, facts);
    }
  }
}
