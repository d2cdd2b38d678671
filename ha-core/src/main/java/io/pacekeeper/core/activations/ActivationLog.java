package io.pacekeeper.core.activations;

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
 * The activations that have ended on a node, including those of its former incarnations. The log is
 * part of the node's report. Activations that have not ended are in the report's resource states
 * instead. Times are by the node's wall clock, to the millisecond.
 *
 * <p>The web page draws its timeline from these logs alone. The cluster's history would hide
 * outages and show false ones, because it has what the DC ordered: orders are dropped, and a node
 * stops its resources by itself when its lease ends. An entry of the DC for each start and stop
 * would cost a transaction after each failover. The DC copies the log of a departed node into the
 * history, so that it outlives the node's removal.
 *
 * @param begun when the log was created; distinguishes it from another log under the same node name
 * @param completeFrom the log contains every activation that ended after this time
 * @param servicesCompleteFrom the log contains every activation of an unsharded service that ended
 *     after this time, which is often earlier than {@code completeFrom}
 * @param activations the activations that have ended; a stored log is {@link #bounded}
 * @param leaseStops the times at which the node stopped or demoted resources because its lease was
 *     about to expire. They are lost if the JVM ends before it reaches the store again
 * @param stamp when the report was written. If the node is lost, this is used to estimate how long
 *     its unfinished activations lasted. Null if the log already includes those activations
 */
public record ActivationLog(
    Instant begun,
    Instant completeFrom,
    Instant servicesCompleteFrom,
    List<LoggedActivation> activations,
    List<LeaseStop> leaseStops,
    @Nullable Stamp stamp) {
  /** How many runs are stored. */
  public static final int MAX_ACTIVATIONS = 100;

  /**
   * How many older activations the log may keep beyond {@link #MAX_ACTIVATIONS}. See {@link
   * #bounded}.
   */
  private static final int MAX_EARLIER = 50;

  private static final int MAX_LEASE_STOPS = 10;

  /**
   * A time in which a resource ran: from the end of its start until its stop began or it failed.
   *
   * @param resource the name of the resource or instance
   * @param until until when it certainly ran; the same as {@code from} if nothing is certain
   * @param over until when it may have run
   */
  public record LoggedActivation(String resource, Instant from, Instant until, Instant over) {
    public LoggedActivation {
      // A clock may have been set back meanwhile.
      from = millis(from);
      until = millis(until.isBefore(from) ? from : until);
      over = millis(over.isBefore(until) ? until : over);
    }

    /** Returns a time in which a resource may have run. */
    public static LoggedActivation possible(String resource, Instant from, Instant over) {
      return new LoggedActivation(resource, from, from, over);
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
    activations = List.copyOf(activations);
    leaseStops =
        List.copyOf(
            leaseStops.subList(
                Math.max(0, leaseStops.size() - MAX_LEASE_STOPS), leaseStops.size()));
  }

  /** Returns the same with another stamp. */
  public ActivationLog with(@Nullable Stamp other) {
    return new ActivationLog(
        begun, completeFrom, servicesCompleteFrom, activations, leaseStops, other);
  }

  /**
   * Returns a copy that keeps only the {@link #MAX_ACTIVATIONS} activations that ended last. A
   * service with many shards could fill the log alone. In that case up to {@link #MAX_EARLIER}
   * older activations are kept too: those of unsharded services, and one for each set of shards
   * that ended together.
   */
  public ActivationLog bounded() {
    int tooMany = activations.size() - MAX_ACTIVATIONS;
    if (tooMany <= 0) {
      return this;
    }
    List<LoggedActivation> sorted =
        activations.stream().sorted(Comparator.comparing(LoggedActivation::over)).toList();
    Set<LoggedActivation> telling = representatives();
    List<LoggedActivation> last = sorted.subList(tooMany, sorted.size());
    long room =
        Math.min(
            MAX_EARLIER, last.stream().filter(activation -> !telling.contains(activation)).count());
    List<LoggedActivation> earlier =
        sorted.stream().limit(tooMany).filter(telling::contains).toList();
    int lost = (int) Math.max(0, earlier.size() - room);
    return new ActivationLog(
        begun,
        latest(completeFrom, sorted.stream().limit(tooMany)),
        latest(
            servicesCompleteFrom,
            earlier.stream()
                .limit(lost)
                .filter(activation -> !InstanceName.isNumbered(activation.resource()))),
        Stream.concat(earlier.stream().skip(lost), last.stream()).toList(),
        leaseStops,
        stamp);
  }

  private static Instant latest(Instant time, Stream<LoggedActivation> dropped) {
    return dropped
        .map(LoggedActivation::over)
        .reduce(time, BinaryOperator.maxBy(Comparator.naturalOrder()));
  }

  /**
   * Returns all activations of unsharded resources, and the longest one of each set of shards that
   * ended in the same minute.
   */
  private Set<LoggedActivation> representatives() {
    Set<LoggedActivation> all = new HashSet<>();
    Map<List<Object>, LoggedActivation> longest = new HashMap<>();
    for (LoggedActivation activation : activations) {
      if (InstanceName.isNumbered(activation.resource())) {
        longest.merge(
            List.of(
                InstanceName.resource(activation.resource()),
                activation.over().truncatedTo(ChronoUnit.MINUTES)),
            activation,
            BinaryOperator.maxBy(
                Comparator.comparing(one -> Duration.between(one.from(), one.until()))));
      } else {
        all.add(activation);
      }
    }
    all.addAll(longest.values());
    return all;
  }

  private static Instant millis(Instant time) {
    return time.truncatedTo(ChronoUnit.MILLIS);
  }
}
