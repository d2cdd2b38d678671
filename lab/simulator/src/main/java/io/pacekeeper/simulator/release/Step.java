package io.pacekeeper.simulator.release;

import java.time.Duration;

/** One thing that happens in a life. Its text is what the story says. */
sealed interface Step {
  /** A node starts, and is waited for until it has joined. */
  record Start(Node node) implements Step {
    @Override
    public String toString() {
      return node.name() + " starts with " + node.release();
    }
  }

  /** How a node ends. */
  enum Ending {
    LEAVES("leaves"),
    IS_KILLED("is killed"),
    LOSES_HOST("loses its host");

    private final String text;

    Ending(String text) {
      this.text = text;
    }
  }

  /** A node ends. */
  record End(String node, Ending how) implements Step {
    @Override
    public String toString() {
      return node + " " + how.text;
    }
  }

  /** A node cannot reach the store for longer than its lease. The next steps do not wait. */
  record CutOff(String node) implements Step {
    @Override
    public String toString() {
      return node + " is cut off";
    }
  }

  /** Time passes. */
  record Pass(Duration time) implements Step {
    @Override
    public String toString() {
      return time.toMillis() + " ms pass";
    }
  }

  /** The cluster is left alone and judged. */
  enum Check implements Step {
    /** By {@link MixedJudge}. */
    SETTLE,
    /** By {@link RestJudge}, after the remedies that the status names. */
    REST;

    @Override
    public String toString() {
      return this == SETTLE ? "the cluster settles" : "the cluster comes to rest";
    }
  }
}
