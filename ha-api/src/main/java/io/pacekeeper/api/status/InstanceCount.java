package io.pacekeeper.api.status;

import org.jspecify.annotations.Nullable;

/**
 * How many instances of a resource should be active, and how many are. The health of a cluster and
 * its meters follow from these counts. A promotable resource has two counts: one of all its
 * instances, and one of its promoted instances.
 *
 * <p>A declared resource that runs nowhere counts as missing, even in maintenance, during a
 * restart, or while a failed start is retried. A job that has a node, and only waits for the grace
 * period of a run on a lost node, is not missing. A resource counts as not wanted only in these
 * cases:
 *
 * <ul>
 *   <li>It is disabled, it lacks a ticket, or {@code stop-all-resources} is on.
 *   <li>A rule that depends only on the date bans it from all nodes.
 *   <li>It depends on a resource that is not wanted, or on a promotion that is forbidden.
 *   <li>No node declares it any more. The status warns until the cluster has dropped it.
 * </ul>
 *
 * <p>For a clone with a {@code max}, that many instances are wanted. For a clone without one, an
 * instance is wanted on every online node that has its code, is not in standby, and is allowed by
 * its constraints. For numbered instances, a node counts even if its code declares the service as a
 * different kind of resource.
 *
 * @param resource the id of the resource
 * @param promoted whether only promoted instances are counted
 * @param numbered whether the instances are numbered, so that none can stand in for another
 * @param wanted how many there should be. A requested stop lowers this number; maintenance does not
 * @param active how many there are, as members have reported. An instance that keeps failing, and
 *     has no other node left, counts when its start has lasted a minute
 * @param changing how many more are being started, stopped, promoted or demoted, or wait for their
 *     turn in a handover. A start or promotion does not count on a node where it has failed
 * @param remedy what to do about missing instances, or null if none is missing
 * @param cause why instances are missing, as a sentence without its full stop. It is about another
 *     resource if this resource waits for that. Null if the instances are on their way, or if many
 *     other resources are missing, too
 */
public record InstanceCount(
    String resource,
    boolean promoted,
    boolean numbered,
    int wanted,
    int active,
    int changing,
    @Nullable String remedy,
    @Nullable String cause) {
  /** Creates a count without a cause. */
  public InstanceCount(
      String resource,
      boolean promoted,
      boolean numbered,
      int wanted,
      int active,
      int changing,
      @Nullable String remedy) {
    this(resource, promoted, numbered, wanted, active, changing, remedy, null);
  }

  /** Returns this count with another cause and remedy. */
  public InstanceCount because(@Nullable String cause, @Nullable String remedy) {
    return new InstanceCount(resource, promoted, numbered, wanted, active, changing, remedy, cause);
  }

  /** Returns how many of the wanted instances are not active. */
  public int missing() {
    return Math.max(0, wanted - active);
  }
}
