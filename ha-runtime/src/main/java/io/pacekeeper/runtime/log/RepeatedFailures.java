package io.pacekeeper.runtime.log;

import io.pacekeeper.api.internal.ToolApi;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/** Counts what fails again and again, so that a long outage takes only a few lines of the log. */
@ToolApi
public final class RepeatedFailures {
  private static final long FIRST_INTERVAL = Duration.ofMinutes(5).toNanos();
  private static final long MAX_INTERVAL = Duration.ofHours(1).toNanos();

  /** A failure that comes so long after the last one is news again. */
  private static final long REMEMBERED = Duration.ofHours(1).toNanos();

  /** How many causes of one outage are news. */
  private static final int MAX_CAUSES = 5;

  private static final int MAX_SUBJECTS = 10_000;

  private final LongSupplier nanoTime;

  /** The outages by subject, the one that failed longest ago first. */
  private final Map<String, Outage> outages = new LinkedHashMap<>();

  /**
   * What to log of a failure.
   *
   * @param news whether it is the first with its cause
   * @param repeats how many repeats to sum up now; 0 for none
   */
  public record Verdict(boolean news, int repeats) {}

  private static final class Outage {
    final Set<String> causes = new HashSet<>();
    long failedNanos;
    long toldNanos;
    long interval = FIRST_INTERVAL;
    int untold;
    boolean repeats;
  }

  public RepeatedFailures(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Counts a failure. */
  public synchronized Verdict failed(String subject, String cause) {
    long now = nanoTime.getAsLong();
    Outage outage = outages.remove(subject);
    if (outage == null || now - outage.failedNanos > REMEMBERED) {
      outage = new Outage();
      outage.toldNanos = now;
    }
    if (outages.size() >= MAX_SUBJECTS) {
      outages.remove(outages.keySet().iterator().next());
    }
    outages.put(subject, outage);
    outage.failedNanos = now;
    outage.repeats = outage.causes.size() >= MAX_CAUSES || !outage.causes.add(cause);
    if (!outage.repeats) {
      return new Verdict(true, 0);
    }
    outage.untold++;
    if (now - outage.toldNanos < outage.interval) {
      return new Verdict(false, 0);
    }
    Verdict due = new Verdict(false, outage.untold);
    outage.untold = 0;
    outage.toldNanos = now;
    outage.interval = Math.min(2 * outage.interval, MAX_INTERVAL);
    return due;
  }

  /**
   * Returns whether the last failure of a subject was a repeat, and nothing has succeeded since.
   */
  public synchronized boolean repeats(String subject) {
    Outage outage = outages.get(subject);
    return outage != null && outage.repeats;
  }

  /** Ends the outage of a subject. */
  public synchronized void succeeded(String subject) {
    outages.remove(subject);
  }
}
