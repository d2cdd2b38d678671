package io.pacekeeper.lab.application;

import java.time.Duration;
import java.util.Locale;

/** The application's jobs. */
public enum LabJob {
  /** Frequent, with all defaults. */
  POLL(Duration.ofSeconds(2)),
  /** Long, and so rare that its runs have a grace. */
  REPORT(Duration.ofMinutes(3)),
  /** Makes up each missed run. On PostgreSQL it has exactlyOnce. */
  BILLING(Duration.ofSeconds(5));

  private final Duration period;

  LabJob(Duration period) {
    this.period = period;
  }

  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  public Duration period() {
    return period;
  }
}
