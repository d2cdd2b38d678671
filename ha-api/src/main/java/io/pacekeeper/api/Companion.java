package io.pacekeeper.api;

/**
 * Whether a node has a companion. This small process watches the node's JVM. It reports the JVM's
 * death to the cluster, which shortens a failover to milliseconds, and kills a JVM that hangs past
 * the end of its lease.
 *
 * <p>Without a companion, the cluster waits until a dead JVM's lease has expired, or until the next
 * JVM on its machine proves the death. On Linux, a timer of the kernel then ends a JVM that is
 * paused past its lease. That needs native access, and Java prints a warning unless it has {@code
 * --enable-native-access=ALL-UNNAMED}. Elsewhere, such a JVM halts itself as soon as it runs again.
 */
public enum Companion {
  /**
   * The node runs resources only while its companion works. It cannot be built in a JVM that is
   * process 1 of a container.
   */
  REQUIRED,
  /**
   * The node has a companion if possible. If not, it logs that and relies on its lease. Default.
   */
  PREFERRED,
  /** The node has no companion, and so runs in one process. It keeps the kernel's timer. */
  OFF
}
