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
import io.pacekeeper.core.document.SwitchMark;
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
 * The fencing requests that a node carries out, one for each victim. It is told repeatedly whom to
 * fence and what the store contains, and answers with what to write and which devices to call. How
 * often it is told makes no difference.
 *
 * <p>A device is called only when the request has been read back with this DC's term in it. The
 * write of the request checks {@code dc/term}. So if two nodes think they are the DC, only the real
 * one calls devices, and its successor finds the request. The successor starts again at the first
 * level, because it cannot know what its predecessor's calls have done. A candidate that fences the
 * DC has no term, and writes its name instead.
 *
 * <p>A call also needs its {@link SwitchMark} in the store, and is never interrupted. The request
 * names the term only while a call is due or under way, which is what nodes of older releases wait
 * for.
 *
 * <p>Not thread-safe; the controller owns it.
 */
public final class FencingRequests {
  /** Stands for the term of a candidate. */
  public static final long NO_TERM = 0;

  /**
   * A node that is to be fenced.
   *
   * @param node its name
   * @param incarnation which incarnation is to be confirmed dead
   * @param scope what has to be known to be dead
   * @param reason why, for people
   * @param delay how much longer is waited before the first device is asked; see {@link
   *     PriorityFencingDelay}
   * @param known {@code fencing/<node>} as it was read last, or null if it is absent or unreadable
   * @param waits whether no call may begin yet
   * @param freed whether the end of its lease has freed all that it ran, so that the fencing may be
   *     given up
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
    private FencingDocument document() {
      return known == null ? FencingDocument.EMPTY : known;
    }
  }

  /**
   * What to do now.
   *
   * @param writes how {@code fencing/<node>} is to read, by node, where it does not read so yet. To
   *     be compared and set, in a transaction that checks the term; if that fails, to be forgotten.
   * @param calls devices to call, at once
   * @param events what there is to tell, whatever becomes of the writes
   * @param confirmed the victims that are known to be dead, by node: for each its confirmation,
   *     which is in the store or among the writes
   * @param wakeAtNanos when to ask again though nothing is heard; MAX_VALUE: never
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
  private final OwnMarks marks;
  private long term;
  private FencingSetup setup;
  private long lastId;

  /** By node, so that everything is done in the order of their names, as in Pacemaker. */
  private final SortedMap<String, VictimFencing> fencings = new TreeMap<>();

  private final SortedMap<String, FencingDocument> writes = new TreeMap<>();
  private final List<FencingCall> calls = new ArrayList<>();
  private final List<ClusterEvent> events = new ArrayList<>();
  private final SortedMap<String, Confirmation> confirmed = new TreeMap<>();

  /** Those that name this node or its term in the store, so that devices may be called for them. */
  private final List<VictimFencing> recorded = new ArrayList<>();

  /** The marks that calls wait for, by node. */
  private final Map<String, SwitchMark> needed = new HashMap<>();

  /** The fencings whose giving up has been told. */
  private final Set<VictimFencing> givenUp = new HashSet<>();

  /** Creates the requests of a node, which has nobody fenced yet. */
  public FencingRequests(String self, OwnMarks marks, FencingSetup setup) {
    this.marks = marks;
    this.self = self;
    this.setup = setup;
  }

  /** Takes a new configuration, and tries again at once what failed under the old one. */
  public void use(FencingSetup newest, long nowNanos) {
    setup = newest;
    fencings.values().forEach(fencing -> fencing.use(newest, nowNanos));
  }

  /**
   * Decides what to do next.
   *
   * @param victims everybody who is to be fenced now; who is left out is not fenced any more
   * @param ownTerm the term in which this node is DC, or {@link #NO_TERM}
   */
  public Step step(Collection<Victim> victims, long ownTerm, long nowNanos, Instant wall) {
    term = ownTerm;
    SortedMap<String, Victim> wanted = new TreeMap<>();
    for (Victim victim : victims) {
      if (isDue(victim)) {
        wanted.put(victim.node(), victim);
      }
    }
    fencings.forEach(
        (node, fencing) -> {
          if (wanted.containsKey(node)) {
            fencing.resume();
          } else {
            fencing.release();
          }
          fencing.expire(nowNanos, wall);
        });
    wanted.values().forEach(victim -> take(victim, nowNanos, wall));
    switchOn(nowNanos);
    wanted.values().forEach(victim -> begin(victim, nowNanos, wall));
    wanted.values().forEach(victim -> write(victim, nowNanos));
    return conclude(nowNanos);
  }

  /** Does what needs neither the store nor a lease: times calls out, and ends reboots. */
  public Step carryOn(long nowNanos, Instant wall) {
    fencings.values().forEach(fencing -> fencing.expire(nowNanos, wall));
    return conclude(nowNanos);
  }

  private Step conclude(long nowNanos) {
    switchOn(nowNanos);
    long wake = Long.MAX_VALUE;
    for (VictimFencing fencing : fencings.values()) {
      events.addAll(fencing.takeEvents());
      boolean acts = recorded.contains(fencing) || fencing.call() != null;
      wake = earlier(wake, acts ? fencing.wakeAtNanos(nowNanos) : Long.MAX_VALUE);
    }
    Step step = new Step(new TreeMap<>(writes), calls, events, new TreeMap<>(confirmed), wake);
    recorded.clear();
    needed.clear();
    writes.clear();
    calls.clear();
    events.clear();
    confirmed.clear();
    return step;
  }

  /** Takes in the answer to a call; {@link #step} says what follows from it. */
  public void answered(FencingCall call, FencingResult result, long nowNanos, Instant wall) {
    VictimFencing fencing = fencings.get(call.node());
    if (fencing != null) {
      fencing.answered(call, result, nowNanos, wall);
    }
  }

  /** This node may not fence any more. Calls that have begun run on. */
  public void releaseAll() {
    fencings.values().forEach(VictimFencing::release);
  }

  public boolean isEmpty() {
    return fencings.isEmpty();
  }

  /** Returns whether this node has begun a fencing that has neither a call nor a success. */
  public boolean isBetweenCalls(String node, FencingDocument known) {
    VictimFencing fencing = fencings.get(node);
    return fencing != null
        && fencing.call() == null
        && fencing.confirmation() == null
        && !marks.isForeign(known.switching());
  }

  /** Returns the nodes whose hosts this node is switching. */
  public Set<String> switching() {
    return new TreeSet<>(Maps.filterValues(fencings, VictimFencing::isSwitching).keySet());
  }

  /** Returns the nodes that are no victims any more, and whose last call has ended. */
  public Set<String> finished() {
    return new TreeSet<>(Maps.filterValues(fencings, VictimFencing::isFinished).keySet());
  }

  /**
   * Returns the document of a finished node with the results of the calls, and without their mark.
   * Returns null if the document has no mark of this JVM.
   */
  public @Nullable FencingDocument settled(String node, FencingDocument known) {
    marks.drop(node);
    return known.switching() == null || marks.isForeign(known.switching())
        ? null
        : withResults(known.withSwitching(null), Objects.requireNonNull(fencings.get(node)));
  }

  /** Forgets a node, unless it has become a victim again. */
  public void forget(String node) {
    VictimFencing fencing = fencings.get(node);
    if (fencing != null && fencing.isFinished()) {
      fencings.remove(node);
      givenUp.remove(fencing);
      marks.drop(node);
    }
  }

  /** Returns whether this node is to call devices for a victim now. */
  private boolean isDue(Victim victim) {
    FencingDocument known = victim.document();
    Confirmation told = known.death(victim.incarnation(), scope(victim));
    if (told != null) {
      confirmed.put(victim.node(), told);
      return false;
    }
    VictimFencing fencing = fencings.get(victim.node());
    if (fencing != null && !fencing.serves(victim.incarnation(), known.request())) {
      fencing.release();
      forget(victim.node());
      if (fencing.isSwitching()) {
        return false;
      }
    }
    boolean waits = victim.waits() || marks.isForeign(known.switching());
    Request open = known.request();
    if (waits && open != null && known.switching() == null) {
      // A request that names a caller would keep the node out.
      Request idle = open.of(open.scope(), NO_TERM).withCandidate(null);
      if (!idle.equals(open)) {
        writes.put(victim.node(), known.requesting(idle));
      }
    }
    return !waits;
  }

  /** Opens the request of a victim, or joins the one in the store. */
  private void take(Victim victim, long nowNanos, Instant wall) {
    FencingDocument known = victim.document();
    VictimFencing fencing = fencings.get(victim.node());
    Request request =
        fencing != null && fencing.isWaiting(nowNanos)
            ? pausing(request(victim, wall), fencing)
            : request(victim, wall);
    if (request.equals(known.request())) {
      fencing = fencings.computeIfAbsent(victim.node(), node -> open(victim, request, nowNanos));
      recorded.add(fencing);
    } else {
      writes.put(victim.node(), known.requesting(request));
    }
  }

  /** Returns what has to be confirmed dead, including what others have requested. */
  private static Scope scope(Victim victim) {
    Request there = victim.document().request();
    Scope wanted = victim.scope();
    return there != null && there.scope().compareTo(wanted) > 0 ? there.scope() : wanted;
  }

  /** Returns the request as this node carries it out. */
  private Request request(Victim victim, Instant wall) {
    Request there = victim.document().request();
    if (there == null || !there.incarnation().equals(victim.incarnation())) {
      FencingAction action = setup.options().action();
      there =
          new Request(
              victim.incarnation(), victim.scope(), action, victim.reason(), self, wall, term);
    }
    return there.of(scope(victim), term).withCandidate(term == NO_TERM ? self : null);
  }

  /**
   * Returns a request that shows that no call is due. A candidate shows that by having no mark. If
   * it needs its mark to end a reboot, it drops its name, and the mark keeps other candidates away.
   */
  private static Request pausing(Request open, VictimFencing fencing) {
    return open.of(open.scope(), NO_TERM)
        .withCandidate(fencing.isSwitching() ? null : open.candidate());
  }

  private VictimFencing open(Victim victim, Request request, long nowNanos) {
    events.add(
        new ClusterEvent.FencingRequested(
            victim.node(),
            victim.incarnation(),
            request.action().name().toLowerCase(Locale.ROOT),
            request.reason()));
    double spread = spread(victim.incarnation());
    return new VictimFencing(victim, request.action(), self, spread, setup, nowNanos);
  }

  /** Begins the call that is due for a victim, or asks for the mark that the call needs. */
  private void begin(Victim victim, long nowNanos, Instant wall) {
    VictimFencing fencing = fencings.get(victim.node());
    if (fencing == null || !mayGoOn(fencing) || givesUp(victim, fencing)) {
      return;
    }
    FencingDeviceDefinition device = fencing.next(nowNanos, wall);
    if (device != null && isFree(device)) {
      SwitchMark mark =
          marks.covering(victim.node(), victim.incarnation(), fencing.longestRest(), nowNanos);
      if (mark.equals(victim.document().switching())) {
        calls.add(fencing.begin(++lastId, nowNanos));
      } else {
        needed.put(victim.node(), mark);
      }
    }
  }

  private void switchOn(long nowNanos) {
    for (VictimFencing fencing : fencings.values()) {
      FencingDeviceDefinition device = fencing.nextToSwitchOn();
      if (device != null && isFree(device)) {
        calls.add(fencing.switchOn(++lastId, device, nowNanos));
      }
    }
  }

  private static boolean givesUp(Victim victim, VictimFencing fencing) {
    return victim.freed() && fencing.isExhausted();
  }

  private boolean mayGoOn(VictimFencing fencing) {
    boolean turn =
        setup.options().concurrent()
            || fencing.isInRound()
            || fencings.values().stream().noneMatch(VictimFencing::isInRound);
    return turn && recorded.contains(fencing);
  }

  private boolean isFree(FencingDeviceDefinition device) {
    long busy =
        fencings.values().stream()
            .map(VictimFencing::call)
            .filter(call -> call != null && call.device().equals(device.id()))
            .count();
    return device.actionLimit() == 0 || busy < device.actionLimit();
  }

  /** Adds the mark, attempts and confirmations to what is written for a victim. */
  private void write(Victim victim, long nowNanos) {
    VictimFencing fencing = fencings.get(victim.node());
    if (fencing == null) {
      return;
    }
    FencingDocument known = victim.document();
    FencingDocument next = writes.getOrDefault(victim.node(), known);
    Request open = next.request();
    if (open != null && fencing.isWaiting(nowNanos)) {
      next = next.requesting(pausing(open, fencing));
    }
    SwitchMark mark = needed.get(victim.node());
    if (mark != null) {
      next = next.withSwitching(mark);
    } else if (!fencing.isSwitching()) {
      marks.drop(victim.node());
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

  /** Returns a number from 0 to less than 1 that depends only on the id of the incarnation. */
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
