package io.pacekeeper.core.controller.history;

import io.pacekeeper.api.ClusterEvent.MoveCause;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.controller.history.Fact.NodeGone;
import io.pacekeeper.core.controller.history.OpenFailures.Open;
import io.pacekeeper.core.controller.history.ReportComparison.Home;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Transition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out why resources move. A move takes several transitions, and the scheduler sees only one
 * at a time, as scores. So this class follows each instance from its stop until it runs again, and
 * collects the {@linkplain Fact facts} on the way.
 *
 * <p>For example, ann moves search from node2 to node1. At the stop, her request is in force. The
 * start fails on node1, and her request is withdrawn. At the start on node3, the reason has both
 * the request and the failure. The scheduler's words are the reason only if no fact is.
 */
final class MoveReasons {
  /** How long the end of a request can explain a move, in a cluster that never comes to rest. */
  private static final Duration ENDS_KEPT = Duration.ofMinutes(5);

  private static final Set<Phase> UNDER_WAY = Set.of(Phase.STARTING, Phase.STOPPING, Phase.UNKNOWN);

  private final ClusterDocuments documents;
  private final ReportComparison reported;
  private final Map<String, Way> ways = new HashMap<>();

  /** When requests have ended, oldest first. They explain moves until the cluster comes to rest. */
  private final Map<Fact.Ended, Instant> ends = new LinkedHashMap<>();

  private Map<String, NodeFacts> nodes = Map.of();
  private Map<String, String> assignment = Map.of();
  private Ties ties;
  private Requests requests;
  private NodeFates fates;

  /** Made on demand, because the reports are compared only after {@link #look}. */
  private @Nullable Failures failures;

  /** The failures that were open when the cluster was last at rest. They move nothing any more. */
  private Set<Open> settled = Set.of();

  private record Failures(ByInstance<Open> beside, List<Open> ofStops) {}

  /** The way of an instance from the node where it last ran. */
  private static final class Way {
    /** The token with which it last ran. A later activation has another way. */
    final long activation;

    /** The starts from this token on belong to this way. */
    long begun;

    MoveReason reason = MoveReason.NONE;

    /** Whether a disable or a pause keeps it stopped, or did until now. */
    boolean held;

    /** Whether its departure is explained. A start after a disable could be on the same node. */
    boolean explained;

    /** Whether this DC has ordered the stop on its node. */
    boolean stopOrdered;

    /** Whether a start was ordered. What becomes of its node after that does not matter. */
    boolean startOrdered;

    @Nullable Target target;

    Way(long activation, long begun) {
      this.activation = activation;
      this.begun = begun;
    }

    void add(Fact fact) {
      reason = reason.and(fact);
    }
  }

  /**
   * Where an instance was last meant to go.
   *
   * @param ordered whether its start was ordered there, and no stop since
   */
  private record Target(String node, String incarnation, boolean ordered) {}

  MoveReasons(ClusterDocuments documents, ReportComparison reported) {
    this.documents = documents;
    this.reported = reported;
    this.ties = new Ties(documents.effective());
    this.requests = new Requests(documents.directives(), nodes, documents.wall(), ties);
    this.fates = new NodeFates(documents, nodes);
  }

  /** Takes in the state of all nodes, and the requests that the next decision is based on. */
  void look(Map<String, NodeFacts> facts) {
    Instant now = documents.wall();
    Requests earlier = requests;
    nodes = new LinkedHashMap<>(facts);
    assignment = Map.of();
    ties = new Ties(documents.effective());
    requests = new Requests(documents.directives(), nodes, now, ties);
    fates = new NodeFates(documents, nodes);
    failures = null;
    if (!ends.isEmpty()) {
      ends.values().removeIf(at -> Duration.between(at, now).abs().compareTo(ENDS_KEPT) > 0);
    }
    for (Fact.Ended end : requests.endedSince(earlier)) {
      if (end.request().kind().keepsStopped()) {
        resume(end);
      } else {
        ends.remove(end);
        ends.put(end, now);
      }
    }
  }

  /** Begins the ways anew that a request has held, because its stop does not explain a start. */
  private void resume(Fact.Ended end) {
    ways.forEach((name, way) -> {
      if (way.held && ties.stopsWith(name, end.request().subject())) {
        way.reason = MoveReason.of(end);
        way.begun = Long.MAX_VALUE;
        way.explained = false;
        way.target = null;
      }
    });
  }

  /** Takes in the decision from which the next orders are made. */
  void decided(Transition transition) {
    assignment = transition.assignment();
    if (transition.actions().isEmpty()) {
      // A service that is starting moves only afterwards.
      if (!isAnyUnderWay()) {
        ends.clear();
        settled = new HashSet<>(reported.failures().all());
      }
      // Also drops the ways of stops that never happened, such as one that a job has refused.
      ways.keySet().removeIf(this::runs);
    }
  }

  private boolean isAnyUnderWay() {
    for (NodeFacts node : nodes.values()) {
      for (ResourceState state : node.resources().values()) {
        if (UNDER_WAY.contains(state.phase())) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean runs(String name) {
    Home home = reported.homeOf(name);
    NodeFacts there = home == null ? null : nodes.get(home.node());
    ResourceState state = there == null ? null : there.resources().get(name);
    return state != null && state.phase() == Phase.STARTED;
  }

  /** Takes in that the next transaction ends the lease of a node. */
  void fenced(String node) {
    fates.fenced(node);
  }

  /** Forgets the resources that are not among these. */
  void retain(Set<String> resources) {
    ways.keySet().removeIf(name -> !resources.contains(InstanceName.resource(name)));
  }

  /** Returns why a stop is ordered, and remembers that for the start that follows. */
  MoveReason ofStop(String node, OrderedAction stop) {
    String name = stop.resource();
    Fact decided = new Fact.Decided(stop.reason());
    Home home = reported.homeOf(name);
    if (home == null || ties.isAnonymous(name)) {
      return MoveReason.of(decided);
    }
    boolean atHome = node.equals(home.node());
    if (atHome && runs(name)) {
      ways.remove(name);
    }
    Way way = way(name, home, stop.token());
    String next = assignment.get(name);
    List<Fact> facts = whyStops(name, node, next);
    addFailures(name, way);
    facts.forEach(way::add);
    if (atHome) {
      if (way.reason.isEmpty()) {
        way.add(decided);
      }
      way.stopOrdered = true;
      way.explained |= !facts.isEmpty();
    }
    way.held |=
        requests.find(name, one -> one.kind().keepsStopped() && stops(one, name)).isPresent();
    way.target = next == null ? null : new Target(next, fates.incarnation(next), false);
    return facts.isEmpty() ? MoveReason.of(decided) : new MoveReason(facts);
  }

  /**
   * Returns the facts that explain a stop; none if only the scheduler can.
   *
   * @param next the node that the instance is assigned to, or null if it has none
   */
  private List<Fact> whyStops(String name, String node, @Nullable String next) {
    List<Fact> facts = new ArrayList<>();
    failureOn(name, node, failed -> failed.fact().name().equals(name)).ifPresent(facts::add);
    fates.of(node, fates.incarnation(node), null).ifPresent(facts::add);
    requests
        .find(name, one -> stops(one, name) || drives(one, name, node, next))
        .ifPresent(facts::add);
    if (facts.isEmpty()) {
      failureOn(name, node, failed -> !settled.contains(failed)).ifPresent(facts::add);
      end(name, node, next).ifPresent(facts::add);
    }
    return facts;
  }

  /**
   * Returns why an instance is started, which is why it has left its node if that was another one.
   *
   * @param from where it was active before
   */
  MoveReason ofStart(String node, OrderedAction start, String from) {
    String name = start.resource();
    Home home = reported.homeOf(name);
    if (home == null || !home.node().equals(from)) {
      // A succession plan was used, and the new node has reported its start already.
      Optional<NodeGone> gone = fates.of(from, fates.incarnation(from), null);
      return MoveReason.of(gone.orElse(new NodeGone(from, NodeGone.How.LOST)));
    }
    Way way = way(name, home, start.token());
    Target target = way.target;
    boolean diverted = target == null || !target.node().equals(node);
    if (diverted && way.reason.facts().size() == 1) {
      way.reason = MoveReason.of(asPast(way.reason.facts().getFirst()));
    }
    MoveReason before = way.reason;
    addFailures(name, way);
    if (!way.startOrdered) {
      addEndOfHome(name, home, way);
    }
    if (diverted && target != null && way.reason.equals(before)) {
      whyNotThere(name, target, node).ifPresent(way::add);
    }
    if (diverted && !node.equals(from)) {
      whyHere(name, from, node, way.explained).ifPresent(way::add);
    }
    if (way.reason.isEmpty()) {
      boolean known = !start.reason().equals(OrderedAction.INACTIVE);
      way.add(known ? new Fact.Decided(start.reason()) : new Fact.Stopped(from));
    }
    way.held = false;
    way.startOrdered = true;
    way.target = new Target(node, fates.incarnation(node), true);
    return way.reason;
  }

  /** The scheduler's reason for a stop, such as a setting, may be gone by the time of the start. */
  private static Fact asPast(Fact fact) {
    return fact instanceof Fact.Decided decided ? new Fact.StartsAgain(decided) : fact;
  }

  private Way way(String name, Home home, long token) {
    Way way = ways.get(name);
    if (way == null || way.activation != home.token()) {
      way = new Way(home.token(), token);
      ways.put(name, way);
      // An earlier DC may have ordered starts, or the node has handled a failure by itself.
      failuresBeside(name, open -> open.fact().name().equals(name) && open.token() >= home.token())
          .forEach(way::add);
      way.explained = !way.reason.isEmpty();
    }
    way.begun = Math.min(way.begun, token);
    return way;
  }

  /** Adds the failures since the way began, also those of what has to run on the same node. */
  private void addFailures(String name, Way way) {
    failuresBeside(name, open -> open.token() >= way.begun).forEach(way::add);
  }

  /** Adds the end of the instance's last node, unless the instance had stopped in good order. */
  private void addEndOfHome(String name, Home home, Way way) {
    String node = home.node();
    ResourceState last = home.lastReport().resources().get(name);
    boolean active =
        last != null && last.phase().isPossiblyActive() && last.token() == home.token();
    Optional<NodeGone> gone = fates.of(node, home.lastReport().incarnation(), home.lastReport());
    if (active && gone.isPresent()) {
      if (gone.get().cause() == MoveCause.NODE_LOST) {
        // A failed stop halts the JVM.
        sorted(failures().ofStops().stream().filter(open -> open.fact().node().equals(node)))
            .reduce((earlier, later) -> later)
            .ifPresent(way::add);
      }
      way.add(gone.get());
      way.explained = true;
    } else if (!way.stopOrdered && way.reason.isEmpty()) {
      // The node has stopped it by itself, or for an earlier DC.
      Optional<NodeGone> own =
          fates.stoppedForLease(node, name)
              ? Optional.of(new NodeGone(node, NodeGone.How.CUT_OFF))
              : gone;
      own.ifPresent(way::add);
      way.explained = own.isPresent();
    }
  }

  /** Returns why an instance does not stay on the node that it was meant for. */
  private Optional<Fact> whyNotThere(String name, Target target, String next) {
    String node = target.node();
    return fates
        .of(node, target.incarnation(), reported.lastReport(node))
        .<Fact>map(gone -> target.ordered() ? gone : new Fact.TargetGone(gone))
        .or(() -> requests.find(name, one -> drives(one, name, node, next)))
        .or(() -> end(name, node, next));
  }

  /** Returns the request, or the end of one, that brings an instance to another node. */
  private Optional<Fact> whyHere(String name, String from, String node, boolean explained) {
    return requests
        .find(name, one -> drives(one, name, from, node) && (!explained || one.kind().attracts()))
        .or(() -> lastEnd(one -> one.kind().repels() && names(one, name, node)));
  }

  private boolean stops(Request request, String name) {
    return (request.kind().keepsStopped() || request.kind() == Request.Kind.RESTART)
        && ties.stopsWith(name, request.subject());
  }

  /** Returns whether a request drives an instance from one node to another, or to none. */
  private boolean drives(Request request, String name, String from, @Nullable String to) {
    return !from.equals(to)
        && ((request.kind().repels() && names(request, name, from))
            || (request.kind().attracts() && names(request, name, to)));
  }

  /** Returns the end of a request that had kept an instance on one node, or off the other. */
  private Optional<Fact> end(String name, String from, @Nullable String to) {
    return lastEnd(request -> to != null && drives(request, name, to, from));
  }

  private Optional<Fact> lastEnd(Predicate<Request> test) {
    return ends.keySet().stream()
        .filter(end -> test.test(end.request()))
        .map(Fact.class::cast)
        .reduce((earlier, later) -> later);
  }

  private boolean names(Request request, String name, @Nullable String node) {
    return request.node().equals(node)
        && (request.kind() == Request.Kind.STANDBY || ties.movesWith(name, request.subject()));
  }

  /** Returns the last of the {@link #failuresBeside} an instance that happened on a node. */
  private Optional<Fact.Failed> failureOn(String name, String node, Predicate<Open> test) {
    return failuresBeside(name, test.and(open -> open.fact().node().equals(node)))
        .reduce((earlier, later) -> later);
  }

  /** Returns the failures of an instance, and of what has to run beside it, that pass a test. */
  private Stream<Fact.Failed> failuresBeside(String name, Predicate<Open> test) {
    return sorted(failures().beside().of(name).filter(test));
  }

  private static Stream<Fact.Failed> sorted(Stream<Open> failures) {
    return failures
        .sorted(Comparator.comparingLong(Open::token).thenComparing(open -> open.fact().node()))
        .map(Open::fact);
  }

  private Failures failures() {
    if (failures == null) {
      failures = indexFailures();
    }
    return failures;
  }

  private Failures indexFailures() {
    ByInstance<Open> beside = new ByInstance<>();
    reported
        .failures()
        .all()
        .forEach(open -> beside.put(open.fact().name(), ties.movingWith(open.fact().name()), open));
    return new Failures(
        beside,
        reported.failures().all().stream()
            .filter(open -> open.fact().operation() == Operation.STOP)
            .toList());
  }
}
