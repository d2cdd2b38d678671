package io.pacekeeper.core.lease;

import io.pacekeeper.core.lease.PromiseFlaw.Harm;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * One moment of a lease, its holder, the peers A and B, and any number of strangers, under the
 * rules of docs/decisions/0042-promises.md. It checks the rules, and uses no code of the product.
 *
 * <p>Observers are as early as they can be: they learn of a write when it is committed, and all
 * have the fastest clock. No step has to be taken, which covers slower clocks, late reads, pauses,
 * refusals, lost messages and partitions. A write that compares an old version can only fail, so it
 * is dropped. Times are ages, so the worlds are finitely many however long the lease is held.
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

  // An empty list has a bit of its own, so that it shows in a union of lists.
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
  private int right;

  private int companionKillsIn;

  /** How long ago the holder sent the last renewal that it knows to be committed. */
  private int renewedAge;

  /** The union of the lists of that renewal and of all that were sent since. */
  private int needed;

  private boolean lost;
  private boolean extendedThoughLost;
  private int roundAge;

  /** The list in the renewal whose answer the holder awaits, or 0. */
  private int sent;

  private int sentAge;
  private boolean committed;

  /** The list in a renewal that had no clear answer and may still be written, or 0. */
  private int stray;

  private PromiseWorld(Scope scope, PromiseFlaw flaw) {
    this.scope = scope;
    this.flaw = flaw;
  }

  /** Returns the world just after a renewal, in which nothing was ever promised. */
  static PromiseWorld renewed(Scope scope, PromiseFlaw flaw) {
    PromiseWorld world = new PromiseWorld(scope, flaw);
    world.list = scope.lists().get(0);
    world.needed = world.list;
    world.extend(scope.length(), true);
    world.peers.forEach(peer -> peer.quiet = scope.shortWait());
    return world;
  }

  boolean hasRight() {
    return right > 0;
  }

  Harm harm() {
    boolean silent = versionAge >= scope.shortWait();
    if (hasRight() && state == State.REVOKED) {
      return Harm.OVERLAP;
    }
    boolean mayStart = has(PromiseFlaw.STARTS_ON_PROMISES) || renewedAge < scope.length();
    if (hasRight() && mayStart && silent) {
      return Harm.FORBIDDEN_START;
    }
    boolean fenced =
        has(PromiseFlaw.DEVICE_IS_CALLED_FOR_SILENCE) ? silent : state == State.REVOKED;
    if (hasRight() && (fenced || companionKillsIn == 0)) {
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
    right = Math.max(0, right - 1);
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
          w.needed = has(PromiseFlaw.READ_SETTLES_THE_LIST) ? list : needed;
        });
  }

  private void send(int next) {
    sent = next;
    if (has(PromiseFlaw.ONLY_THE_NEW_LIST)) {
      needed = next;
    } else if (!has(PromiseFlaw.ONLY_THE_OLD_LIST)) {
      needed |= next;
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
    needed = sent;
    renewedAge = sentAge;
    extend(scope.length() - sentAge, true);
    forgetRenewal();
  }

  private void forgetRenewal() {
    sent = 0;
    sentAge = 0;
    committed = false;
  }

  private void extend(int ticks, boolean tellsCompanion) {
    if (ticks > right) {
      right = ticks;
      companionKillsIn = tellsCompanion ? ticks : companionKillsIn;
      extendedThoughLost = lost;
      peers.forEach(peer -> peer.needless = 0);
    }
  }

  private boolean goesOn() {
    return !lost || has(PromiseFlaw.GOES_ON_AFTER_THE_STORE_SAID_NO);
  }

  private boolean mayAsk() {
    return goesOn()
        && (hasRight() || has(PromiseFlaw.ASKS_WITHOUT_A_RIGHT))
        && ((needed & EMPTY) == 0 || has(PromiseFlaw.EMPTY_LIST_IS_IGNORED));
  }

  private boolean isAsking() {
    return peers.stream().anyMatch(peer -> peer.answer != Answer.NOT_AWAITED);
  }

  private void ask() {
    roundAge = 0;
    for (Peer peer : peers) {
      if ((needed & peer.bit) == 0 || (peer.gone && has(PromiseFlaw.DEAD_WITNESS_IS_NOT_ASKED))) {
        peer.answer = Answer.NOT_AWAITED;
      } else if (peer.answer != Answer.UNDER_WAY || !has(PromiseFlaw.EARLIER_ANSWER_COUNTS)) {
        peer.answer = Answer.ASKED;
      }
    }
  }

  private void promises(Steps steps, Peer peer) {
    int at = peers.indexOf(peer);
    boolean asked = peer.answer == Answer.ASKED;
    boolean answered = peer.answer == Answer.UNDER_WAY;
    boolean willing = !refusing && (!peer.gone || has(PromiseFlaw.WITNESS_ANSWERS_WITHOUT_A_RIGHT));
    steps.when(
        willing && (asked || (answered && has(PromiseFlaw.REPLAYED_REQUEST_IS_NOTED))),
        peer.name + " promises",
        w -> w.promise(w.peers.get(at)));
    steps.when(
        answered || (asked && has(PromiseFlaw.FOREIGN_ANSWER_COUNTS)),
        "the holder hears " + peer.name,
        w -> w.hear(w.peers.get(at)));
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
    peer.answer = Answer.UNDER_WAY;
    // Those who count from the end of its lease do not learn of a later promise.
    peer.quiet = peer.gone ? peer.quiet : 0;
    peer.needless += hasRight() ? 0 : 1;
  }

  private void hear(Peer peer) {
    peer.answer = Answer.NOT_AWAITED;
    // The holder and one peer are two of three nodes.
    if (isAsking() && !has(PromiseFlaw.MAJORITY_IS_ENOUGH)) {
      return;
    }
    boolean revives =
        has(PromiseFlaw.REVIVES) || has(PromiseFlaw.REVIVES_AFTER_AN_UNCERTAIN_REVOCATION);
    if (goesOn() && (hasRight() || revives)) {
      int promised = scope.length() - (has(PromiseFlaw.COUNTED_FROM_THE_ANSWER) ? 0 : roundAge);
      boolean hopes = sent != 0 && has(PromiseFlaw.LIMIT_COUNTED_FROM_AN_UNCERTAIN_RENEWAL);
      int allowed = scope.limit() - (hopes ? sentAge : renewedAge);
      extend(
          has(PromiseFlaw.NO_LIMIT) ? promised : Math.min(promised, allowed),
          !has(PromiseFlaw.COMPANION_IS_NOT_TOLD));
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
    steps.when(
        !revoking && versionAge >= strangersWait(), "a stranger revokes", PromiseWorld::revoke);
    steps.when(refusing, "the revocation has no clear answer", w -> w.refusing = false);
    steps.when(revoking, "the revocation arrives", w -> w.write(State.REVOKED, EMPTY));
    if (scope.mishaps()) {
      int kept = has(PromiseFlaw.ENDING_DROPS_THE_LIST) ? EMPTY : list;
      steps.when(
          state == State.HELD, "the lease is set to ending", w -> w.write(State.ENDING, kept));
      steps.when(
          state != State.UNREADABLE, "the lease is damaged", w -> w.write(State.UNREADABLE, EMPTY));
    }
  }

  private boolean hasWaitedFor(Peer peer) {
    int promise = has(PromiseFlaw.PROMISE_WITHOUT_MARGIN) ? scope.length() : scope.shortWait();
    return ((list & peer.bit) != 0 || has(PromiseFlaw.UNLISTED_PEER_ACTS_AS_A_WITNESS))
        && (versionAge >= scope.shortWait() || has(PromiseFlaw.WITNESS_WAITS_ONLY_FOR_ITS_PROMISE))
        && (peer.quiet >= promise || has(PromiseFlaw.WITNESS_WAITS_ONLY_FOR_THE_LEASE));
  }

  private int strangersWait() {
    if (state == State.UNREADABLE) {
      return has(PromiseFlaw.UNREADABLE_LEASE_HAS_NO_LIMIT) ? scope.shortWait() : scope.longWait();
    }
    if (list == EMPTY
        || has(PromiseFlaw.STRANGER_WAITS_ONLY_FOR_THE_LEASE)
        || (state == State.ENDING && has(PromiseFlaw.ENDING_VOIDS_THE_PROMISES))) {
      return scope.shortWait();
    }
    return has(PromiseFlaw.LIMIT_WITH_THE_MARGIN_OF_THE_LEASE)
        ? scope.limit() + 1
        : scope.longWait();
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
    PromiseWorld world = new PromiseWorld(scope, flaw);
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
    right = digits.digit(right, scope.length() + 1);
    companionKillsIn = digits.digit(companionKillsIn, scope.length() + 1);
    renewedAge = digits.digit(renewedAge, scope.limit() + 1);
    needed = digits.digit(needed, 2 * EMPTY);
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
