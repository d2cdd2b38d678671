package io.pacekeeper.api.internal;

import io.pacekeeper.api.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the cluster stores of a job: its status, among the checkpoints of its runs, and its ledger.
 * The ledger lies beside the checkpoints, so that it takes none of their room.
 *
 * @param checkpoints all of them, or in a save those that change
 * @param ledger lines that only the code of jobs reads; none if no node has kept a ledger yet
 * @param grace in a save, how long its run wants to outlive the lease of its node
 */
public record JobRecord(Map<String, String> checkpoints, List<String> ledger, Duration grace) {
  /** The longest grace of a run. */
  public static final Duration MAX_GRACE = Duration.ofMinutes(10);

  /** What the checkpoints of a job's status begin with. Its runs cannot save such keys. */
  public static final String PREFIX = "job.";

  /** How large a ledger may be, in UTF-8. */
  public static final int MAX_LEDGER_BYTES = 48_000;

  public JobRecord {
    checkpoints = Map.copyOf(checkpoints);
    ledger = List.copyOf(ledger);
  }

  /** Creates a record without a grace. */
  public JobRecord(Map<String, String> checkpoints, List<String> ledger) {
    this(checkpoints, ledger, Duration.ZERO);
  }

  /** Returns how long a grace may last on another clock, whose rate differs by up to a tenth. */
  public static Duration withMargin(Duration grace) {
    return grace.plus(grace.dividedBy(10));
  }

  /**
   * Returns the recent fencings that a run may outlive. It rests on wall clocks, so only show it.
   */
  public static List<ClusterStatus.FencingEvent> leasesInGrace(ClusterStatus status) {
    Instant since = status.lastUpdated().minus(withMargin(MAX_GRACE));
    List<ClusterStatus.FencingEvent> recent =
        status.fencing().stream().filter(one -> one.at().isAfter(since)).toList();
    List<String> dead =
        recent.stream()
            .filter(one -> !one.means().equals("lease"))
            .map(ClusterStatus.FencingEvent::incarnation)
            .toList();
    return recent.stream().filter(one -> !dead.contains(one.incarnation())).toList();
  }

  /** Returns whether a job has stored its status among these checkpoints. */
  public static boolean isIn(Map<String, String> checkpoints) {
    return checkpoints.containsKey(JobStatusKey.SCHEDULE.text());
  }

  /** Returns whether they are the status of a job, and nothing that its runs have saved. */
  public static boolean isAllOf(Map<String, String> checkpoints) {
    return isIn(checkpoints)
        && Stream.of(JobStatusKey.values())
            .map(JobStatusKey::text)
            .toList()
            .containsAll(checkpoints.keySet());
  }

  /** Returns whether they name a run whose end is not stored. */
  public static boolean hasRunIn(Map<String, String> checkpoints) {
    return JobStatusKey.RESULT.in(checkpoints).equals("RUNNING");
  }
}
