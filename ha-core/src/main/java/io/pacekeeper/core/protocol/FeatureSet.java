package io.pacekeeper.core.protocol;

/**
 * The numbers of the feature sets. A node works at the newest, or at the one before. A cluster
 * never goes back to a lower one, but it can go back to an earlier release with the same one.
 */
public final class FeatureSet {
  /** The feature set of a document that names none. Every version reads all from this one on. */
  public static final int OLDEST = 1;

  /** The lowest feature set at which a node of this version works. */
  public static final int PREVIOUS = 11;

  /** The release whose newest feature set is {@link #PREVIOUS}. */
  public static final String PREVIOUS_RELEASE = "0.5.0";

  /**
   * The feature set of this version and of 0.6.0 to 0.9.0. What 0.6.0 does not store is optional.
   */
  public static final int NEWEST = 12;

  /** The first feature set that tells other long stops from jobs. */
  public static final int NO_JOB_MARKS = 12;

  private FeatureSet() {}
}
