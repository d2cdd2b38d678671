package io.pacekeeper.core.lease;

import static io.pacekeeper.core.lease.PromiseTerms.ago;
import static io.pacekeeper.core.lease.PromiseTerms.inTicks;
import static io.pacekeeper.core.lease.PromiseTerms.limitWaitedFor;
import static io.pacekeeper.core.lease.PromiseTerms.stored;
import static io.pacekeeper.core.lease.PromiseTerms.ticks;

import com.google.common.collect.Maps;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.ReportDocument.Machine;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Witnesses;
import io.pacekeeper.core.lease.PromiseFlaw.Harm;
import io.pacekeeper.core.promise.GivenPromises;
import io.pacekeeper.core.promise.PeerMessage;
import io.pacekeeper.core.promise.PromisedLease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * One moment of a lease, its holder, the peers A and B, and any number of strangers, under the
 * rules of docs/design/peers.md. {@link PromisedLease}, {@link GivenPromises}, {@link HeldLease}
 * and {@link LeaseObservation} decide each step. They are built anew from the world's numbers, and
 * a flaw uses them wrongly.
 *
 * <p>Observers are as early as they can be: they learn of a write when it is committed, and all
 * have the fastest clock. No step has to be taken, which covers slower clocks, late reads, pauses,
 * refusals, lost messages and partitions. A write that compares an old version can only fail, so it
 * is dropped. Times are ages, so the worlds are finitely many however long the lease is held.
 *
 * <p>The model has only one round at a time, and one stray renewal beside the awaited one. It does
 * not combine a change of witnesses with the end of a witness, the state ending or a damaged lease.
 * It takes for granted that a witness whose lease is over has no right, and that only a node with a
 * right talks. Only the proof covers those cases, and nodes that are each other's witnesses. The
 * model has no cryptography, services or companion, so it shows only that P6 and P8 to P10 are
 * needed.
 */
final class PromiseWorld implements LeaseExplorer.World<PromiseWorld> {
  /**
   * The size of a model.
   *
   * @param length L in ticks; the margin is one tick for each L
   * @param limit in ticks, a multiple of L
   * @param lists the lists that the holder may write, as sets of bits; it begins with the first
   * @param mishaps whether peers may end, and the lease may be set to ending or be damaged
   */
  record Scope(int length, int limit, List<Integer> lists, boolean mishaps) {
    boolean mayEnd(int peer) {
      return mishaps && lists.stream().anyMatch(list -> (list & peer) != 0);
    }

    int shortWait() {
      return length + 1;
    }

    int longWait() {
      return limit + limit / length;
    }
  }

  // An empty list has a bit of its own, because 0 stands for no renewal.
  static final int A = 1;
  static final int B = 2;
  static final int EMPTY = 4;

  private enum State {
    HELD,
    ENDING,
    UNREADABLE,
    REVOKED
  }

  private enum Answer {
    NOT_AWAITED,
    ASKED,
    UNDER_WAY
  }

  private static final List<State> STATES = List.of(State.values());
  private static final List<Answer> ANSWERS = List.of(Answer.values());

  private static final class Peer {
    final String name;
    final int bit;
    Answer answer = Answer.NOT_AWAITED;

    /** Whether its own lease is over. */
    boolean gone;

    /** The age of its last promise or, if it is gone, of the end of its lease. */
    int quiet;

    /** How many promises it has noted since the holder's right ended. */
    int needless;

    Peer(String name, int bit) {
      this.name = name;
      this.bit = bit;
    }
  }

  /** The documents that all worlds of a model share, by list. */
  private static final class Terms {
    final List<Witnesses> lists = new ArrayList<>();
    final List<LeaseDocument> leases = new ArrayList<>();
    final Map<String, Stored> living = new HashMap<>();
    final Map<String, Stored> dead = new HashMap<>();

    Terms(Scope scope, PromiseFlaw flaw) {
      // The model's clocks differ by more than 10%, so its observers read a longer limit.
      Duration observed =
          limitWaitedFor(
              flaw == PromiseFlaw.LIMIT_WITH_THE_MARGIN_OF_THE_LEASE
                  ? scope.limit() + 1
                  : scope.longWait());
      for (int list = 0; list <= EMPTY; list++) {
        int bits = list;
        Map<String, String> listed =
            Maps.filterKeys(
                Map.of("A", "A", "B", "B"), name -> (bits & (name.equals("A") ? A : B)) != 0);
        lists.add(new Witnesses(ticks(scope.limit()), listed, Set.of(), Machine.UNKNOWN, ""));
        leases.add(
            held(HOLDER, scope)
                .with(new Witnesses(observed, listed, Set.of(), Machine.UNKNOWN, "")));
      }
      for (String name : List.of("A", "B")) {
        living.put(name, stored(held(name, scope)));
        dead.put(name, stored(held(name, scope).with(LeaseDocument.State.DEAD)));
      }
    }

    private static LeaseDocument held(String name, Scope scope) {
      return new LeaseDocument(LeaseDocument.State.HELD, name, ticks(scope.length()), ticks(1));
    }
  }

  private static final String HOLDER = "holder";
  private static final Stored GARBAGE =
      new Stored(DocumentKey.lease(HOLDER), 1, 1, 0, 1, null, "garbage");

  /** The number of the round that is under way. */
  private static final long ROUND = 2;

  private final Terms terms;
  private final Scope scope;
  private final PromiseFlaw flaw;
  private final List<Peer> peers = List.of(new Peer("A", A), new Peer("B", B));

  private State state = State.HELD;
  private int list;
  private int versionAge;

  /** How many ticks must pass before the observers' clock can gain another. */
  private int nextGain;

  /** Whether a revocation is under way that would succeed. */
  private boolean revoking;

  /** Whether peers refuse because of that revocation. Only a flaw sets it. */
  private boolean refusing;

  /** The ticks for which the holder may still be active. */
  private int validity;

  private int companionKillsIn;

  /** How long ago the holder sent the last renewal that it knows to be committed. */
  private int renewedAge;

  /** The list of that renewal. */
  private int settled;

  /** The list of the renewals that were sent since. */
  private int open;

  private boolean lost;
  private boolean extendedThoughLost;
  private int roundAge;

  /** The list in the renewal whose answer the holder awaits, or 0. */
  private int sent;

  private int sentAge;
  private boolean committed;

  /** The list in a renewal that had no clear answer and may still be written, or 0. */
  private int stray;

  private PromiseWorld(Scope scope, PromiseFlaw flaw, Terms terms) {
    this.terms = terms;
    this.scope = scope;
    this.flaw = flaw;
  }

  /** Returns the world just after a renewal, in which nothing was ever promised. */
  static PromiseWorld renewed(Scope scope, PromiseFlaw flaw) {
    PromiseWorld world = new PromiseWorld(scope, flaw, new Terms(scope, flaw));
    world.list = scope.lists().get(0);
    world.settle(world.list);
    world.extend(scope.length(), true);
    world.peers.forEach(peer -> peer.quiet = scope.shortWait());
    return world;
  }

  boolean hasValidLease() {
    return validity > 0;
  }

  Harm harm() {
    boolean silent = versionAge >= scope.shortWait();
    if (hasValidLease() && state == State.REVOKED) {
      return Harm.OVERLAP;
    }
    boolean mayStart = has(PromiseFlaw.STARTS_ON_PROMISES) || renewedAge < scope.length();
    if (hasValidLease() && mayStart && silent) {
      return Harm.FORBIDDEN_START;
    }
    boolean fenced =
        has(PromiseFlaw.DEVICE_IS_CALLED_FOR_SILENCE) ? silent : state == State.REVOKED;
    if (hasValidLease() && (fenced || companionKillsIn == 0)) {
      return Harm.KILLED;
    }
    if (peers.stream().anyMatch(peer -> peer.needless > 1)) {
      return Harm.DELAYED_FAILOVER;
    }
    return extendedThoughLost ? Harm.IGNORED_END : Harm.NONE;
  }

  @Override
  public boolean isBroken() {
    return harm() != Harm.NONE;
  }

  /** Offers a step, if it is possible, as a change to a copy of the world. */
  private interface Steps {
    void when(boolean possible, String name, Consumer<PromiseWorld> change);
  }

  @Override
  public void next(BiConsumer<String, PromiseWorld> to) {
    long code = code();
    Steps steps =
        (possible, name, change) -> {
          if (possible) {
            PromiseWorld copy = decode(code);
            change.accept(copy);
            to.accept(name, copy);
          }
        };
    steps.when(true, "tick", PromiseWorld::tick);
    steps.when(nextGain == 0, "the observers gain a tick", PromiseWorld::gain);
    renewals(steps);
    steps.when(mayAsk(), "the holder asks", PromiseWorld::ask);
    for (Peer peer : peers) {
      promises(steps, peer);
    }
    ends(steps);
  }

  private void tick() {
    validity = Math.max(0, validity - 1);
    companionKillsIn = Math.max(0, companionKillsIn - 1);
    nextGain = Math.max(0, nextGain - 1);
    renewedAge = Math.min(scope.limit(), renewedAge + 1);
    sentAge = sent == 0 ? 0 : Math.min(scope.limit(), sentAge + 1);
    roundAge = isAsking() ? Math.min(scope.length(), roundAge + 1) : 0;
    tickObservers();
  }

  private void gain() {
    nextGain = scope.length();
    tickObservers();
  }

  private void tickObservers() {
    versionAge = Math.min(scope.longWait(), versionAge + 1);
    peers.forEach(peer -> peer.quiet = Math.min(scope.shortWait(), peer.quiet + 1));
  }

  private void renewals(Steps steps) {
    for (int next : scope.lists()) {
      steps.when(
          sent == 0 && state == State.HELD, "the holder sends list " + next, w -> w.send(next));
    }
    boolean underWay = sent != 0 && !committed;
    steps.when(
        underWay,
        "the renewal arrives",
        w -> {
          w.committed = true;
          w.write(State.HELD, sent);
        });
    steps.when(committed, "the holder hears of the commit", PromiseWorld::hearOfCommit);
    steps.when(sent != 0, "the answer is lost", PromiseWorld::forgetRenewal);
    steps.when(
        underWay,
        "the renewal strays",
        w -> {
          w.stray = sent;
          w.forgetRenewal();
        });
    steps.when(stray != 0, "the stray renewal arrives", w -> w.write(State.HELD, stray));
    steps.when(
        sent == 0 && !lost,
        "the holder reads",
        w -> {
          w.lost = state != State.HELD;
          if (has(PromiseFlaw.READ_SETTLES_THE_LIST)) {
            w.settle(list);
          }
        });
  }

  private void settle(int next) {
    settled = next;
    open = next;
  }

  /** Returns what the holder knows of its lists and of the round under way. */
  private PromisedLease promised() {
    PromisedLease promised = new PromisedLease(ticks(scope.length()));
    int awaited = 0;
    for (Peer peer : peers) {
      awaited |= peer.answer == Answer.NOT_AWAITED ? 0 : peer.bit;
    }
    promised.renewing(terms.lists.get(awaited));
    promised.renewed(0);
    promised.ask(ROUND, has(PromiseFlaw.COUNTED_FROM_THE_ANSWER) ? 0 : ago(roundAge));
    boolean hopes = sent != 0 && has(PromiseFlaw.LIMIT_COUNTED_FROM_AN_UNCERTAIN_RENEWAL);
    promised.renewing(terms.lists.get(settled));
    promised.renewed(has(PromiseFlaw.NO_LIMIT) ? 0 : ago(hopes ? sentAge : renewedAge));
    promised.renewing(terms.lists.get(open));
    return promised;
  }

  private void send(int wanted) {
    sent = terms.lists.lastIndexOf(promised().renewing(terms.lists.get(wanted)));
    boolean ignored =
        has(PromiseFlaw.ONLY_THE_OLD_LIST)
            || (sent == EMPTY && has(PromiseFlaw.EMPTY_LIST_IS_IGNORED));
    if (has(PromiseFlaw.ONLY_THE_NEW_LIST)) {
      settle(sent);
    } else if (!ignored) {
      open = sent;
    }
  }

  private void write(State nextState, int nextList) {
    state = nextState;
    list = nextList;
    versionAge = 0;
    stray = 0;
    // The wait for this version outlasts the earlier promises. Forgetting them saves worlds.
    peers.forEach(peer -> peer.quiet = scope.shortWait());
    revoking &= has(PromiseFlaw.REVOCATION_IS_NOT_COMPARED);
    if (!committed) {
      forgetRenewal();
    }
  }

  private void hearOfCommit() {
    settle(sent);
    renewedAge = sentAge;
    HeldLease lease = HeldLease.lapsed(terms.leases.get(sent), 1, 0);
    extend(inTicks(lease.renewing(ago(sentAge)).renewed(2).untilNanos()), true);
    forgetRenewal();
  }

  private void forgetRenewal() {
    sent = 0;
    sentAge = 0;
    committed = false;
  }

  private void extend(int ticks, boolean tellsCompanion) {
    if (ticks > validity) {
      validity = ticks;
      companionKillsIn = tellsCompanion ? ticks : companionKillsIn;
      extendedThoughLost = lost;
      peers.forEach(peer -> peer.needless = 0);
    }
  }

  private boolean goesOn() {
    return !lost || has(PromiseFlaw.GOES_ON_AFTER_THE_STORE_SAID_NO);
  }

  private boolean mayAsk() {
    return goesOn() && (hasValidLease() || has(PromiseFlaw.ASKS_WITHOUT_A_LEASE));
  }

  private boolean isAsking() {
    return peers.stream().anyMatch(peer -> peer.answer != Answer.NOT_AWAITED);
  }

  private void ask() {
    PromisedLease promised = promised();
    promised.ask(ROUND + 1, 0);
    if (promised.round() == ROUND) {
      return;
    }
    roundAge = 0;
    for (Peer peer : peers) {
      boolean skipped = peer.gone && has(PromiseFlaw.DEAD_WITNESS_IS_NOT_ASKED);
      peer.answer =
          promised.missing().contains(peer.name) && !skipped ? Answer.ASKED : Answer.NOT_AWAITED;
    }
  }

  private void promises(Steps steps, Peer peer) {
    int at = peers.indexOf(peer);
    boolean asked = peer.answer == Answer.ASKED;
    boolean answered = peer.answer == Answer.UNDER_WAY;
    boolean willing = !refusing && (!peer.gone || has(PromiseFlaw.WITNESS_ANSWERS_WITHOUT_A_LEASE));
    steps.when(
        willing && (asked || answered), peer.name + " promises", w -> w.promise(w.peers.get(at)));
    steps.when(answered, "the holder hears " + peer.name, w -> w.hear(peer.name, ROUND));
    steps.when(
        asked,
        "the holder hears an earlier answer of " + peer.name,
        w -> w.hear(peer.name, has(PromiseFlaw.EARLIER_ANSWER_COUNTS) ? ROUND : ROUND - 1));
    steps.when(
        asked,
        "the holder hears a namesake of " + peer.name,
        w -> w.hear(has(PromiseFlaw.FOREIGN_ANSWER_COUNTS) ? peer.name : "namesake", ROUND));
    steps.when(
        !peer.gone && scope.mayEnd(peer.bit),
        peer.name + " ends",
        w -> {
          w.peers.get(at).gone = true;
          w.peers.get(at).quiet =
              has(PromiseFlaw.SUCCESSOR_FORGETS_THE_PROMISES) ? scope.shortWait() : 0;
        });
  }

  private void promise(Peer peer) {
    boolean repeated =
        peer.answer == Answer.UNDER_WAY && !has(PromiseFlaw.REPLAYED_REQUEST_IS_NOTED);
    GivenPromises given = new GivenPromises(ticks(1));
    // A nanosecond earlier, to tell this note from a new one.
    given.grant(request(peer.name, repeated ? ROUND : ROUND - 1), ago(peer.quiet) - 1);
    if (given.grant(request(peer.name, ROUND), 0)) {
      peer.answer = Answer.UNDER_WAY;
    }
    long noted = Objects.requireNonNull(given.lastTo(HOLDER));
    // Those who count from the end of its lease do not learn of a later promise.
    peer.quiet = peer.gone ? peer.quiet : inTicks(-noted);
    peer.needless += noted == 0 && !hasValidLease() ? 1 : 0;
  }

  private static PeerMessage request(String to, long round) {
    return new PeerMessage(PeerMessage.Kind.ASK, HOLDER, to, round);
  }

  private void hear(String from, long round) {
    PromisedLease promised = promised();
    int before = promised.missing().size();
    promised.count(request(from, round).answer());
    if (promised.missing().size() < before && has(PromiseFlaw.MAJORITY_IS_ENOUGH)) {
      // The holder and one peer are two of three nodes.
      peers.forEach(peer -> promised.count(request(peer.name, round).answer()));
    }
    for (Peer peer : peers) {
      peer.answer = promised.missing().contains(peer.name) ? peer.answer : Answer.NOT_AWAITED;
    }
    boolean revives =
        has(PromiseFlaw.REVIVES) || has(PromiseFlaw.REVIVES_AFTER_AN_UNCERTAIN_REVOCATION);
    if (goesOn() && (hasValidLease() || revives)) {
      extend(inTicks(promised.orLater(0)), !has(PromiseFlaw.COMPANION_IS_NOT_TOLD));
    }
    roundAge = isAsking() ? roundAge : 0;
  }

  private void ends(Steps steps) {
    if (state == State.REVOKED) {
      return;
    }
    for (Peer peer : peers) {
      steps.when(
          !revoking && hasWaitedFor(peer),
          peer.gone ? "a stranger revokes in place of " + peer.name : peer.name + " revokes",
          PromiseWorld::revoke);
      boolean unproven = has(PromiseFlaw.SUCCESSOR_HAS_NO_PROOF) && (list & peer.bit) != 0;
      steps.when(
          unproven && versionAge >= scope.shortWait(), "a namesake revokes", PromiseWorld::revoke);
    }
    steps.when(!revoking && hasStrangerWaited(), "a stranger revokes", PromiseWorld::revoke);
    steps.when(refusing, "the revocation has no clear answer", w -> w.refusing = false);
    steps.when(revoking, "the revocation arrives", w -> w.write(State.REVOKED, EMPTY));
    if (scope.mishaps()) {
      LeaseDocument ending = terms.leases.get(list).with(LeaseDocument.State.ENDING);
      int kept =
          ending.witnesses().isEmpty() || has(PromiseFlaw.ENDING_DROPS_THE_LIST) ? EMPTY : list;
      steps.when(
          state == State.HELD, "the lease is set to ending", w -> w.write(State.ENDING, kept));
      steps.when(
          state != State.UNREADABLE, "the lease is damaged", w -> w.write(State.UNREADABLE, EMPTY));
    }
  }

  private Stored reading() {
    LeaseDocument lease = terms.leases.get(list);
    return state == State.UNREADABLE
        ? GARBAGE
        : stored(state == State.ENDING ? lease.with(LeaseDocument.State.ENDING) : lease);
  }

  private LeaseObservation observedFor(int age) {
    int longest =
        has(PromiseFlaw.UNREADABLE_LEASE_HAS_NO_LIMIT) ? scope.shortWait() : scope.longWait();
    return LeaseObservation.of(null, reading(), limitWaitedFor(longest), ago(age));
  }

  private boolean hasWaitedFor(Peer peer) {
    LeaseObservation seen =
        observedFor(has(PromiseFlaw.WITNESS_WAITS_ONLY_FOR_ITS_PROMISE) ? peer.quiet : versionAge);
    long last = ago(peer.quiet + (has(PromiseFlaw.PROMISE_WITHOUT_MARGIN) ? 1 : 0));
    if (peer.gone) {
      return seen.withEndedWitnesses(
              reading(),
              key -> (key.node().equals(peer.name) ? terms.dead : terms.living).get(key.node()),
              last)
          .hasLapsed(0);
    }
    return ((list & peer.bit) != 0 || has(PromiseFlaw.UNLISTED_PEER_ACTS_AS_A_WITNESS))
        && (has(PromiseFlaw.WITNESS_WAITS_ONLY_FOR_THE_LEASE)
                ? seen.ofRenewals()
                : seen.promisedBy(last))
            .hasLapsed(0);
  }

  private boolean hasStrangerWaited() {
    LeaseObservation seen =
        observedFor(versionAge)
            .withEndedWitnesses(reading(), key -> terms.living.get(key.node()), ago(versionAge));
    boolean hasty =
        has(PromiseFlaw.STRANGER_WAITS_ONLY_FOR_THE_LEASE)
            || (state == State.ENDING && has(PromiseFlaw.ENDING_VOIDS_THE_PROMISES));
    return (hasty ? seen.ofRenewals() : seen).hasLapsed(0);
  }

  private void revoke() {
    revoking = true;
    refusing = has(PromiseFlaw.REVIVES_AFTER_AN_UNCERTAIN_REVOCATION);
  }

  private boolean has(PromiseFlaw planted) {
    return flaw == planted;
  }

  @Override
  public long code() {
    Digits digits = Digits.writing();
    exchange(digits);
    return digits.number();
  }

  /** Returns the world of the same model that has this code. */
  PromiseWorld decode(long code) {
    PromiseWorld world = new PromiseWorld(scope, flaw, terms);
    world.exchange(Digits.reading(code));
    return world;
  }

  private void exchange(Digits digits) {
    state = STATES.get(digits.digit(STATES.indexOf(state), STATES.size()));
    list = digits.digit(list, EMPTY + 1);
    versionAge = digits.digit(versionAge, scope.longWait() + 1);
    nextGain = digits.digit(nextGain, scope.length() + 1);
    revoking = digits.flag(revoking);
    refusing = digits.flag(refusing);
    validity = digits.digit(validity, scope.length() + 1);
    companionKillsIn = digits.digit(companionKillsIn, scope.length() + 1);
    renewedAge = digits.digit(renewedAge, scope.limit() + 1);
    settled = digits.digit(settled, EMPTY + 1);
    open = digits.digit(open, EMPTY + 1);
    lost = digits.flag(lost);
    extendedThoughLost = digits.flag(extendedThoughLost);
    roundAge = digits.digit(roundAge, scope.length() + 1);
    sent = digits.digit(sent, EMPTY + 1);
    sentAge = digits.digit(sentAge, scope.limit() + 1);
    committed = digits.flag(committed);
    stray = digits.digit(stray, EMPTY + 1);
    for (Peer peer : peers) {
      peer.answer = ANSWERS.get(digits.digit(ANSWERS.indexOf(peer.answer), ANSWERS.size()));
      peer.gone = digits.flag(peer.gone);
      peer.quiet = digits.digit(peer.quiet, scope.shortWait() + 1);
      peer.needless = digits.digit(peer.needless, 3);
    }
  }
}
