package io.pacekeeper.core.fencing;

import com.google.common.collect.Maps;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Confirmation;
import io.pacekeeper.core.document.FencingDocument.Request;
import io.pacekeeper.core.document.FencingDocument.Scope;
import io.pacekeeper.core.document.PendingDeviceCall;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Fences nodes through devices such as power switches. A node that is to be fenced is a victim. The
 * controller calls {@link #step} repeatedly, and gets back what to write to the store and which
 * devices to call. Extra steps do no harm. Not thread-safe. A fencing has four stages:
 *
 * <ol>
 *   <li>Store a request to fence the victim, and read the request back.
 *   <li>Store a {@link PendingDeviceCall}, and read the mark back. The mark tells other nodes that
 *       a device may be powering the victim's host off or on.
 *   <li>Call the device. A call is never interrupted.
 *   <li>If the device has succeeded, store that the victim is dead.
 * </ol>
 *
 * <p>Normally the DC calls the devices. The DC writes its term, the number of its election, into
 * the request. That write fails if another DC has been elected, so an outdated DC never gets past
 * the first stage. A new DC finds the stored request. It starts again with the first device,
 * because the effect of the earlier calls is unknown.
 *
 * <p>A lost DC is fenced by a candidate, a node that is next in line to become DC. A candidate has
 * no term, and writes its own name instead. Neither delegates a call to another node, which might
 * be failing too.
 *
 * <p>The request contains the term only while a call is due or under way. A victim that runs an
 * older version ignores marks, and instead waits to rejoin until the term is removed.
 */
public final class FencingRequests {
  /**
   * The value of a fencing request's {@code term} while no DC is calling devices for the request. A
   * DC stores the number of its election there. A node that fences a lost DC has not been elected,
   * and so stores this value.
   */
  public static final long NO_TERM = 0;

  /**
   * A node that is to be fenced.
   *
   * @param node the node's name
   * @param incarnation the id that the node got when it joined the cluster; each join gets a new id
   * @param scope whether the process or the whole host has to be confirmed dead
   * @param reason why the node is fenced, for people
   * @param delay the extra wait before the first device is called; see {@link PriorityFencingDelay}
   * @param known the last read of {@code fencing/<node>}, or null if the document is absent or
   *     unreadable
   * @param waits whether calls must wait, because the node may be returning
   * @param freed whether the end of the node's lease already lets all its resources start
   *     elsewhere, so that the fencing may be abandoned if the devices keep failing
   */
  public record Victim(
      String node,
      String incarnation,
      Scope scope,
      String reason,
      Duration delay,
      @Nullable FencingDocument known,
      boolean waits,
      boolean freed) {
    FencingDocument document() {
      return known == null ? FencingDocument.EMPTY : known;
    }
  }

  /**
   * What the controller has to do after one step of the fencing.
   *
   * @param writes the new content of {@code fencing/<node>}, by node, for the documents that must
   *     change. The controller writes them by compare-and-set, in a transaction that fails if
   *     another DC has been elected, and discards them if the transaction fails.
   * @param calls the calls of devices to make now
   * @param events the events to publish, whether or not the writes succeed
   * @param confirmed the proof of death of each node to be fenced that is known to be dead, by
   *     node. Each proof is in the store or among the writes
   * @param wakeAtNanos when the next step is due even without new input; MAX_VALUE for never
   */
  public record Step(
      SortedMap<String, FencingDocument> writes,
      List<FencingCall> calls,
      List<ClusterEvent> events,
      SortedMap<String, Confirmation> confirmed,
      long wakeAtNanos) {
    public Step {
      writes = Collections.unmodifiableSortedMap(writes);
      calls = List.copyOf(calls);
      events = List.copyOf(events);
      confirmed = Collections.unmodifiableSortedMap(confirmed);
    }
  }

  private final String self;
  private final OwnDeviceCalls ownCalls;
  private final Map<String, DeviceActions> actions;
  private long term;
  private FencingSetup setup;
  private long lastId;

  /**
   * The fencings in progress, by the node to be fenced. Sorted, so that nodes are fenced in the
   * order of their names, as in Pacemaker.
   */
  private final SortedMap<String, VictimFencing> fencings = new TreeMap<>();

  private final SortedMap<String, FencingDocument> writes = new TreeMap<>();
  private final List<FencingCall> calls = new ArrayList<>();
  private final List<ClusterEvent> events = new ArrayList<>();
  private final SortedMap<String, Confirmation> confirmed = new TreeMap<>();

  /**
   * The fencings for which this node may call a device in the current {@link #step}. A fencing is
   * added once this node has read its own request back from the store, which proves that no other
   * node had taken the request over.
   */
  private final List<VictimFencing> withStoredRequest = new ArrayList<>();

  /**
   * The notes to store in this step, by the node to be fenced. Each tells other nodes that a device
   * may be powering the host off or on, and must be stored before that call begins.
   */
  private final Map<String, PendingDeviceCall> callsToStore = new HashMap<>();

  /**
   * The fencings that this node has abandoned because the devices kept failing. Kept so that the
   * warning about each is published only once.
   */
  private final Set<VictimFencing> givenUp = new HashSet<>();

  public FencingRequests(
      String self,
      OwnDeviceCalls ownCalls,
      FencingSetup setup,
      Map<String, DeviceActions> actions) {
    this.actions = actions;
    this.ownCalls = ownCalls;
    this.self = self;
    this.setup = setup;
  }

  /**
   * Applies a new configuration of devices. If the configuration has changed, a fencing that pauses
   * because all its devices have failed is retried at once.
   */
  public void use(FencingSetup newest, long nowNanos) {
    setup = newest;
    for (VictimFencing fencing : fencings.values()) {
      fencing.use(newest, nowNanos);
    }
  }

  /**
   * Advances the fencing of the given nodes, and returns what to write to the store and which
   * devices to call.
   *
   * @param victims all nodes that are to be fenced now; the fencing of any other node ends
   * @param ownTerm the number of the election that made this node the DC, or {@link #NO_TERM} if
   *     this node is not the DC
   */
  public Step step(Collection<Victim> victims, long ownTerm, long nowNanos, Instant wall) {
    term = ownTerm;
    SortedMap<String, Victim> wanted = new TreeMap<>();
    for (Victim victim : victims) {
      if (isDue(victim)) {
        wanted.put(victim.node(), victim);
      }
    }
    fencings.forEach((node, fencing) -> {
      if (wanted.containsKey(node)) {
        fencing.resume();
      } else {
        fencing.release();
      }
      fencing.expire(nowNanos, wall);
    });
    for (Victim victim : wanted.values()) {
      openOrJoin(victim, nowNanos, wall);
    }
    switchOn(nowNanos);
    for (Victim victim : wanted.values()) {
      begin(victim, nowNanos, wall);
    }
    for (Victim victim : wanted.values()) {
      write(victim, nowNanos);
    }
    return finishStep(nowNanos);
  }

  /**
   * Does the work that needs neither the store nor a lease: times out unanswered device calls, and
   * powers on the hosts that a reboot has powered off.
   */
  public Step carryOn(long nowNanos, Instant wall) {
    for (VictimFencing fencing : fencings.values()) {
      fencing.expire(nowNanos, wall);
    }
    return finishStep(nowNanos);
  }

  private Step finishStep(long nowNanos) {
    switchOn(nowNanos);
    long wake = Long.MAX_VALUE;
    for (VictimFencing fencing : fencings.values()) {
      events.addAll(fencing.takeEvents());
      boolean acts =
          withStoredRequest.contains(fencing) || fencing.call() != null || fencing.mustSwitchOn();
      wake = earlier(wake, acts ? fencing.wakeAtNanos(nowNanos) : Long.MAX_VALUE);
    }
    Step step = new Step(new TreeMap<>(writes), calls, events, new TreeMap<>(confirmed), wake);
    withStoredRequest.clear();
    callsToStore.clear();
    writes.clear();
    calls.clear();
    events.clear();
    confirmed.clear();
    return step;
  }

  /**
   * Records a device's answer to a call. The next {@link #step} returns the resulting writes and
   * calls.
   */
  public void answered(
      FencingCall call, FencingResult result, boolean splitsReboot, long nowNanos, Instant wall) {
    VictimFencing fencing = fencings.get(call.node());
    if (fencing != null) {
      fencing.answered(call, result, splitsReboot, nowNanos, wall);
    }
  }

  /**
   * Stops fencing any node, because this node has lost the right to fence. Device calls that have
   * begun run on.
   */
  public void releaseAll() {
    fencings.values().forEach(VictimFencing::release);
  }

  public boolean isEmpty() {
    return fencings.isEmpty();
  }

  /**
   * Returns whether this node's fencing of the given node can still be cancelled. That requires
   * that no device call is under way, and that the death is not confirmed yet. Also, the stored
   * state {@code known} must not announce a device call of another JVM.
   */
  public boolean isBetweenCalls(String node, FencingDocument known) {
    VictimFencing fencing = fencings.get(node);
    return fencing != null
        && fencing.call() == null
        && fencing.confirmation() == null
        && !ownCalls.isForeign(known.switching());
  }

  /**
   * Returns the nodes for which this node has a device call under way, or has yet to power the host
   * on again after a reboot's "off".
   */
  public Set<String> switching() {
    return new TreeSet<>(Maps.filterValues(fencings, VictimFencing::isSwitching).keySet());
  }

  /** Returns the nodes that this node has stopped fencing, and whose last device call has ended. */
  public Set<String> finished() {
    return new TreeSet<>(Maps.filterValues(fencings, VictimFencing::isFinished).keySet());
  }

  /**
   * Returns the fencing state to store after this JVM has finished fencing a node. The results of
   * the device calls are added, and this JVM's {@link PendingDeviceCall}, which announces a call,
   * is removed. Returns null if the stored state has no mark of this JVM; then nothing is to be
   * written.
   *
   * @param known the node's fencing state as last read from the store
   */
  public @Nullable FencingDocument settled(String node, FencingDocument known) {
    ownCalls.drop(node);
    return known.switching() == null || ownCalls.isForeign(known.switching())
        ? null
        : withResults(known.withSwitching(null), Objects.requireNonNull(fencings.get(node)));
  }

  /**
   * Discards the in-memory state of a node's fencing, if that fencing has been called off and its
   * last device call has ended. Otherwise does nothing.
   */
  public void forget(String node) {
    VictimFencing fencing = fencings.get(node);
    if (fencing != null && fencing.isFinished()) {
      fencings.remove(node);
      givenUp.remove(fencing);
      ownCalls.drop(node);
    }
  }

  /**
   * Returns whether this node should work on fencing the victim now. Returns false in these cases:
   *
   * <ul>
   *   <li>The victim is already confirmed dead.
   *   <li>The victim may be about to rejoin.
   *   <li>A device may still be powering the victim's host off or on, for another JVM or for an
   *       earlier request.
   * </ul>
   */
  private boolean isDue(Victim victim) {
    FencingDocument known = victim.document();
    Confirmation death = known.death(victim.incarnation(), scope(victim));
    if (death != null) {
      confirmed.put(victim.node(), death);
      return false;
    }
    VictimFencing fencing = fencings.get(victim.node());
    if (fencing != null && !fencing.matches(victim.incarnation(), known.request())) {
      fencing.release();
      forget(victim.node());
      if (fencing.isSwitching()) {
        return false;
      }
    }
    boolean waits = victim.waits() || ownCalls.isForeign(known.switching());
    Request open = known.request();
    if (waits && open != null && known.switching() == null) {
      // The fencing is on hold, because the node to be fenced may be coming back. Clear the
      // request's term and candidate, which say who is calling a fencing device. While they are
      // set, they can keep that node from rejoining.
      Request idle = open.of(open.scope(), NO_TERM).withCandidate(null);
      if (!idle.equals(open)) {
        writes.put(victim.node(), known.requesting(idle));
      }
    }
    return !waits;
  }

  /**
   * Makes sure that the store has a request to fence the victim, with this node in charge. If so,
   * starts or continues the fencing. Otherwise adds the request to this step's writes, and the
   * fencing waits until a later step reads the request back.
   */
  private void openOrJoin(Victim victim, long nowNanos, Instant wall) {
    FencingDocument known = victim.document();
    VictimFencing fencing = fencings.get(victim.node());
    Request request =
        fencing != null && fencing.isWaiting(nowNanos)
            ? pausedRequest(request(victim, wall), fencing)
            : request(victim, wall);
    if (request.equals(known.request())) {
      fencing =
          fencings.computeIfAbsent(victim.node(), node -> newFencing(victim, request, nowNanos));
      withStoredRequest.add(fencing);
    } else {
      writes.put(victim.node(), known.requesting(request));
    }
  }

  /**
   * Returns what must be confirmed dead: the whole host if the stored request or the current
   * decision asks for that, and otherwise only the JVM.
   */
  private static Scope scope(Victim victim) {
    Request stored = victim.document().request();
    Scope wanted = victim.scope();
    return stored != null && stored.scope().compareTo(wanted) > 0 ? stored.scope() : wanted;
  }

  /**
   * Returns the stored request to fence a node, or a new request, changed to say that this node
   * calls the fencing devices. If this node is the DC, it sets {@code term} to the number of its
   * election. Otherwise it sets {@code candidate} to its name.
   */
  private Request request(Victim victim, Instant wall) {
    Request stored = victim.document().request();
    if (stored == null || !stored.incarnation().equals(victim.incarnation())) {
      FencingAction action = setup.options().action();
      stored =
          new Request(
              victim.incarnation(), victim.scope(), action, victim.reason(), self, wall, term);
    }
    return stored.of(scope(victim), term).withCandidate(term == NO_TERM ? self : null);
  }

  /**
   * Returns the fencing request to store while this node pauses between device calls. Other nodes
   * must be able to see that no power cut is under way. They see that if the store has no {@link
   * PendingDeviceCall} (the announcement of a call), or if the request names no caller in {@code
   * term} or {@code candidate}.
   *
   * <p>This method always clears {@code term}. It clears {@code candidate} only if the host has yet
   * to be powered on again, because only then does the {@code PendingDeviceCall} stay during the
   * pause.
   */
  private static Request pausedRequest(Request open, VictimFencing fencing) {
    return open.of(open.scope(), NO_TERM)
        .withCandidate(fencing.isSwitching() ? null : open.candidate());
  }

  private VictimFencing newFencing(Victim victim, Request request, long nowNanos) {
    events.add(
        new ClusterEvent.FencingRequested(
            victim.node(),
            victim.incarnation(),
            request.action().name().toLowerCase(Locale.ROOT),
            request.reason()));
    double spread = spread(victim.incarnation());
    return new VictimFencing(victim, request.action(), self, spread, setup, actions, nowNanos);
  }

  /**
   * Begins the next call of a fencing device for a node, if a call is due. The call must first be
   * announced to the other nodes by a {@link PendingDeviceCall} in the store. If that mark is not
   * stored yet, this method queues its write instead, and a later step makes the call.
   */
  private void begin(Victim victim, long nowNanos, Instant wall) {
    VictimFencing fencing = fencings.get(victim.node());
    if (fencing == null || !mayCallNext(fencing) || givesUp(victim, fencing)) {
      return;
    }
    FencingDeviceDefinition device = fencing.next(nowNanos, wall);
    if (device != null && isBelowActionLimit(device, fencing)) {
      PendingDeviceCall pending =
          ownCalls.covering(
              victim.node(), victim.incarnation(), fencing.maxRemainingTime(), nowNanos);
      if (pending.equals(victim.document().switching())) {
        calls.add(fencing.begin(++lastId, nowNanos));
      } else {
        callsToStore.put(victim.node(), pending);
      }
    }
  }

  private void switchOn(long nowNanos) {
    for (VictimFencing fencing : fencings.values()) {
      FencingDeviceDefinition device = fencing.nextToSwitchOn(nowNanos);
      if (device != null && isBelowActionLimit(device, fencing)) {
        calls.add(fencing.switchOn(++lastId, device, nowNanos));
      }
    }
  }

  private static boolean givesUp(Victim victim, VictimFencing fencing) {
    return victim.freed() && fencing.isExhausted();
  }

  private boolean mayCallNext(VictimFencing fencing) {
    boolean turn =
        setup.options().concurrent()
            || fencing.isInRound()
            || fencings.values().stream().noneMatch(VictimFencing::isInRound);
    return turn && withStoredRequest.contains(fencing);
  }

  private boolean isBelowActionLimit(FencingDeviceDefinition device, VictimFencing caller) {
    long busy =
        fencings.values().stream()
            .filter(other -> !other.equals(caller) && other.occupies(device.id()))
            .count();
    return device.actionLimit() == 0 || busy < device.actionLimit();
  }

  /**
   * Adds the progress of a node's fencing to this step's writes: whether a device call is under
   * way, the failed attempts, and the confirmed death. Withdraws the request to fence the node if
   * the devices have failed too often, and the node's resources can start elsewhere without
   * fencing.
   */
  private void write(Victim victim, long nowNanos) {
    VictimFencing fencing = fencings.get(victim.node());
    if (fencing == null) {
      return;
    }
    FencingDocument known = victim.document();
    FencingDocument next = writes.getOrDefault(victim.node(), known);
    Request open = next.request();
    if (open != null && fencing.isWaiting(nowNanos)) {
      next = next.requesting(pausedRequest(open, fencing));
    }
    PendingDeviceCall pending = callsToStore.get(victim.node());
    if (pending != null) {
      next = next.withSwitching(pending);
    } else if (!fencing.isSwitching()) {
      ownCalls.drop(victim.node());
      next = next.withSwitching(null);
    }
    next = withResults(next, fencing);
    Confirmation confirmation = fencing.confirmation();
    if (confirmation != null) {
      confirmed.put(victim.node(), confirmation);
    } else if (givesUp(victim, fencing)) {
      next = next.withdrawn();
      warnOfGivingUp(victim.node(), fencing);
    }
    if (!next.equals(known)) {
      writes.put(victim.node(), next);
    }
  }

  private static FencingDocument withResults(FencingDocument known, VictimFencing fencing) {
    FencingDocument next = known.with(fencing.unwritten(known));
    Confirmation confirmation = fencing.confirmation();
    return confirmation == null || known.confirmations().contains(confirmation)
        ? next
        : next.with(confirmation);
  }

  private void warnOfGivingUp(String node, VictimFencing fencing) {
    if (givenUp.add(fencing)) {
      events.addAll(fencing.takeEvents());
      String text =
          "the fencing of %s is given up after stonith-max-attempts rounds, so its host may be on or off: check its power or, if it is still lost, repair the device and run pk fence node %1$s";
      events.add(new ClusterEvent.Warned(self, text.formatted(node), Warning.Kind.FENCING));
    }
  }

  /**
   * Returns a pseudo-random number from 0 to below 1, which picks a fencing device's delay between
   * its base and its maximum. This module must be deterministic, so the number is a hash of {@code
   * incarnation}, the id that the node to be fenced got when it joined.
   */
  static double spread(String incarnation) {
    long hash = 0xcbf29ce484222325L;
    for (int i = 0; i < incarnation.length(); i++) {
      hash = (hash ^ incarnation.charAt(i)) * 0x100000001b3L;
    }
    hash ^= hash >>> 32;
    return ((hash * 0x9e3779b97f4a7c15L) >>> 11) * 0x1.0p-53;
  }

  private static long earlier(long a, long b) {
    return a == Long.MAX_VALUE || (b != Long.MAX_VALUE && b - a < 0) ? b : a;
  }
}
