package io.pacekeeper.cli.demo;

import java.time.Duration;

/**
 * The work that the nodes and their companions still do after they have joined. They share one
 * machine here, so a gap that is measured meanwhile mostly shows the wait for a processor.
 */
final class StartupLoad {
  private static final Duration SAMPLE = Duration.ofMillis(500);
  private static final Duration USED_AT_REST = SAMPLE.dividedBy(4);
  private static final int MAX_SAMPLES = 10;

  private StartupLoad() {}

  /** Waits a few seconds at most until the processes that this one has started are at rest. */
  static void awaitEnd() throws InterruptedException {
    for (int i = 0; i < MAX_SAMPLES; i++) {
      Duration before = processorTime();
      Thread.sleep(SAMPLE.toMillis());
      if (processorTime().minus(before).compareTo(USED_AT_REST) <= 0) {
        return;
      }
    }
  }

  private static Duration processorTime() {
    return ProcessHandle.current()
        .descendants()
        .map(process -> process.info().totalCpuDuration().orElse(Duration.ZERO))
        .reduce(Duration.ZERO, Duration::plus);
  }
}
