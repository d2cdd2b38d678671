package io.pacekeeper.core.fencing;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Attempt;
import io.pacekeeper.core.document.FencingDocument.Confirmation;
import io.pacekeeper.core.document.FencingDocument.Request;
import io.pacekeeper.core.document.FencingDocument.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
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
 * <p>The request names the term only while a call is due or under way. A node does not join
 * meanwhile, because that call could switch it off afterwards.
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
   */
  public record Victim(
      String node,
      String incarnation,
      Scope scope,
      String reason,
      Duration delay,
      @Nullable FencingDocument known) {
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
   * @param interrupts calls whose answers nobody waits for any more
   * @param events what there is to tell, whatever becomes of the writes
   * @param confirmed the victims that are known to be dead, by node: for each its confirmation,
   *     which is in the store or among the writes
   * @param wakeAtNanos when to ask again though nothing is heard; MAX_VALUE: never
   */
  public record Step(
      SortedMap<String, FencingDocument> writes,
      List<FencingCall> calls,
      List<FencingCall> interrupts,
      List<ClusterEvent> events,
      SortedMap<String, Confirmation> confirmed,
      long wakeAtNanos) {
    public Step {
      writes = Collections.unmodifiableSortedMap(writes);
      calls = List.copyOf(calls);
      interrupts = List.copyOf(interrupts);
      events = List.copyOf(events);
      confirmed = Collections.unmodifiableSortedMap(confirmed);
    }
  }

  private final String self;
  private long term;
  private FencingSetup setup;
  private long lastId;

  /** By node, so that everything is done in the order of their names, as in Pacemaker. */
  private final SortedMap<String, VictimFencing> fencings = new TreeMap<>();

  private final SortedMap<String, FencingDocument> writes = new TreeMap<>();
  private final List<FencingCall> calls = new ArrayList<>();
  private final List<FencingCall> interrupts = new ArrayList<>();
  private final List<ClusterEvent> events = new ArrayList<>();
  private final SortedMap<String, Confirmation> confirmed = new TreeMap<>();

  /** Those that name this node or its term in the store, so that devices may be called for them. */
  private final List<VictimFencing> recorded = new ArrayList<>();

  /** Creates the requests of a node, which has nobody fenced yet. */
  public FencingRequests(String self, FencingSetup setup) {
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
    recorded.clear();
    SortedMap<String, Victim> wanted = new TreeMap<>();
    victims.forEach(victim -> wanted.put(victim.node(), victim));
    dropOthers(wanted);
    fencings.values().forEach(fencing -> fencing.expire(nowNanos, wall));
    wanted.values().forEach(victim -> take(victim, nowNanos, wall));
    begin(nowNanos, wall);
    wanted.values().forEach(victim -> write(victim, nowNanos));
    fencings.values().forEach(fencing -> events.addAll(fencing.takeEvents()));
    long wake = Long.MAX_VALUE;
    for (VictimFencing fencing : fencings.values()) {
      boolean acts = recorded.contains(fencing) || fencing.confirmation() != null;
      wake = earlier(wake, acts ? fencing.wakeAtNanos(nowNanos) : Long.MAX_VALUE);
    }
    Step step =
        new Step(new TreeMap<>(writes), calls, interrupts, events, new TreeMap<>(confirmed), wake);
    writes.clear();
    calls.clear();
    interrupts.clear();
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

  /**
   * Gives up all requests, because this node may not fence any more. Returns the calls to
   * interrupt.
   */
  public List<FencingCall> abandon() {
    List<FencingCall> open = new ArrayList<>();
    fencings.values().forEach(fencing -> addIfOpen(open, fencing));
    fencings.clear();
    return open;
  }

  /**
   * Drops requests that are not wanted any more. A host that was switched off for a reboot may
   * still be switched on.
   */
  private void dropOthers(Map<String, Victim> wanted) {
    fencings
        .entrySet()
        .removeIf(
            entry -> {
              VictimFencing fencing = entry.getValue();
              Victim victim = wanted.get(entry.getKey());
              boolean same = victim != null && victim.incarnation().equals(fencing.incarnation());
              boolean comesBack =
                  victim == null && fencing.confirmation() != null && !fencing.isDone();
              if (same || comesBack) {
                return false;
              }
              addIfOpen(interrupts, fencing);
              return true;
            });
  }

  private static void addIfOpen(List<FencingCall> open, VictimFencing fencing) {
    FencingCall call = fencing.call();
    if (call != null) {
      open.add(call);
    }
  }

  /** Opens the request of a victim, or joins the one in the store. */
  private void take(Victim victim, long nowNanos, Instant wall) {
    FencingDocument known = victim.document();
    Confirmation told = known.confirmation(victim.incarnation(), scope(victim));
    VictimFencing fencing = fencings.get(victim.node());
    if (told != null) {
      confirmed.put(victim.node(), told);
      if (fencing != null && fencing.confirmation() == null) {
        addIfOpen(interrupts, fencing);
        fencings.remove(victim.node());
      }
      return;
    }
    Request request = request(victim, fencing != null && fencing.isWaiting(nowNanos), wall);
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
  private Request request(Victim victim, boolean waiting, Instant wall) {
    Request there = victim.document().request();
    if (there == null || !there.incarnation().equals(victim.incarnation())) {
      FencingAction action = setup.options().action();
      there =
          new Request(
              victim.incarnation(), victim.scope(), action, victim.reason(), self, wall, term);
    }
    return there
        .of(scope(victim), waiting ? NO_TERM : term)
        .withCandidate(term == NO_TERM ? self : null);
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

  /**
   * Collects the calls that may begin now, one after the other, because one call may block another.
   */
  private void begin(long nowNanos, Instant wall) {
    boolean began = true;
    while (began) {
      began = false;
      for (VictimFencing fencing : fencings.values()) {
        if (mayGoOn(fencing)) {
          FencingDeviceDefinition device = fencing.next(nowNanos, wall);
          if (device != null && isFree(device)) {
            calls.add(fencing.begin(++lastId, nowNanos));
            began = true;
          }
        }
      }
    }
  }

  private boolean mayGoOn(VictimFencing fencing) {
    if (fencing.confirmation() != null) {
      return true;
    }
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

  /** Adds attempts and confirmations to what is written for a victim. */
  private void write(Victim victim, long nowNanos) {
    VictimFencing fencing = fencings.get(victim.node());
    if (fencing == null || confirmed.containsKey(victim.node())) {
      return;
    }
    FencingDocument known = victim.document();
    FencingDocument next = writes.getOrDefault(victim.node(), known);
    Request open = next.request();
    if (open != null && fencing.isWaiting(nowNanos)) {
      next = next.requesting(open.of(open.scope(), NO_TERM));
    }
    List<Attempt> unwritten = fencing.unwritten(known);
    if (!unwritten.isEmpty()) {
      next = next.with(unwritten);
    }
    Confirmation confirmation = fencing.confirmation();
    if (confirmation != null) {
      next = next.with(confirmation);
      confirmed.put(victim.node(), confirmation);
    }
    if (!next.equals(known)) {
      writes.put(victim.node(), next);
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
