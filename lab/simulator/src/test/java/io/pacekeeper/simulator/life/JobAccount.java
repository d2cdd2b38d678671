package io.pacekeeper.simulator.life;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.jobs.CurrentRun;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.simulator.cluster.SeededRandom;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * A job with random settings, and what its code and its administrator have seen of each due time.
 */
final class JobAccount {
  private static final int MAX_CRASHES = 5;

  enum End {
    COMPLETED,
    THREW,
    GAVE_UP,
    CRASHED
  }

  private static final class Attempt {
    final String node = MDC.get("pacekeeper.node");
    final Instant began;
    Instant ended = Instant.MAX;
    @Nullable End end;

    Attempt(Instant began) {
      this.began = began;
    }
  }

  final String id;
  private final int minutes;
  private final int catchUp;
  private final int retries;
  private final boolean repeats;
  private final NavigableMap<Instant, List<Attempt>> attempts = new TreeMap<>();
  private final Set<Instant> dropped = new HashSet<>();
  private final Multiset<Instant> requested = HashMultiset.create();
  private final List<Instant> overlaps = new ArrayList<>();
  private @Nullable Attempt last;

  JobAccount(String id, SeededRandom random) {
    this.id = id;
    minutes = random.pick(List.of(2, 10, 30));
    catchUp = random.pick(List.of(0, 1, 3, 1000));
    retries = random.below(4);
    repeats = random.chance(0.7);
  }

  /** Returns the job. Its work gives up with an {@link InterruptedException}. */
  Job job(Job.Body work) {
    return Job.cron(id, "*/" + minutes + " * * * *", ZoneOffset.UTC, run -> call(work, run))
        .catchUp(catchUp)
        .retries(retries)
        .repeatInterrupted(repeats)
        .stopTimeout(ofSeconds(20));
  }

  private void call(Job.Body work, JobRun run) throws Exception {
    Attempt attempt = begin(run);
    End end = End.THREW;
    ServiceTimer timer = run.activation().timer();
    try {
      work.run(run);
      // These jobs have no timeout, so each interrupt comes from a stop.
      end = CurrentRun.hasLostPermission(run) ? End.GAVE_UP : End.COMPLETED;
    } catch (InterruptedException e) {
      end = End.GAVE_UP;
      throw e;
    } finally {
      end(attempt, end, timer.now());
    }
  }

  private synchronized Attempt begin(JobRun run) {
    if (last != null && last.end == null) {
      overlaps.add(run.dueTime());
    }
    Attempt attempt = new Attempt(run.activation().timer().now());
    attempts.computeIfAbsent(run.dueTime(), due -> new ArrayList<>()).add(attempt);
    last = attempt;
    return attempt;
  }

  private synchronized void end(Attempt attempt, End end, Instant now) {
    if (attempt.end == null) {
      attempt.end = end;
      attempt.ended = now;
    }
  }

  /** The end of a run that has only just returned may not be stored yet. */
  synchronized boolean hasJustEnded(Instant now) {
    return last != null && last.end != null && last.ended.isAfter(now.minusMillis(500));
  }

  synchronized void crashes(String node, Instant now) {
    if (last != null && last.node.equals(node)) {
      end(last, End.CRASHED, now);
    }
  }

  /** An administrator has seen this ledger, and has dropped what is open. */
  synchronized void dropped(JobLedger ledger) {
    dropped.addAll(open(ledger));
  }

  /** An administrator has seen this ledger, and has asked for what is open. */
  synchronized void requested(JobLedger ledger) {
    requested.addAll(open(ledger));
  }

  private Set<Instant> open(JobLedger ledger) {
    Set<Instant> all = new HashSet<>();
    for (JobLedger.OpenTimes times : ledger.open()) {
      for (Instant due = times.first();
          !due.isAfter(times.last());
          due = due.plus(ofMinutes(minutes))) {
        all.add(due);
      }
    }
    return all;
  }

  /** Checks each due time between two moments, and returns what became of them. */
  synchronized List<String> settle(Instant start, Instant until, JobLedger ledger) {
    Set<Instant> open = open(ledger);
    assertThat(overlaps).as("overlaps of " + id).isEmpty();
    assertThat(attempts.ceilingKey(until)).as("a run of " + id + " after the faults").isNotNull();
    List<String> fates = new ArrayList<>();
    for (Instant due = start.plus(ofMinutes(minutes));
        due.isBefore(until);
        due = due.plus(ofMinutes(minutes))) {
      if (attempts.containsKey(due) && hasCompleted(due)) {
        assertThat(open).as(name(due) + " has completed").doesNotContain(due);
        fates.add(requested.contains(due) ? "completed on request" : "completed");
      } else {
        fates.add(open.contains(due) ? "open" : closed(due, ledger));
      }
    }
    assertThat(ledger.skippedCount())
        .as("skipped by " + id)
        .isGreaterThanOrEqualTo(Collections.frequency(fates, "skipped"));
    return fates;
  }

  /** Also checks that it has had the attempts that it was owed, and more only on request. */
  private boolean hasCompleted(Instant due) {
    List<End> ends = attempts.get(due).stream().map(one -> one.end).toList();
    int first = 0;
    int requests = requested.count(due);
    for (int i = 1; i <= ends.size(); i++) {
      boolean owed = isOwedAnother(ends.subList(first, i));
      if (!owed && i < ends.size() && ends.get(i - 1) != End.COMPLETED && requests-- > 0) {
        first = i;
      } else {
        assertThat(i < ends.size())
            .as("%s begins again after %s", name(due), ends.subList(0, i))
            .isEqualTo(owed);
      }
    }
    return ends.contains(End.COMPLETED);
  }

  private boolean isOwedAnother(List<End> ends) {
    return switch (ends.get(ends.size() - 1)) {
      case COMPLETED -> false;
      case THREW -> Collections.frequency(ends, End.THREW) <= retries;
      case GAVE_UP -> repeats;
      case CRASHED -> repeats && Collections.frequency(ends, End.CRASHED) < MAX_CRASHES;
    };
  }

  /** A due time that has neither completed nor is open is in the ledger, and for a good reason. */
  private String closed(Instant due, JobLedger ledger) {
    // These jobs read their due time, so with any other catchUp no run makes up for an earlier one.
    boolean superseded =
        catchUp == 0 && attempts.tailMap(due, false).keySet().stream().anyMatch(this::hasCompleted);
    if (DueTimeJudge.covers(ledger.dropped(), due) && (dropped.contains(due) || superseded)) {
      return "dropped";
    }
    assertThat(DueTimeJudge.covers(ledger.skipped(), due))
        .as(name(due) + " is in the ledger")
        .isTrue();
    assertThat(attempts).as(name(due) + " is skipped").doesNotContainKey(due);
    assertThat(attempts.higherEntry(due).getValue().get(0).began)
        .as("the run after " + name(due))
        .isAfterOrEqualTo(due.plus(ofMinutes((long) minutes * catchUp)));
    return "skipped";
  }

  private String name(Instant due) {
    return "%s for %s (catchUp %s, retries %s, repeats %s)"
        .formatted(id, due, catchUp, retries, repeats);
  }
}
