package dev.faultline.harness;

/**
 * Another way for the nodes of a {@link PatternTarget} to reach each other, chosen by {@code -o
 * transport=ID}. Found by {@link java.util.ServiceLoader}.
 */
public interface Transport {
  String id();

  /** A node that does the same, and sends its messages to other nodes by this transport. */
  Deployment.Kit carrying(Deployment.Kit node);
}
