package dev.faultline.targets.stream;

import dev.faultline.harness.Target.Showing;
import dev.faultline.spec.Anchor;
import dev.faultline.spec.Fault;
import dev.faultline.spec.Fault.Direction;
import dev.faultline.spec.Fault.Effect;
import dev.faultline.spec.Fault.Mode;
import dev.faultline.spec.Shape;
import dev.faultline.spec.Trouble;
import dev.faultline.spec.Unsynced;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The faults that show each defect, sized by the longest silence after which a node wants to lead.
 */
final class DefectFaults {
  private static final Duration BEGIN = Duration.ofSeconds(2);
  private static final Duration RESTART = Duration.ofMillis(500);
  private static final int ROUNDS = 10;

  private final Duration silence;
  private final List<Fault> round = new ArrayList<>();

  DefectFaults(Duration silence) {
    this.silence = silence;
  }

  @Nullable Showing of(Defect defect, List<String> nodes) {
    return switch (defect) {
      case NONE -> null;
      // What only it has is lost when it follows the next leader.
      case ACK_LEADER_ONLY, READ_PAST_HIGH_WATER -> {
        Shape alone = new Shape.Isolate("$leader");
        add(new Fault.Partition("", at(BEGIN), times(5), alone, Direction.BOTH, Mode.DROP));
        yield rounds(8);
      }
      // Each node has a newer batch than the mark that it has saved.
      case TRUNCATE_TO_OWN_MARK -> {
        nodes.forEach(node -> add(new Fault.Kill("", at(BEGIN), RESTART, node)));
        yield rounds(4);
      }
      // In about every second crash the part that is left has the beginning of a batch. Each node
      // then has time to show it, before it crashes again.
      case NO_CHECKSUM -> {
        Duration next = BEGIN;
        for (String node : nodes) {
          add(new Fault.Kill("", at(next), RESTART, node, Unsynced.TORN));
          next = next.plus(times(3));
        }
        yield rounds(3 * nodes.size());
      }
      case COMPACTION_IGNORES_TOMBSTONE, COMPACTION_RENUMBERS -> Showing.without(times(10));
      // The messages of each node in turn take so long that members at work are taken for gone.
      case NO_PRODUCER_EPOCH -> {
        Duration next = BEGIN;
        Duration lasting = times(3).dividedBy(2);
        Effect late = Effect.latency(silence);
        for (String node : nodes) {
          add(new Fault.LinkFault("", at(next), lasting, node, "role:node", Direction.OUT, late));
          next = next.plus(lasting).plus(silence);
        }
        yield new Showing(round, next, ROUNDS);
      }
      // Disks are slow, so that many results are without their position when the nodes die.
      case OFFSET_COMMIT_SEPARATE -> {
        Trouble slow = new Trouble(false, false, false, silence.dividedBy(2));
        nodes.forEach(node -> add(new Fault.Disk("", at(BEGIN), times(3), node, slow)));
        nodes.forEach(node -> add(new Fault.Kill("", at(BEGIN.plus(silence)), RESTART, node)));
        yield rounds(5);
      }
      // While it lacks the deletion of a key, the others compact.
      case GC_PAST_LAGGARD -> {
        Shape alone = new Shape.Isolate("$follower");
        add(new Fault.Partition("", at(BEGIN), times(5), alone, Direction.BOTH, Mode.DROP));
        yield rounds(8);
      }
    };
  }

  private void add(Fault fault) {
    round.add(fault.with("f" + (round.size() + 1), fault.from(), fault.lasting()));
  }

  private Showing rounds(int length) {
    return new Showing(round, BEGIN.plus(times(length)), ROUNDS);
  }

  private Duration times(int factor) {
    return silence.multipliedBy(factor);
  }

  private static Anchor at(Duration time) {
    return new Anchor.At(time);
  }
}
