package io.pacekeeper.core.runs;

import io.pacekeeper.core.protocol.InstanceName;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The runs of resources that have ended on a node, also under its former incarnations. It is part
 * of the node's report, whose states say what still runs. Times are by the node's wall clock, to
 * the millisecond.
 *
 * @param begun when the log was begun, which tells it from another log under the same node name
 * @param completeFrom the log has every run that ended after this time
 * @param servicesCompleteFrom the same for the runs that are not of shards; often earlier
 * @param runs the runs; a stored log is {@link #bounded}
 * @param leaseStops when the node has stopped or demoted resources because of its lease
 * @param stamp when the report was written; null if nothing runs that the log does not have
 */
public record ActivationLog(
    Instant begun,
    Instant completeFrom,
    Instant servicesCompleteFrom,
    List<Run> runs,
    List<LeaseStop> leaseStops,
    @Nullable Stamp stamp) {
  /** How many runs are stored. */
  public static final int MAX_RUNS = 100;

  /** How many more are stored if shards have pushed them out. */
  private static final int MAX_EARLIER = 50;

  private static final int MAX_LEASE_STOPS = 10;

  /**
   * A time in which a resource ran: from the end of its start until its stop began or it failed.
   *
   * @param resource the name of the resource or instance
   * @param until until when it certainly ran; the same as {@code from} if nothing is certain
   * @param over until when it may have run
   */
  public record Run(String resource, Instant from, Instant until, Instant over) {
    public Run {
      // A clock may have been set back meanwhile.
      from = millis(from);
      until = millis(until.isBefore(from) ? from : until);
      over = millis(over.isBefore(until) ? until : over);
    }

    /** Returns a time in which a resource may have run. */
    public static Run possible(String resource, Instant from, Instant over) {
      return new Run(resource, from, from, over);
    }
  }

  /**
   * The node has begun to stop or demote resources because of its lease.
   *
   * @param text what it did and why, as a sentence without its end
   */
  public record LeaseStop(Instant at, String text) {
    public LeaseStop {
      at = millis(at);
    }
  }

  /**
   * When a report was written. Each renewal raises the version of the lease by one, so a later
   * version tells how much longer the node has lived, although it wrote nothing else.
   */
  public record Stamp(Instant at, int leaseVersion, Duration renewEvery) {
    public Stamp {
      at = millis(at);
    }
  }

  public ActivationLog {
    begun = millis(begun);
    completeFrom = millis(completeFrom);
    servicesCompleteFrom =
        millis(servicesCompleteFrom.isAfter(completeFrom) ? completeFrom : servicesCompleteFrom);
    runs = List.copyOf(runs);
    leaseStops =
        List.copyOf(
            leaseStops.subList(
                Math.max(0, leaseStops.size() - MAX_LEASE_STOPS), leaseStops.size()));
  }

  /** Returns the same with another stamp. */
  public ActivationLog with(@Nullable Stamp other) {
    return new ActivationLog(begun, completeFrom, servicesCompleteFrom, runs, leaseStops, other);
  }

  /**
   * Returns the same with the runs that were over last. If many of those are of shards, some
   * earlier runs stay too: those of single services, and one for the shards that ended together.
   */
  public ActivationLog bounded() {
    int tooMany = runs.size() - MAX_RUNS;
    if (tooMany <= 0) {
      return this;
    }
    List<Run> sorted = runs.stream().sorted(Comparator.comparing(Run::over)).toList();
    Set<Run> telling = representatives();
    List<Run> last = sorted.subList(tooMany, sorted.size());
    long room = Math.min(MAX_EARLIER, last.stream().filter(run -> !telling.contains(run)).count());
    List<Run> earlier = sorted.stream().limit(tooMany).filter(telling::contains).toList();
    int lost = (int) Math.max(0, earlier.size() - room);
    return new ActivationLog(
        begun,
        latest(completeFrom, sorted.stream().limit(tooMany)),
        latest(
            servicesCompleteFrom,
            earlier.stream().limit(lost).filter(run -> !InstanceName.isNumbered(run.resource()))),
        Stream.concat(earlier.stream().skip(lost), last.stream()).toList(),
        leaseStops,
        stamp);
  }

  private static Instant latest(Instant time, Stream<Run> dropped) {
    return dropped.map(Run::over).reduce(time, BinaryOperator.maxBy(Comparator.naturalOrder()));
  }

  /** Returns the runs of single resources, and one for the shards that ended together. */
  private Set<Run> representatives() {
    Set<Run> all = new HashSet<>();
    Map<List<Object>, Run> longest = new HashMap<>();
    for (Run run : runs) {
      if (InstanceName.isNumbered(run.resource())) {
        longest.merge(
            List.of(
                InstanceName.resource(run.resource()), run.over().truncatedTo(ChronoUnit.MINUTES)),
            run,
            BinaryOperator.maxBy(
                Comparator.comparing(one -> Duration.between(one.from(), one.until()))));
      } else {
        all.add(run);
      }
    }
    all.addAll(longest.values());
    return all;
  }

  private static Instant millis(Instant time) {
    return time.truncatedTo(ChronoUnit.MILLIS);
  }
}
