package io.pacekeeper.lab.audit;

import com.google.common.collect.Iterables;
import io.pacekeeper.lab.application.Fact;
import io.pacekeeper.lab.application.Fact.Kind;
import io.pacekeeper.lab.application.LabJob;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds due times that have neither succeeded nor are listed, and those that have committed twice.
 *
 * <p>A due time is listed if it is skipped, dropped or open. {@code billing} may skip or drop one
 * only after the lab's own cleanup. With {@code exactlyOnce}, no due time may have two rows, or a
 * row without a success.
 */
record AccountCheck(History history, Audit audit, LabJob job) {
  /** The longest wait after crashes, and a minute. */
  private static final Duration STANDSTILL = Duration.ofMinutes(9);

  /** So many of the due times from first to last are listed. */
  private record Listed(long first, long last, long count) {
    static Listed parse(String text) {
      long[] parts = Stream.of(text.split(",", -1)).mapToLong(Long::parseLong).toArray();
      return new Listed(parts[0], parts[1], parts[2]);
    }

    boolean spans(long due) {
      return first <= due && due <= last;
    }
  }

  void run() {
    List<Fact> runs = history.facts(Kind.BEGAN, job.id());
    List<Fact> accounts = history.facts(Kind.ACCOUNT, job.id());
    if (runs.isEmpty() || accounts.isEmpty()) {
      return;
    }
    long first = runs.get(0).value();
    accounts.forEach(account -> check(account, first));
    Fact last = Iterables.getLast(accounts);
    if (last.nanos() - Iterables.getLast(runs).nanos() > STANDSTILL.toNanos()) {
      audit.violated("a job has stood still since " + Iterables.getLast(runs));
    } else if (returned().isEmpty() && last.nanos() - runs.get(0).nanos() > STANDSTILL.toNanos()) {
      audit.violated("a job has never succeeded since " + runs.get(0));
    }
    if (job == LabJob.BILLING) {
      checkNothingIsAbandoned();
    }
    audit.counted(
        "Due times of %s: %s; listed as skipped, dropped or open: %s"
            .formatted(
                job.id(),
                (last.value() - first) / job.period().toMillis(),
                words(last).map(Listed::parse).mapToLong(Listed::count).sum()));
  }

  private void checkNothingIsAbandoned() {
    history.facts().stream()
        .filter(fact -> fact.subject().equals(job.id()))
        .takeWhile(fact -> fact.kind() != Kind.CLEANUP)
        .filter(fact -> fact.kind() == Kind.ABANDONED && fact.value() > 0)
        .findFirst()
        .ifPresent(fact ->
            audit.violated("a job that owes each run has skipped or dropped some: " + fact));
  }

  private void check(Fact account, long first) {
    List<Listed> listed = words(account).map(Listed::parse).toList();
    Set<Long> succeeded =
        history.facts(Kind.ROWS, job.id()).stream()
            .filter(rows -> rows.nanos() <= account.nanos())
            .reduce((earlier, later) -> later)
            .map(rows -> committed(rows, listed))
            .orElseGet(this::returned);
    long spanned = 0;
    for (long due :
        LongStream.iterate(first, it -> it < account.value(), it -> it + job.period().toMillis())
            .filter(it -> !succeeded.contains(it))
            .toArray()) {
      if (listed.stream().anyMatch(range -> range.spans(due))) {
        spanned++;
      } else {
        violated(due, "has neither succeeded, nor is it listed");
      }
    }
    // Old ranges are joined, and then span more than they count.
    if (spanned > listed.stream().mapToLong(Listed::count).sum()) {
      audit.violated(
          "%s due times have not succeeded, but fewer are listed: %s".formatted(spanned, account));
    }
  }

  private Set<Long> returned() {
    return history.facts(Kind.RETURNED, job.id()).stream()
        .map(Fact::value)
        .collect(Collectors.toSet());
  }

  private Set<Long> committed(Fact rows, List<Listed> listed) {
    Set<Long> committed = new HashSet<>();
    for (long due : words(rows).mapToLong(Long::parseLong).toArray()) {
      if (!committed.add(due)) {
        violated(due, "has committed twice");
      }
      if (listed.stream().anyMatch(range -> range.spans(due))) {
        violated(due, "has committed, but is listed as not done");
      }
    }
    return committed;
  }

  private void violated(long due, String words) {
    audit.violated("the due time %s of %s %s".formatted(due, job.id(), words));
  }

  private static Stream<String> words(Fact fact) {
    return Stream.of(fact.text().split(" ", -1)).filter(word -> !word.isEmpty());
  }
}
