package io.pacekeeper.core.scheduler.facts;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.FailedProbes;
import io.pacekeeper.core.cib.FailureTimeout;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.cib.Tickets;
import io.pacekeeper.core.constraint.ActionOrder;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.document.TransitionOptions;
import io.pacekeeper.core.policy.explain.Remedy;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Certainty;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Hold;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Lock;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.NodeFailures;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Place;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Unclean;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the nodes say of their resources, read once: where each is active, which failures still
 * count, which resources are to be left alone, which nodes a failure put in standby.
 *
 * <p>Failures on nodes that are offline or unclean do not count: they go with the incarnation. Nor
 * do those of what nothing declares any more: it is stopped, whatever it did.
 */
public final class ReportedResources {
  private final ResourceStatus[] statuses;
  private final @Nullable String[] standbyBy;
  private final @Nullable Instant nextExpiry;

  private final StuckResources stuck;
  private final BlockedResources blocked;
  private final SupposedPlaces supposed;
  private final Pins pins;
  private final Map<Integer, ListMultimap<String, Place>> byName = new HashMap<>();
  private final Map<Integer, ListMultimap<String, NodeFailures>> failuresByName = new HashMap<>();

  private ReportedResources(
      ResourceStatus[] statuses,
      @Nullable String[] standbyBy,
      @Nullable Instant nextExpiry,
      StuckResources stuck,
      BlockedResources blocked,
      SupposedPlaces supposed,
      Pins pins) {
    this.pins = pins;
    this.stuck = stuck;
    this.blocked = blocked;
    this.supposed = supposed;
    this.statuses = statuses;
    this.standbyBy = standbyBy;
    this.nextExpiry = nextExpiry;
  }

  public static ReportedResources of(DecisionIndex decisionIndex, Instant now) {
    return of(decisionIndex, now, Pins.NONE);
  }

  /** Reads what the nodes say. */
  public static ReportedResources of(DecisionIndex decisionIndex, Instant now, Pins pins) {
    return new Reader(decisionIndex, now).read(pins);
  }

  public Pins pins() {
    return pins;
  }

  public ResourceStatus of(int resource) {
    return statuses[resource];
  }

  /** Returns the places with one name. A resource can have thousands of others. */
  public List<Place> places(int resource, String name) {
    List<Place> all = statuses[resource].active();
    return all.isEmpty()
        ? all
        : byName.computeIfAbsent(resource, r -> Multimaps.index(all, Place::name)).get(name);
  }

  /** Returns the failures with one name. */
  public List<NodeFailures> failures(int resource, String name) {
    List<NodeFailures> all = statuses[resource].failures();
    return all.isEmpty()
        ? all
        : failuresByName
            .computeIfAbsent(resource, r -> Multimaps.index(all, NodeFailures::name))
            .get(name);
  }

  /** Returns the state of an instance on a node, or null if it is not active there. */
  public @Nullable Place place(int resource, String name, int node) {
    for (Place place : places(resource, name)) {
      if (place.node() == node) {
        return place;
      }
    }
    return null;
  }

  /** Returns the failure because of which a resource, or this shard of it, runs nowhere. */
  public @Nullable NodeFailures stopped(int resource, String name) {
    ResourceStatus status = statuses[resource];
    return status.stopped() != null
        ? status.stopped()
        : failures(resource, name).stream().filter(NodeFailures::stops).findFirst().orElse(null);
  }

  /**
   * Returns how many instances of an anonymous clone can be placed. What agents may still run on
   * unclean hosts counts towards the maximum, but displaces nothing that is active.
   */
  public int room(int max, List<Integer> members, DecisionIndex decisionIndex) {
    BitSet unclean = new BitSet();
    BitSet active = new BitSet();
    for (int r : members) {
      if (decisionIndex.resources.get(r).agent() != null) {
        of(r).unclean().forEach(place -> unclean.set(place.node()));
      }
      of(r).active().forEach(place -> active.set(place.node()));
      supposed.places(r).forEach(place -> active.set(place.node()));
    }
    // No node runs two that are alike, so more would only take time.
    int most = Math.min(max, Math.max(1, decisionIndex.nodes.size()));
    return Math.min(most, Math.max(active.cardinality(), max - unclean.cardinality()));
  }

  public StuckResources stuck() {
    return stuck;
  }

  public BlockedResources blocked() {
    return blocked;
  }

  public SupposedPlaces supposed() {
    return supposed;
  }

  /** Returns the resource that put a node in standby by its failure, or null. */
  @Nullable String standbyBy(int node) {
    return standbyBy[node];
  }

  /** Returns when the next failure, lock or delay ends, or null if none does. */
  public @Nullable Instant nextExpiry() {
    return nextExpiry;
  }

  /** Collects what is known of one resource while the nodes are read. */
  private static final class Notes {
    final List<Place> active = new ArrayList<>(1);
    final List<Unclean> unclean = new ArrayList<>(0);
    final List<NodeFailures> failures = new ArrayList<>(0);
    @Nullable Hold unsure;
    @Nullable Hold blocked;
    @Nullable NodeFailures stopped;
    @Nullable Integer underMaintenance;
    @Nullable Lock lock;
  }

  private static final class Reader {
    private final DecisionIndex decisionIndex;
    private final Instant now;
    private final @Nullable Notes[] notes;
    private final @Nullable String[] standbyBy;
    private final Map<Integer, Hold> failedProbes = new TreeMap<>();
    private final Map<Integer, BitSet> unprobedOn = new HashMap<>();
    private final Map<Integer, Integer> orderedOn = new HashMap<>();
    private @Nullable Instant nextExpiry;

    Reader(DecisionIndex decisionIndex, Instant now) {
      this.decisionIndex = decisionIndex;
      this.now = now;
      this.notes = new Notes[decisionIndex.resources.size()];
      this.standbyBy = new String[decisionIndex.nodes.size()];
    }

    ReportedResources read(Pins pins) {
      for (int n = 0; n < decisionIndex.nodes.size(); n++) {
        NodeState node = decisionIndex.nodes.get(n);
        for (Map.Entry<String, ResourceState> entry : node.resources().entrySet()) {
          int resource = decisionIndex.resource(entry.getKey(), entry.getValue().phase());
          if (resource >= 0 && node.membership() != Membership.UNCLEAN) {
            readLock(n, resource, entry.getValue());
          }
          if (resource >= 0 && node.membership() != Membership.OFFLINE) {
            read(n, resource, entry.getKey(), entry.getValue());
          }
        }
      }
      decisionIndex.shards.balancedFrom().values().stream()
          .filter(now::isBefore)
          .forEach(this::expires);
      ResourceStatus[] statuses = new ResourceStatus[notes.length];
      for (int r = 0; r < notes.length; r++) {
        statuses[r] = status(r, notes[r]);
      }
      StuckResources stuck = StuckResources.hold(decisionIndex, statuses);
      BlockedResources blocked = BlockedResources.hold(decisionIndex, statuses, failedProbes);
      return new ReportedResources(
          statuses,
          standbyBy,
          nextExpiry,
          stuck,
          blocked,
          new SupposedPlaces(decisionIndex, statuses, blocked, unprobedOn, orderedOn),
          pins);
    }

    private Notes note(int r) {
      Notes note = notes[r];
      if (note == null) {
        note = new Notes();
        notes[r] = note;
      }
      return note;
    }

    /** Records the node that a resource is locked to; the one that left last wins. */
    private void readLock(int n, int r, ResourceState state) {
      TransitionOptions options = decisionIndex.options.transition();
      Instant since = state.lockedSince();
      if (!options.shutdownLock() || since == null || isCloned(r) || decisionIndex.isOrphan(r)) {
        return;
      }
      if (!options.shutdownLockLimit().isZero()) {
        // Rounded to seconds, like the engine's times.
        Instant end = since.truncatedTo(ChronoUnit.SECONDS).plus(options.shutdownLockLimit());
        Instant expiry = end.plusSeconds(1);
        if (!now.isBefore(expiry)) {
          return;
        }
        expires(expiry);
      }
      Notes note = note(r);
      if (note.lock == null || since.isAfter(note.lock.since())) {
        note.lock = new Lock(n, since);
      }
    }

    private void expires(Instant expiry) {
      if (nextExpiry == null || expiry.isBefore(nextExpiry)) {
        nextExpiry = expiry;
      }
    }

    private void read(int n, int r, String name, ResourceState state) {
      Notes note = note(r);
      Membership membership = decisionIndex.nodes.get(n).membership();
      if (membership == Membership.UNCLEAN) {
        if (state.phase().isPossiblyActive()) {
          note.unclean.add(new Unclean(name, n, state.isPossiblyPromoted()));
        }
        return;
      }
      @Nullable Failure failure = readFailures(n, r, name, state, note);
      if (state.phase().isPossiblyActive()) {
        readActive(n, r, name, state, failure, note);
      }
    }

    /** Records the failures that have not expired, and returns the last one if it has not. */
    private @Nullable Failure readFailures(
        int n, int r, String name, ResourceState state, Notes note) {
      if (decisionIndex.isOrphan(r)) {
        return null;
      }
      ResourceDefinition definition = decisionIndex.resources.get(r);
      if (state.failedProbe() != null
          && decisionIndex.nodes.get(n).resource(definition.id()).isUnprobed()) {
        return null; // It blocks the resource. A ban would also move what that is tied to.
      }
      Instant expiry = FailureTimeout.expiry(definition, state);
      if (expiry != null) {
        if (!now.isBefore(expiry)) {
          return null;
        }
        expires(expiry);
      }
      Failure failure = state.failure();
      if (failure != null && failure.onFail() == OnFail.IGNORE) {
        return failure;
      }
      NodeFailures failures = new NodeFailures(name, n, failcount(state), failure);
      if (failures.failcount() > 0) {
        note.failures.add(failures);
      }
      if (failures.stops() && note.stopped == null && !definition.isSharded()) {
        note.stopped = failures;
      }
      if (failure != null && failure.onFail() == OnFail.STANDBY) {
        String first = standbyBy[n];
        if (first == null || definition.id().compareTo(first) < 0) {
          standbyBy[n] = definition.id();
        }
      }
      return failure;
    }

    private void readActive(
        int n, int r, String name, ResourceState state, @Nullable Failure failure, Notes note) {
      NodeState node = decisionIndex.nodes.get(n);
      Phase phase = state.phase();
      @Nullable OnFail onFail = failure == null ? null : failure.onFail();
      boolean unknown =
          phase == Phase.UNKNOWN || state.promotion().stage() == PromotionState.Stage.UNKNOWN;
      boolean pending = node.membership() == Membership.PENDING;
      boolean unprobed =
          unknown && state.token() == 0 && decisionIndex.resources.get(r).agent() != null;
      Failure probe = unprobed ? FailedProbes.find(node.resources(), name) : null;
      if (unprobed) {
        unprobedOn.computeIfAbsent(r, any -> new BitSet()).set(n);
      }
      if (probe != null) {
        failedProbes.put(
            r,
            new Hold(
                n,
                "could be active on " + node.name() + ", which cannot tell: " + probe.reason(),
                new Remedy.Text(FailedProbes.remedy(name, node.name())),
                true));
        return;
      }
      if (unprobed || ((unknown || pending) && !isOneByItself(r, name, pending))) {
        if (!unprobed) {
          orderedOn.putIfAbsent(r, n);
        }
        if (note.unsure == null) {
          Remedy wait = new Remedy.Text("wait until " + node.name() + " has answered or is fenced");
          note.unsure =
              new Hold(
                  n,
                  unknown
                      ? unanswered(node.name(), pending && !unprobed)
                      : "is on " + node.name() + ", which is pending",
                  unprobed ? decisionIndex.endOfMaintenance(wait) : wait,
                  true);
        }
        return;
      }
      if (phase == Phase.BLOCKED || (phase == Phase.FAILED && onFail == OnFail.BLOCK)) {
        if (note.blocked == null && !isCloned(r)) {
          note.blocked =
              new Hold(
                  n,
                  "is blocked by " + describe(state.failure()) + " on " + node.name(),
                  unblocking(node.name(), state, decisionIndex.cleanup(name)));
        }
        phase = Phase.BLOCKED;
      }
      // A role that has to end cannot be ignored.
      boolean demotionFailed = failure != null && failure.operation() == Operation.DEMOTE;
      if (phase == Phase.FAILED && onFail == OnFail.IGNORE && !demotionFailed) {
        phase = Phase.STARTED;
      }
      if (node.maintenance() && note.underMaintenance == null && !isCloned(r)) {
        note.underMaintenance = n;
      }
      Certainty certainty =
          !unknown
              ? Certainty.KNOWN
              : pending && phase == Phase.UNKNOWN ? Certainty.NONE : Certainty.UNANSWERED;
      note.active.add(new Place(name, n, phase, failure, state.promotion(), certainty));
    }

    private boolean isCloned(int r) {
      return decisionIndex.resources.get(r).cloning() != null;
    }

    /**
     * Returns whether what is not known of it leaves the other instances as they are: of those that
     * are all alike, and of one with a number that was ordered something. A node that is pending
     * could have any of those with numbers.
     */
    private boolean isOneByItself(int r, String name, boolean pending) {
      ResourceDefinition definition = decisionIndex.resources.get(r);
      return definition.isAnonymousClone()
          || (definition.isGloballyUnique() && InstanceName.isNumbered(name) && !pending);
    }

    private ResourceStatus status(int r, @Nullable Notes note) {
      if (note == null) {
        Hold hold = unmanaged(r, -1);
        return hold == null
            ? ResourceStatus.INACTIVE
            : new ResourceStatus(List.of(), List.of(), List.of(), hold, null, null);
      }
      return new ResourceStatus(
          note.active, note.unclean, note.failures, hold(r, note), note.stopped, note.lock);
    }

    private @Nullable Hold hold(int r, Notes note) {
      int at = note.active.isEmpty() ? -1 : note.active.get(0).node();
      if (note.unsure != null) {
        return at < 0
            ? note.unsure
            : new Hold(at, note.unsure.reason(), note.unsure.remedy(), true);
      }
      if (note.blocked != null) {
        return new Hold(at, note.blocked.reason(), note.blocked.remedy(), /* unsure= */ false);
      }
      if (at < 0 && !note.unclean.isEmpty()) {
        at = note.unclean.get(0).node();
      }
      Hold unmanaged = unmanaged(r, at);
      if (unmanaged == null && note.underMaintenance != null) {
        String name = decisionIndex.nodeName(note.underMaintenance);
        return new Hold(
            at,
            "is on " + name + ", which is in maintenance",
            decisionIndex.endOfNodeMaintenance(name));
      }
      return unmanaged == null ? heldByPolicy(r, note, at) : unmanaged;
    }

    private @Nullable Hold heldByPolicy(int r, Notes note, int at) {
      ResourceDefinition definition = decisionIndex.resources.get(r);
      String nodes =
          decisionIndex.isOrphan(r) ? null : decisionIndex.activeTwice.get(definition.id());
      if (nodes != null) {
        return new Hold(
            at,
            "is active on " + nodes + ", and multiple-active is block",
            "stop it on all nodes but one with pk resource debug stop "
                + definition.id()
                + " NODE");
      }
      if (note.active.isEmpty() || definition.constraints().tickets().isEmpty()) {
        return null;
      }
      String ticket =
          Tickets.freezing(
              definition, note.active.stream().anyMatch(Place::isPromoted), decisionIndex.tickets);
      return ticket == null
          ? null
          : new Hold(
              at,
              "is frozen without the ticket " + ticket,
              new Remedy.Command("pk ticket grant " + ticket));
    }

    private @Nullable Hold unmanaged(int r, int at) {
      ResourceDefinition definition = decisionIndex.resources.get(r);
      if (decisionIndex.options.maintenanceMode()) {
        return new Hold(
            at,
            "is in maintenance with the whole cluster",
            decisionIndex.endOfMaintenance(new Remedy.EndClusterMaintenance()));
      }
      String whole = definition.group() == null ? definition.id() : definition.group().name();
      if (definition.maintenance()) {
        return new Hold(
            at,
            "is in maintenance",
            decisionIndex.endOfMaintenance(new Remedy.EndMaintenance(definition.id(), whole)));
      }
      if (!definition.managed()) {
        return new Hold(
            at,
            "is not managed",
            decisionIndex.endOfMaintenance(new Remedy.Command("pk resource manage " + whole)));
      }
      return null;
    }
  }

  /**
   * Says why nothing is done about a resource whose state a node has not reported. A node that
   * joins is asked about every service, so nothing suggests that this one is there.
   */
  private static String unanswered(String node, boolean joining) {
    return joining
        ? "waits for " + node + ", which is still joining"
        : "could be active on " + node + ", which has not said so yet";
  }

  /** Describes a failure: {@code a failed monitor}. */
  public static String describe(@Nullable Failure failure) {
    return failure == null
        ? "a failure"
        : "a failed " + failure.operation().name().toLowerCase(Locale.ROOT);
  }

  /**
   * Returns the command that clears the failures of all instances. A job needs a refresh, because a
   * cleanup would drop its open due times.
   *
   * @param definition null if the resource is not declared any more, and may have been a job
   */
  public static Remedy.Command cleanup(String name, @Nullable ResourceDefinition definition) {
    boolean job = definition == null || definition.handling().job();
    return new Remedy.Command(
        (job ? "pk resource refresh " : "pk resource cleanup ") + InstanceName.resource(name));
  }

  /** Returns what ends a block. A node that halts answers no cleanup. */
  public static Remedy unblocking(String node, ResourceState state, Remedy cleanup) {
    return state.haltsItsNode()
        ? new Remedy.Text("wait until " + node + ", which halts its JVM, is fenced")
        : Remedy.after("correct the cause of its failure", cleanup);
  }

  /**
   * Returns whether a one-way order has no stop or demotion left to wait for. The engine, as
   * Pacemaker, would block its second action, because a stopped clone cannot be demoted.
   */
  public boolean hasMet(ActionOrder order, DecisionIndex decisionIndex) {
    return !order.symmetrical()
        && !ActionOrder.activates(order.first())
        && order.others().stream()
            .flatMap(name -> decisionIndex.members(name).stream())
            .flatMap(r -> of(r).active().stream())
            .noneMatch(place -> order.first() == Operation.STOP || place.isPromoted());
  }

  /** Returns the number of failures that the engine is to see. */
  public static int failcount(ResourceState state) {
    Failure.Retry retry = state.retry();
    if (retry == null) {
      return state.failcount();
    }
    boolean underWay = state.phase() == Phase.STARTING || state.phase() == Phase.UNKNOWN;
    return retry.due() && underWay ? 0 : Score.INFINITY;
  }
}
