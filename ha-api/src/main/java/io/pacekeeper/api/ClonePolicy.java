package io.pacekeeper.api;

import org.jspecify.annotations.Nullable;

/**
 * How a resource is cloned, that is, active on several nodes at once.
 *
 * <p>The instances of an anonymous clone are identical, and a node runs at most one of them. The
 * instances of a globally unique clone are numbered from 0. Each number is active at most once in
 * the cluster, and a node can run several.
 *
 * @param max the number of instances in the cluster; 0 for one on every node
 * @param nodeMax the most instances on one node
 * @param min the number of instances that must be active before resources that start after the
 *     clone may start; 0 for all
 * @param interleave whether an instance waits only for the instance on its own node when this clone
 *     starts after another one
 * @param ordered whether the instances start one after the other
 * @param globallyUnique whether the instances are numbered
 * @param promotion how many instances are promoted, or null if none is
 * @param sharded whether the numbered instances are shards, which the cluster spreads evenly
 * @param from the previous number of shards, which the cluster may change to {@code max}; 0 to
 *     allow no change
 */
public record ClonePolicy(
    int max,
    int nodeMax,
    int min,
    boolean interleave,
    boolean ordered,
    boolean globallyUnique,
    @Nullable PromotionPolicy promotion,
    boolean sharded,
    int from) {
  private static final int MAX_SHARDS = 10_000;

  /** One instance on every node, all identical. */
  public static final ClonePolicy DEFAULTS = new ClonePolicy(0, 1, 0, false, false, false, null);

  public ClonePolicy {
    if (sharded && (max < 1 || max > MAX_SHARDS)) {
      throw new IllegalArgumentException(
          "the number of shards must be 1 to " + MAX_SHARDS + ", but it is " + max);
    }
    if (sharded && (!globallyUnique || interleave || ordered || promotion != null)) {
      throw new IllegalArgumentException(
          "shards cannot be anonymous, interleaved, ordered or promotable: use a clone for that");
    }
    if (from != 0 && (!sharded || from < 0 || from > MAX_SHARDS)) {
      throw new IllegalArgumentException(
          "from must be the former number of shards, but it is " + from);
    }
    if (max < 0) {
      throw new IllegalArgumentException(
          "clone-max must be 0 (one on every node) or more, but it is " + max);
    }
    if (nodeMax < 1) {
      throw new IllegalArgumentException("clone-node-max must be 1 or more, but it is " + nodeMax);
    }
    if (nodeMax > 1 && !globallyUnique) {
      throw new IllegalArgumentException(
          "clone-node-max is "
              + nodeMax
              + ", but an anonymous clone has at most one instance on a node: make the clone"
              + " globally unique");
    }
    if (min < 0) {
      throw new IllegalArgumentException("clone-min must be 0 or more, but it is " + min);
    }
  }

  /** Creates the policy of a clone whose instances are not shards. */
  public ClonePolicy(
      int max,
      int nodeMax,
      int min,
      boolean interleave,
      boolean ordered,
      boolean globallyUnique,
      @Nullable PromotionPolicy promotion) {
    this(max, nodeMax, min, interleave, ordered, globallyUnique, promotion, false, 0);
  }

  /** Returns the policy of 1 to 10,000 shards. One node may run all of them. */
  public static ClonePolicy shards(int count) {
    return shards(count, 0);
  }

  /**
   * Returns the policy of {@code count} shards, which also changes the number in a cluster that has
   * {@code from} shards.
   */
  public static ClonePolicy shards(int count, int from) {
    return new ClonePolicy(count, count, 0, false, false, true, null, true, from);
  }

  /** Returns whether the cluster promotes instances. */
  public boolean isPromotable() {
    return promotion != null;
  }

  /** Builds a {@link ClonePolicy}. */
  public static final class Builder {
    private int max;
    private int nodeMax = 1;
    private int min;
    private boolean interleave;
    private boolean ordered;
    private boolean globallyUnique;
    private int promotedMax = 1;
    private int promotedNodeMax = 1;
    private OperationDefinition promote = PromotionPolicy.DEFAULT_OPERATION;
    private OperationDefinition demote = PromotionPolicy.DEFAULT_OPERATION;

    Builder() {}

    /** Sets the number of instances in the cluster. Default 0: one on every node. */
    public Builder max(int value) {
      max = value;
      return this;
    }

    /** Sets the most instances on one node. Default 1. */
    public Builder nodeMax(int value) {
      nodeMax = value;
      return this;
    }

    /**
     * Sets the number of instances that must be active before resources that start after the clone
     * may start. Default 0: all.
     */
    public Builder min(int value) {
      min = value;
      return this;
    }

    /**
     * Sets whether an instance waits only for the instance on its own node when this clone starts
     * after another one. Default false: it waits for all instances.
     */
    public Builder interleave(boolean value) {
      interleave = value;
      return this;
    }

    /** Sets whether the instances start one after the other. Default false. */
    public Builder ordered(boolean value) {
      ordered = value;
      return this;
    }

    /**
     * Sets whether the instances are numbered, and each number is active only once. Default false.
     */
    public Builder globallyUnique(boolean value) {
      globallyUnique = value;
      return this;
    }

    /** Sets the number of promoted instances in the cluster. Default 1. */
    public Builder promotedMax(int value) {
      promotedMax = value;
      return this;
    }

    /** Sets the most promoted instances on one node. Default 1. */
    public Builder promotedNodeMax(int value) {
      promotedNodeMax = value;
      return this;
    }

    /** Sets the timeout and the failure handling of promotions. Default 20 seconds, restart. */
    public Builder promote(OperationDefinition value) {
      promote = value;
      return this;
    }

    /** Sets the timeout and the failure handling of demotions. Default 20 seconds, restart. */
    public Builder demote(OperationDefinition value) {
      demote = value;
      return this;
    }

    ClonePolicy build(boolean promotable) {
      return new ClonePolicy(
          max,
          nodeMax,
          min,
          interleave,
          ordered,
          globallyUnique,
          promotable ? new PromotionPolicy(promotedMax, promotedNodeMax, promote, demote) : null);
    }
  }
}
