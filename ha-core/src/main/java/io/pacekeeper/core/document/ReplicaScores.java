package io.pacekeeper.core.document;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the DC remembers of the replicas of a service that sets promotion scores, so that the role
 * can wait for the instance with the most data.
 *
 * <p>See {@code docs/design/failures.md#waiting-for-the-best-instance}.
 *
 * @param resource the promotable service, or the first member of its group
 * @param promotion the newest token among the {@link LastPrimary} records that belong to this one
 * @param followedUpTo a replica that has been {@linkplain ResourceState#upSince up since} this
 *     token or an earlier one began while the last primary was alive
 * @param absent the instances that do not run, sorted by node. A last primary is among them only
 *     once it is forgotten
 * @param vacancy null while a primary runs, and while no node can run the service
 */
public record ReplicaScores(
    String resource,
    long promotion,
    long followedUpTo,
    List<Absent> absent,
    @Nullable Vacancy vacancy) {

  /**
   * An instance that does not run.
   *
   * @param score its last score as a replica; null once it is forgotten, so that the DC does not
   *     read that score from its node's report again
   * @param forgetAt the version of the primary's lease at which it is forgotten, or 0 if no primary
   *     has run without it. Unlike a clock, that version stands still during an outage
   */
  public record Absent(String node, @Nullable Long score, long forgetAt) {
    public Absent forgotten() {
      return new Absent(node, /* score= */ null, /* forgetAt= */ 0);
    }
  }

  /**
   * A time without a primary.
   *
   * @param from the DC's next token when it began or took over this vacancy
   * @param until when the role stops waiting
   * @param served whether an instance has been up during the vacancy
   * @param over whether that time has come. Only the DC decides that, because after an outage the
   *     wait begins anew
   */
  public record Vacancy(long from, Instant until, boolean served, boolean over) {}

  public ReplicaScores {
    absent = List.copyOf(absent);
  }

  /**
   * Returns the record of a service, or null if it has none. A DC of 0.11.0 updates only the last
   * primaries, which then replace an outdated record.
   */
  public static @Nullable ReplicaScores of(
      String resource, List<LastPrimary> lastPrimaries, List<ReplicaScores> stored) {
    long promotion = newestToken(lastPrimaries);
    for (ReplicaScores one : stored) {
      if (one.resource.equals(resource) && one.promotion >= promotion) {
        return one;
      }
    }
    if (lastPrimaries.isEmpty()) {
      return null;
    }
    LastPrimary last = lastPrimaries.getFirst();
    Instant until = last.awaitedUntil();
    return new ReplicaScores(
        resource,
        promotion,
        last.isAwaited() ? last.awaitedFrom() - 1 : Long.MAX_VALUE,
        List.of(),
        until == null
            ? null
            : new Vacancy(last.awaitedFrom(), until, /* served= */ false, /* over= */ false));
  }

  /** Returns the token of the latest promotion, or 0. */
  public static long newestToken(List<LastPrimary> lastPrimaries) {
    return lastPrimaries.stream().mapToLong(LastPrimary::token).max().orElse(0);
  }

  /** Returns whether a start with this token was ordered while a primary ran. */
  public boolean isBeforeTheVacancy(long token) {
    return vacancy == null || token < vacancy.from;
  }

  /** Returns whether an absent instance no longer counts. */
  public boolean hasForgotten(String node) {
    return absent.stream().anyMatch(one -> one.node.equals(node) && one.score == null);
  }

  /** Returns whether the role has waited for as long as it may. */
  public boolean hasWaitedEnough() {
    return vacancy != null && vacancy.over;
  }
}
