package io.pacekeeper.simulator.costs.draw;

/** How many instances a service has, and what they do. */
public enum Shape {
  SINGLE,
  CLONE,
  SHARDS,
  /** A copy on each node, one of which is promoted. */
  PRIMARY,
  JOB;

  /** The number of instances of {@link #SHARDS}. */
  public static final int SHARD_COUNT = 6;
}
