package io.pacekeeper.api.status;

import org.jspecify.annotations.Nullable;

/**
 * How many instances of a resource should be active, and how many are. The health of a cluster and
 * its meters follow from these counts. A promotable resource has two counts: one of all its
 * instances, and one of its promoted instances.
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
 */
public record InstanceCount(
    String resource,
    boolean promoted,
    boolean numbered,
    int wanted,
    int active,
    int changing,
    @Nullable String remedy) {

  /** Returns how many of the wanted instances are not active. */
  public int missing() {
    return Math.max(0, wanted - active);
  }
}
