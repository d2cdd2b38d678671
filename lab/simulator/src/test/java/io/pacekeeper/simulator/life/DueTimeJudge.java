package io.pacekeeper.simulator.life;

import com.google.common.collect.Iterables;
import io.pacekeeper.jobs.engine.CronSchedule;
import io.pacekeeper.jobs.engine.Schedule;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobStatus;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Derives the due times of one job by arithmetic, and judges each record that the job stores. A due
 * time is billed, is still to run, or is in the ledger. No rule excuses one that is not.
 */
final class DueTimeJudge {
  /** A schedule: each so many minutes, from a minute of the hour. */
  record Minutes(int first, int step) {
    Schedule schedule() {
      return CronSchedule.parse(first + "-59/" + step + " * * * *", ZoneOffset.UTC);
    }

    boolean has(Instant time) {
      return time.toEpochMilli() % (step * 60_000L) == first * 60_000L;
    }

    List<Instant> between(Instant after, Instant until) {
      return Stream.iterate(
              after.truncatedTo(ChronoUnit.MINUTES).plusSeconds(60),
              time -> !time.isAfter(until),
              time -> time.plusSeconds(60))
          .filter(this::has)
          .toList();
    }
  }

  private record Release(Minutes minutes, Instant since) {}

  final int catchUp;
  final boolean exactlyOnce;
  private final String id;
  private final Map<String, Release> started = new HashMap<>();

  /** The releases whose schedules the job has stored, oldest first. */
  private List<Release> releases = new ArrayList<>();

  private Set<Instant> billed = new HashSet<>();
  private Map<Instant, String> closed = new HashMap<>();
  private JobLedger ledger = JobLedger.EMPTY;
  private JobStatus status;

  DueTimeJudge(String id, int catchUp, boolean exactlyOnce) {
    this.id = id;
    this.catchUp = catchUp;
    this.exactlyOnce = exactlyOnce;
  }

  void starts(Minutes minutes, Instant asOf) {
    started.put(minutes.schedule().toString(), new Release(minutes, asOf));
  }

  /** With {@code exactlyOnce}, only the commit of its record makes the work of a run count. */
  void returned(Instant due) {
    if (!exactlyOnce) {
      billed.add(due);
    }
  }

  boolean isBilled(Instant due) {
    return billed.contains(due);
  }

  /** Returns what takes the judge back to now, when the store goes back. */
  Runnable backUp(boolean withTables) {
    List<Release> oldReleases = new ArrayList<>(releases);
    Set<Instant> oldBilled = new HashSet<>(billed);
    Map<Instant, String> oldClosed = new HashMap<>(closed);
    JobLedger oldLedger = ledger;
    JobStatus oldStatus = status;
    return () -> {
      releases = oldReleases;
      billed = withTables && exactlyOnce ? oldBilled : billed;
      closed = oldClosed;
      ledger = oldLedger;
      status = oldStatus;
    };
  }

  void stored(JobStatus newStatus, JobLedger newLedger, Instant now) {
    boolean rescheduled = status == null || !status.schedule().equals(newStatus.schedule());
    if (rescheduled) {
      releases.add(started.get(newStatus.schedule()));
    }
    JobStatus.Run last = newStatus.last();
    if (exactlyOnce
        && last != null
        && last.result() == JobStatus.Result.SUCCEEDED
        && !last.equals(status.last())) {
      require(billed.add(last.dueTime()), "bills twice for " + last.dueTime());
    }
    // Joined spans cover more than they count, so each due time has to raise a count.
    long skipped = count(newLedger.skipped()) - count(ledger.skipped());
    long dropped = count(newLedger.dropped()) - count(ledger.dropped());
    status = newStatus;
    ledger = newLedger;
    Set<Instant> open = open();
    boolean owesAll = exactlyOnce && catchUp > 0;
    for (Instant due : dueTimes(now)) {
      if (isBilled(due) || closed.containsKey(due) || open.contains(due) || isToRun(due)) {
        continue;
      }
      if (covers(ledger.skipped(), due) && skipped-- > 0) {
        boolean replaced = rescheduled && due.isAfter(status.nextDue());
        require(!owesAll || replaced, "skips " + due);
        closed.put(due, replaced ? "replaced" : "skipped");
      } else {
        require(covers(ledger.dropped(), due) && dropped-- > 0, "has lost " + due);
        require(!exactlyOnce && catchUp <= 1, "drops the unbilled " + due);
        closed.put(due, "dropped");
      }
    }
  }

  private List<Instant> dueTimes(Instant now) {
    List<Instant> all = new ArrayList<>();
    for (int i = 0; i < releases.size(); i++) {
      Instant until = i + 1 < releases.size() ? releases.get(i + 1).since() : now;
      all.addAll(releases.get(i).minutes().between(releases.get(i).since(), until));
    }
    return all;
  }

  private boolean isToRun(Instant due) {
    boolean underWay = status.isRunning() || status.retryAt() != null;
    return (underWay && status.last().dueTime().equals(due))
        || (!due.isBefore(status.nextDue()) && Iterables.getLast(releases).minutes().has(due));
  }

  /** Returns the due times that the ledger lists as open. */
  Set<Instant> open() {
    Set<Instant> all = new TreeSet<>();
    for (JobLedger.OpenTimes times : ledger.open()) {
      all.add(times.first());
      all.addAll(started.get(times.schedule()).minutes().between(times.first(), times.last()));
    }
    require(all.size() == ledger.openCount(), "miscounts its open due times");
    return all;
  }

  /** Returns what has become of each due time until a moment. */
  List<String> fates(Instant until) {
    return dueTimes(until).stream()
        .map(due -> isBilled(due) ? "billed" : closed.getOrDefault(due, "owed"))
        .toList();
  }

  static boolean covers(List<JobLedger.Span> spans, Instant due) {
    return spans.stream()
        .anyMatch(span -> !due.isBefore(span.first()) && !due.isAfter(span.last()));
  }

  private static long count(List<JobLedger.Span> spans) {
    return spans.stream().mapToLong(JobLedger.Span::count).sum();
  }

  private void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new AssertionError(
          "EachDueTimeIsAccountedFor: %s %s: %s %s %s"
              .formatted(id, otherwise, releases, status, ledger));
    }
  }
}
