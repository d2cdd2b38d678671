package io.pacekeeper.jobs;

import io.pacekeeper.api.internal.ToolApi;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** The schedule of an annotated job, without placeholders. A text that is not set is empty. */
@ToolApi
public record JobTiming(
    String cron, String zone, String fixedRate, String fixedDelay, Duration initialDelay) {
  /** That of a job that is turned off. */
  public static final JobTiming OFF = new JobTiming("-", "", "", "", Duration.ZERO);

  /** Reads an annotation, with a function that resolves placeholders. */
  public static JobTiming of(HaJob set, UnaryOperator<String> texts) {
    return new JobTiming(
        texts.apply(set.cron()).strip(),
        texts.apply(set.zone()).strip(),
        texts.apply(set.fixedRate()).strip(),
        texts.apply(set.fixedDelay()).strip(),
        Duration.ZERO);
  }
}
