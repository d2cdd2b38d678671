package io.pacekeeper.core.controller;

import io.pacekeeper.core.protocol.FeatureSet;

/**
 * Which clusters a node can join.
 *
 * @param awaitsSetup whether the node waits until an administrator has set up the cluster; if not,
 *     it creates an open cluster where there is none
 * @param newestFeatureSet the newest {@link FeatureSet} that the node supports
 * @param comparesLeases whether the node's layer tells a lease from an earlier one of its name
 */
public record JoinOptions(boolean awaitsSetup, int newestFeatureSet, boolean comparesLeases) {
  /** Creates an open cluster where there is none, and supports what this version supports. */
  public static final JoinOptions DEFAULTS = new JoinOptions(false);

  /** Creates options with the feature sets of this version. */
  public JoinOptions(boolean awaitsSetup) {
    this(awaitsSetup, FeatureSet.NEWEST, true);
  }

  /** Returns the lowest feature set at which the node works. */
  public int oldestFeatureSet() {
    // A DC of the previous feature set would delete leases, whatever the configuration says.
    return comparesLeases ? Math.min(FeatureSet.PREVIOUS, newestFeatureSet) : newestFeatureSet;
  }
}
