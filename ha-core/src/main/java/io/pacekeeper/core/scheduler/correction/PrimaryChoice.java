package io.pacekeeper.core.scheduler.correction;

import com.google.common.collect.Iterables;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.scheduler.engine.Decision;
import io.pacekeeper.core.scheduler.engine.FailedStarts;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.Replica;
import io.pacekeeper.core.scheduler.facts.Replicas;
import io.pacekeeper.core.scheduler.facts.Vacancies;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which replica may become the primary, so that a failover loses as little data as
 * possible. A promotion score shows how much data an instance has. For example, the primary has the
 * score 1000, and the replicas have 990 and 10. If the first two fail, the replica with 10 is not
 * promoted. The cluster waits and retries the primary instead.
 *
 * <p>If the primary's node is gone, the best running replica takes over, even if it has {@link
 * PastFailures}. If the primary merely restarts, a replica that is starting or has just failed does
 * not replace it. If the primary keeps failing, only the best replica may take over:
 *
 * <ul>
 *   <li>A replica that has not failed for five minutes takes over at once.
 *   <li>A replica that has failed recently gets a single attempt, called its turn. It must have all
 *       the primary's data, and the primary must have kept failing for a minute. If the replica is
 *       down at that time, the service has no primary for up to 30 s plus the replica's start.
 *   <li>If the primary {@linkplain Replica#works runs for a minute} between its failures, it may
 *       have taken new writes. So in either case above, it is first restarted to compare the
 *       scores, and is replaced only if the replica has all its data.
 * </ul>
 *
 * <p>This class enforces its choice by banning the other replicas from being promoted. It also
 * keeps the resources that the primary must run beside, such as its IP address, off those replicas'
 * nodes.
 *
 * <p>See {@code docs/design/failures.md#limiting-the-damage-of-a-shared-fault}.
 */
public final class PrimaryChoice {
  /** The id of the bans in an explanation. */
  public static final String ID = "succession";

  /** After so many trials in which other constraints rule a copy out, the engine chooses alone. */
  private static final int MAX_TRIALS = 4;

  /**
   * Orders failing primaries by which should be replaced first: one that cannot start, then one
   * that has restarted as a replica, and then the one with the least data.
   */
  private static final Comparator<Replica> WORST_FIRST =
      Comparator.comparing((Replica replica) -> !replica.failsToStart())
          .thenComparing(replica -> !replica.isStarted() || replica.isPromoted())
          .thenComparingLong(Replica::dataScore);

  private final SchedulingResult decided;
  private final Search search;
  private final Replicas replicas;
  private final int resource;
  private final Vacancies vacancies;
  private final PastFailures past;

  /** The primaries whose claim holds. A trial can show that a constraint ends a claim. */
  private final List<Replica> primaries;

  /** The other copies, without those that a trial has ruled out. */
  private final List<Replica> others;

  private PrimaryChoice(SchedulingResult decided, Search search, Replicas replicas) {
    this.decided = decided;
    this.search = search;
    this.replicas = replicas;
    this.resource = replicas.members().get(0);
    this.primaries = new ArrayList<>(replicas.primaries());
    this.others = new ArrayList<>(replicas.others());
    this.vacancies = Vacancies.of(replicas, decided.decisionIndex(), decided.nodes()::isAvailable);
    this.past = new PastFailures(replicas, decided.decisionIndex(), vacancies.lostToken());
    for (Replica replica : replicas.primaries()) {
      // Treat a former primary as an ordinary replica if it is running, and the node that took over
      // from it is gone.
      if (vacancies.count() > 0
          && replica.isStarted()
          && !vacancies.holders().contains(replica.node())) {
        primaries.remove(replica);
        others.add(replica);
      }
    }
    primaries.removeIf(primary -> givesUp(primary) || !(comesBack(primary) || isAwaited(primary)));
  }

  /** Decides again with the bans. One trial serves all services. */
  static SchedulingResult ban(SchedulingResult decided, Search search) {
    DecisionIndex decisionIndex = decided.decisionIndex();
    List<PrimaryChoice> all = new ArrayList<>();
    for (int r = 0; r < decisionIndex.resources.size(); r++) {
      Replicas replicas = Replicas.of(decisionIndex, decided.nodes()::isAvailable, r);
      if (replicas != null && FailedStarts.isWanted(decisionIndex, decided.reported(), r)) {
        all.add(new PrimaryChoice(decided, search, replicas));
      }
    }
    if (all.isEmpty()) {
      return decided;
    }
    SchedulingResult chosen = choose(decided, search, all);
    List<ResourceLocation> waits = all.stream().flatMap(one -> one.bansUntilLed(chosen)).toList();
    return waits.isEmpty() ? chosen : search.trial(chosen.cib().with(waits), decided);
  }

  private static SchedulingResult choose(
      SchedulingResult decided, Search search, List<PrimaryChoice> all) {
    for (int trials = 1; ; trials++) {
      List<ResourceLocation> bans = all.stream().flatMap(PrimaryChoice::bans).toList();
      if (bans.isEmpty() && all.stream().allMatch(one -> one.forgiven().isEmpty())) {
        return decided;
      }
      Cib cib = decided.cib().with(bans);
      for (PrimaryChoice one : all) {
        for (Replica replica : one.forgiven()) {
          cib = one.past.forgive(replica, cib);
        }
      }
      SchedulingResult banned = search.trial(cib, decided);
      List<PrimaryChoice> revised = new ArrayList<>();
      for (PrimaryChoice one : all) {
        if (one.dropImpossible(banned.decision())) {
          revised.add(one);
        }
      }
      if (revised.isEmpty()) {
        return banned;
      }
      if (trials >= MAX_TRIALS) {
        all.removeAll(revised);
      }
    }
  }

  /** Returns the bans that corrections have added to a cluster, under the id of this class. */
  public static List<ResourceLocation> added(Cib cib, SchedulingResult decided) {
    List<ResourceLocation> added = new ArrayList<>();
    decided
        .cib()
        .resources()
        .forEach((id, definition) ->
            definition.locations().stream()
                .skip(cib.resources().getOrDefault(id, definition).locations().size())
                .forEach(ban -> added.add(new ResourceLocation(ID, id, ban, null))));
    return added;
  }

  /** Returns the running replicas with the best scores, one for each primary whose node is gone. */
  private List<Replica> fillers() {
    return others.stream()
        .filter(replica -> vacancies.count() > 0 && replica.isStarted() && replica.score() >= 0)
        .filter(past::areOver)
        .sorted(
            Comparator.comparingLong(Replica::score)
                .thenComparing(replica -> !past.burden(replica))
                .thenComparingLong(this::preference)
                .reversed())
        .limit(vacancies.count())
        .toList();
  }

  private List<Replica> forgiven() {
    return fillers().stream().filter(past::burden).toList();
  }

  /** Returns whether the application itself refuses the role, or has released it. */
  private static boolean givesUp(Replica primary) {
    return primary.score() < 0 || (primary.released() && !primary.isOusted());
  }

  /** A banned primary keeps its claim while the best copy runs, even if a spare took its place. */
  private boolean isAwaited(Replica primary) {
    return primary.banned()
        && others.stream().anyMatch(replica -> replica.isActive() && isBest(replica));
  }

  private boolean isBest(Replica replica) {
    return replicas.rank(replica) >= replicas.bestScore(others).orElse(Long.MAX_VALUE);
  }

  /** Returns whether a copy runs, is about to start, or will be retried. */
  private boolean comesBack(Replica replica) {
    return isRetried(replica)
        || (isAssigned(replica.node())
            && (replica.isActive()
                || replica.banned()
                || decided.decision().steps().stream()
                    .filter(step -> step.resource() == resource && step.node() == replica.node())
                    .anyMatch(step -> step.operation() == Operation.START)));
  }

  private boolean isRetried(Replica replica) {
    return replica.banned()
        && FailedStarts.lacksInstances(decided.decisionIndex(), decided.decision(), resource);
  }

  private boolean isAssigned(int node) {
    return decided.decision().assigned(resource).stream().anyMatch(one -> one.node() == node);
  }

  private boolean isOusted() {
    return primaries.stream().anyMatch(Replica::isOusted);
  }

  /** Returns whether the role may go to a copy that is not a primary. */
  private boolean maySucceed(Replica replica) {
    if (!replica.isStarted()) {
      return false;
    } else if (isOusted()) {
      return (replica.pinned() && !replica.tried())
          || (isBest(replica)
              && (replacesAtOnce(replica) || isBetterThanRestart(replica) || hasTurn(replica)));
    } else if (primaries.stream().anyMatch(PrimaryChoice::isUnrated)) {
      return replica.pinned();
    }
    return replica.isWell()
        || primaries.stream().filter(Replica::isPromoted).count() < replicas.max();
  }

  /**
   * Returns whether a replica can replace a failing primary immediately, because the replica has
   * not failed for five minutes. If the primary runs for a while between its failures, the replica
   * must also have all of the primary's data.
   */
  private boolean replacesAtOnce(Replica replica) {
    return replica.isClean()
        && primaries.stream()
            .filter(one -> one.isOusted() && !one.needsReturn())
            .anyMatch(one -> !one.works() || one.isMatchedBy(replica));
  }

  /**
   * Returns whether a replica gets its one chance to be promoted although it has failed too. The
   * failing primary may be the cause of the replica's failures, and only a promotion can show that.
   */
  private boolean hasTurn(Replica replica) {
    return replicas.rank(replica) >= replicas.bestScore(others).orElse(0)
        && !replica.tried()
        && others.stream().noneMatch(other -> other.isClean() && isBest(other))
        && primaries.stream()
            .anyMatch(one -> one.isOusted() && one.exhausted() && isNoBetter(one, replica));
  }

  /**
   * Returns whether the primary is known to have no more data than the replica. While a primary is
   * down, only its score from before its promotion is known. If it has {@linkplain Replica#works
   * run for a minute} since, that score misses its later writes, so the primary must restart before
   * the scores can be compared.
   */
  private static boolean isNoBetter(Replica primary, Replica replica) {
    return primary.isMatchedBy(replica)
        || (primary.score() <= replica.score() && (!primary.works() || primary.isStarted()));
  }

  /**
   * Returns whether a replica is to be promoted next but has yet to restart, so that the promotion
   * waits for it.
   */
  private boolean isNext(Replica replica) {
    return !replica.isStarted()
        && !replica.failsToStart()
        && !replica.lacksNeeds()
        && comesBack(replica)
        && hasTurn(replica);
  }

  /** Returns the copies that can take over now. A banned copy must await an address's retry. */
  private List<Replica> successors() {
    return others.stream().filter(replica -> maySucceed(replica) && !replica.banned()).toList();
  }

  /**
   * Returns whether a restart in place is no alternative: a primary cannot start, or has come back
   * with a lower score than this copy, and so may have lost its data.
   */
  private boolean isBetterThanRestart(Replica replica) {
    return primaries.stream()
        .filter(Replica::isOusted)
        .anyMatch(one ->
            one.isActive()
                ? one.isStarted() && !one.isPromoted() && one.score() < replica.score()
                : one.failsToStart());
  }

  /** Returns whether the score of a copy is unknown until its start has ended. */
  private static boolean isUnrated(Replica replica) {
    return !replica.isStarted() && !replica.isScored() && !replica.isPromoted();
  }

  private Stream<ResourceLocation> bans() {
    if (primaries.isEmpty()) {
      return bans(outdone());
    }
    Stream<Replica> unfit =
        replicas.others().stream()
            .filter(replica -> isOusted() || isRetried(replica) || isAssigned(replica.node()))
            .filter(replica -> !others.contains(replica) || !maySucceed(replica));
    List<Replica> heirs =
        Stream.concat(successors().stream(), others.stream().filter(this::isNext)).toList();
    List<Replica> replaced =
        primaries.stream()
            .filter(Replica::isOusted)
            .filter(one -> !one.works() || heirs.stream().anyMatch(heir -> mayReplace(heir, one)))
            .sorted(WORST_FIRST)
            .limit(heirs.size())
            .toList();
    List<Replica> passedOver = Stream.concat(unfit, replaced.stream()).toList();
    boolean comparable = others.stream().anyMatch(Replica::isScored);
    Stream<Replica> waiting =
        primaries.stream()
            .filter(replica -> (comparable || replica.isOusted()) && isUnrated(replica));
    return Stream.concat(
        Stream.concat(
            bans(passedOver), waiting.map(replica -> ban(resource, replica, Role.PROMOTED))),
        primaries.stream()
            .filter(one -> one.isOusted() && one.works() && !replaced.contains(one))
            .flatMap(one -> Stream.concat(bansOfSpares(one), bansUntilCompared(one))));
  }

  private static boolean mayReplace(Replica heir, Replica working) {
    return heir.pinned() || isNoBetter(working, heir);
  }

  /**
   * Returns bans that keep the service from starting on spare nodes while the primary waits to
   * restart on its own node. The number of instances is limited, so a new instance on a spare node
   * could take the primary's place.
   */
  private Stream<ResourceLocation> bansOfSpares(Replica primary) {
    return isRetried(primary) || isAssigned(primary.node())
        ? Stream.empty()
        : Stream.concat(replicas.others().stream(), replicas.forbidden().stream())
            .filter(replica -> !replica.isActive())
            .map(replica -> ban(resource, replica, Role.STARTED));
  }

  /**
   * Returns bans that keep a failed primary from being promoted again until all scores are up to
   * date. The new scores may show that a healthy replica has the same data and can take over.
   *
   * <p>If the failure was in a resource that the primary needs, such as its IP address, that
   * resource is banned from the primary's node for the same time. If the address restarted there,
   * the primary would have to stay on that node.
   */
  private Stream<ResourceLocation> bansUntilCompared(Replica primary) {
    if (primary.needsReturn()
        || others.stream()
            .noneMatch(replica -> replica.isClean() && !replica.banned() && replica.score() >= 0)) {
      return Stream.empty();
    }
    Stream<ResourceLocation> role = Stream.of(ban(resource, primary, Role.PROMOTED));
    Instant due = FreshScores.dueAt(primary, replicas, decided.decisionIndex(), search.now());
    if (due != null) {
      search.waitsUntil(due);
    } else if (!primary.isDemoting()) {
      return primary.isStarted() ? Stream.empty() : role;
    }
    return Stream.concat(
        role,
        replicas.leaders().stream()
            .filter(leader -> primary.lacksNeeds())
            .map(leader -> ban(leader, primary, Role.STARTED)));
  }

  /**
   * Returns bans that delay a promotion until the resources that the primary needs, such as its IP
   * address, have stopped on their old node. This class steers the address to the chosen replica
   * only until that replica is promoted. If the promotion came first, the address could afterwards
   * start beside a worse replica, and the primary role would have to move there too.
   */
  private Stream<ResourceLocation> bansUntilLed(SchedulingResult chosen) {
    Replica heir =
        others.stream()
            .filter(replica -> !replica.isPromoted() && promotes(chosen.decision(), replica))
            .findFirst()
            .orElse(null);
    if (heir == null
        || !hasRivals(heir)
        || chosen.decision().steps().stream()
            .filter(step -> step.operation() == Operation.STOP && step.node() != heir.node())
            .noneMatch(step -> replicas.leaders().contains(step.resource()))) {
      return Stream.empty();
    }
    return Stream.concat(
        bans(replicas.allowed().filter(replica -> replica.node() != heir.node()).toList()),
        Stream.of(ban(resource, heir, Role.PROMOTED)));
  }

  /**
   * Returns whether the primary's resources, such as its IP address, could end up beside a failing
   * primary or a worse replica instead of beside {@code heir}, the replica that is to be promoted.
   */
  private boolean hasRivals(Replica heir) {
    return primaries.stream().anyMatch(Replica::works)
        || (vacancies.count() > 0
            && replicas.allowed().anyMatch(replica -> replica.score() < heir.score()));
  }

  /**
   * Returns bans that keep the given replicas from being promoted. The bans also keep the resources
   * that a primary needs, such as its IP address, off these replicas' nodes.
   */
  private Stream<ResourceLocation> bans(List<Replica> passedOver) {
    // If no copy can start, an address may as well serve its other followers.
    boolean allDown =
        Stream.concat(primaries.stream(), others.stream()).allMatch(Replica::failsToStart);
    // Also keep the primary's resources, such as its IP address, off the nodes where constraints
    // forbid a primary. Otherwise the address could stay on such a node, and no replica could be
    // promoted.
    Stream<Replica> useless =
        primaries.stream().allMatch(replica -> replica.isPromoted() && !replica.isOusted())
            ? Stream.empty()
            : replicas.forbidden().stream().filter(replica -> !replica.pinned());
    List<Replica> unwanted = Stream.concat(passedOver.stream(), useless).toList();
    return Stream.concat(
        passedOver.stream().map(replica -> ban(resource, replica, Role.PROMOTED)),
        replicas.leaders().stream()
            .filter(leader -> !allDown)
            .flatMap(
                leader -> unwanted.stream().map(replica -> ban(leader, replica, Role.STARTED))));
  }

  /**
   * Returns the replicas to ban from promotion after the primary's node has gone, so that the best
   * running replica takes over. Without the bans, the policy engine might choose another one in a
   * tie, or because the primary's IP address is on its node. A replica is banned if:
   *
   * <ul>
   *   <li>it is behind the best running replica; or
   *   <li>it has the same score, but is still starting or has {@link PastFailures}.
   * </ul>
   *
   * <p>A replica that location constraints prefer to the best one is not banned. The list is empty
   * if the engine already chooses well without the bans.
   */
  private List<Replica> outdone() {
    if (!replicas.lacksANode() && vacancies.count() == 0) {
      return List.of();
    }
    Comparator<Replica> byScore =
        Comparator.comparingLong(Replica::score).thenComparingLong(this::preference);
    List<Replica> fillers = fillers();
    Replica best =
        fillers.isEmpty()
            ? others.stream().filter(Replica::isStarted).max(byScore).orElse(null)
            : Iterables.getLast(fillers);
    if (best == null || best.score() < 0) {
      return List.of();
    }
    // Count a replica's earlier failures against it only if some replica can take over at once
    // ("fillers"). Otherwise leave the choice to the normal retries.
    Predicate<Replica> burdened = replica -> !fillers.isEmpty() && past.burden(replica);
    Predicate<Replica> losesTies = burdened.or(replica -> !replica.isStarted());
    List<Replica> outdone =
        others.stream()
            .filter(replica -> !fillers.contains(replica))
            .filter(replica -> replica.score() < best.score() + (losesTies.test(replica) ? 1 : 0))
            .filter(replica -> preference(replica) <= preference(best))
            .toList();
    // Return the bans if the engine has chosen a worse replica. Also return them if any replica has
    // earlier failures: the next trial may ignore those failures, so the engine's present choice
    // does not show which replica it would promote then.
    return others.stream().anyMatch(burdened)
            || outdone.stream().anyMatch(replica -> promotes(decided.decision(), replica))
        ? outdone
        : List.of();
  }

  private long preference(Replica replica) {
    return replicas.preferenceFor(replica, decided.decisionIndex());
  }

  private ResourceLocation ban(int r, Replica replica, Role role) {
    return ban(decided.decisionIndex(), r, replica, role);
  }

  static ResourceLocation ban(DecisionIndex decisionIndex, int r, Replica replica, Role role) {
    return new ResourceLocation(
        ID,
        decisionIndex.resources.get(r).id(),
        new LocationConstraint(decisionIndex.nodeName(replica.node()), null, -Score.INFINITY, role),
        null);
  }

  /**
   * Drops the copies that should have the role, but do not get it in a trial, because the role must
   * not wait for those. Returns whether there were any.
   */
  private boolean dropImpossible(Decision trial) {
    boolean lacks = trial.promoted(resource) < decided.decision().promoted(resource);
    if (primaries.isEmpty() && !fillers().isEmpty()) {
      boolean vacant = lacks || trial.promoted(resource) == 0;
      return vacant && !outdone().isEmpty() && others.removeAll(fillers());
    } else if (primaries.isEmpty()) {
      return lacks && !outdone().isEmpty() && others.removeIf(Replica::isStarted);
    } else if (!isOusted()) {
      return primaries.removeIf(replica ->
          !isUnrated(replica) && !promotes(trial, replica) && (lacks || replica.isPromoted()));
    }
    List<Replica> successors = successors();
    if (successors.isEmpty()
        || successors.stream().anyMatch(replica -> promotes(trial, replica))
        || trial.promoted(resource) >= primaries.size()) {
      return false;
    }
    others.removeAll(successors);
    if (replicas.bestScore(others).isEmpty()) {
      primaries.clear(); // No copy can be promoted, so no address has to wait for a copy.
    }
    return true;
  }

  private boolean promotes(Decision trial, Replica replica) {
    return trial.assigned(resource).stream()
        .anyMatch(one -> one.promoted() && one.node() == replica.node());
  }
}
