package io.pacekeeper.testkit.junit;

import java.time.Duration;

/** Clusters whose stages complete in the time of the test. Creating one needs this package. */
public final class TimedStages {
  private TimedStages() {}

  /** Returns a cluster that does not wait in real time for a stage that is open. */
  public static TestCluster cluster(int nodes) {
    return new TestCluster(nodes, new MemoryWorld(Duration.ofSeconds(5), Duration.ZERO));
  }
}
