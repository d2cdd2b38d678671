package io.pacekeeper.core.lease;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.Grace;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A job on one node, its checkpoints, and a successor whose clock is a tenth faster. Writes are
 * late, lost or unanswered, and reads are stale. The lease is taken as proved: it is revoked only
 * after it has ended.
 *
 * <p>The production classes {@link HeldGrace}, {@link GraceObservation} and {@link Grace} decide
 * how long the run may go on and when the successor may take over. So {@link GraceExplorationTest}
 * checks their implementation as well as the design.
 */
final class GraceWorld implements LeaseExplorer.World<GraceWorld> {
  /** A rule that is broken on purpose. */
  enum Flaw {
    NONE,
    A_GRACE_COUNTS_BEFORE_ITS_COMMIT,
    A_SHORTER_GRACE_COUNTS_FROM_ITS_ANSWER,
    THE_WATCHDOG_DOES_NOT_HALT,
    THE_END_IS_STORED_BEFORE_THE_STOP,
    THE_SUCCESSOR_DOES_NOT_WAIT,
    THE_WAIT_HAS_NO_MARGIN,
    THE_WAIT_BEGINS_BEFORE_THE_ORDER,
    THE_TAKE_OVER_COMPARES_NOTHING,
    A_REVOCATION_PROVES_THE_END
  }

  private static final Duration TICK = Duration.ofSeconds(10);
  private static final long SUCCESSORS_TICK = Duration.ofSeconds(11).toNanos();
  private static final int LONGEST = 11;
  private static final int[] GRACES = {0, 2, LONGEST};
  private static final int VERSIONS = 3;
  private static final int NONE = VERSIONS + 1;

  private final Flaw flaw;

  // The holder. All times are ticks.
  private boolean leased = true;
  private int sinceLease;
  private int held;
  private boolean stopped;
  private boolean dead;

  /** The version that the last write names, until it has arrived or is lost. */
  private int sentFor = NONE;

  private int sentGrace;
  private boolean awaitsAnswer;
  private boolean committed;

  // The store, and what a server that lags behind has.
  private boolean revoked;
  private boolean reported;
  private int version;
  private int stored;
  private int former;

  // The successor.
  private int readVersion = NONE;
  private int readGrace;
  private boolean observes;
  private int observed;
  private boolean takenOver;

  GraceWorld(Flaw flaw) {
    this.flaw = flaw;
  }

  GraceWorld decode(long code) {
    GraceWorld world = new GraceWorld(flaw);
    world.pass(Digits.reading(code));
    return world;
  }

  @Override
  public long code() {
    Digits digits = Digits.writing();
    pass(digits);
    return digits.number();
  }

  private void pass(Digits digits) {
    leased = digits.flag(leased);
    sinceLease = digits.digit(sinceLease, LONGEST + 1);
    held = digits.digit(held, LONGEST + 1);
    stopped = digits.flag(stopped);
    dead = digits.flag(dead);
    sentFor = digits.digit(sentFor, NONE + 1);
    sentGrace = digits.digit(sentGrace, LONGEST + 1);
    awaitsAnswer = digits.flag(awaitsAnswer);
    committed = digits.flag(committed);
    revoked = digits.flag(revoked);
    reported = digits.flag(reported);
    version = digits.digit(version, NONE);
    stored = digits.digit(stored, LONGEST + 1);
    former = digits.digit(former, LONGEST + 1);
    readVersion = digits.digit(readVersion, NONE + 1);
    readGrace = digits.digit(readGrace, LONGEST + 1);
    observes = digits.flag(observes);
    observed = digits.digit(observed, LONGEST + 1);
    takenOver = digits.flag(takenOver);
  }

  @Override
  public boolean isBroken() {
    return takenOver && mayRun();
  }

  boolean mayRun() {
    return !stopped && !dead;
  }

  boolean isTakenOver() {
    return takenOver;
  }

  @Override
  public void next(BiConsumer<String, GraceWorld> to) {
    if (takenOver) {
      return;
    }
    BiConsumer<String, Consumer<GraceWorld>> step =
        (name, change) -> {
          GraceWorld world = decode(code());
          change.accept(world);
          world.watchdog();
          to.accept(name, world);
        };
    step.accept("tick", GraceWorld::tick);
    ofHolder(step);
    ofStore(step);
    ofSuccessor(step);
  }

  private void tick() {
    sinceLease = leased ? 0 : Math.min(LONGEST, sinceLease + 1);
    leased = false;
    observed = observes ? Math.min(LONGEST, observed + 1) : 0;
  }

  private void watchdog() {
    dead |= !stopped && !leased && sinceLease >= held && flaw != Flaw.THE_WATCHDOG_DOES_NOT_HALT;
  }

  private void ofHolder(BiConsumer<String, Consumer<GraceWorld>> step) {
    if (dead) {
      if (!reported) {
        step.accept("the companion reports", it -> it.reported = true);
      }
      return;
    }
    step.accept("the JVM dies", it -> it.dead = true);
    step.accept("the job stops", it -> it.stopped = true);
    if (!revoked) {
      step.accept("the lease is renewed", GraceWorld::renew);
    }
    if (awaitsAnswer) {
      step.accept("the answer is lost", it -> it.awaitsAnswer = false);
      if (committed) {
        step.accept("the answer arrives", GraceWorld::answered);
      }
    } else if (leased && !stopped && sentFor == NONE && version < VERSIONS) {
      for (int grace : GRACES) {
        step.accept("a grace of " + grace + " is sent", it -> it.send(grace));
      }
    }
    if ((stopped || flaw == Flaw.THE_END_IS_STORED_BEFORE_THE_STOP)
        && stored > 0
        && version < VERSIONS) {
      step.accept("the end is stored late", it -> it.write(0));
    }
  }

  private void renew() {
    leased = true;
    sinceLease = 0;
  }

  private void send(int grace) {
    sentFor = version;
    sentGrace = grace;
    awaitsAnswer = true;
    committed = false;
    if (flaw == Flaw.A_GRACE_COUNTS_BEFORE_ITS_COMMIT) {
      held = grace;
    } else if (flaw != Flaw.A_SHORTER_GRACE_COUNTS_FROM_ITS_ANSWER) {
      held = ticks(heldGrace().sending(TICK.multipliedBy(grace)));
    }
  }

  private void answered() {
    awaitsAnswer = false;
    held = ticks(heldGrace().committed(TICK.multipliedBy(sentGrace)));
  }

  private HeldGrace heldGrace() {
    return new HeldGrace(TICK.multipliedBy(held).toNanos());
  }

  private static int ticks(HeldGrace grace) {
    return (int) (grace.nanos() / TICK.toNanos());
  }

  private void ofStore(BiConsumer<String, Consumer<GraceWorld>> step) {
    if (!leased && !revoked) {
      step.accept("the lease is revoked", it -> it.revoked = true);
    }
    if (sentFor != NONE) {
      step.accept("the write is lost", it -> it.sentFor = NONE);
      if (sentFor == version && !revoked && !reported) {
        step.accept("the write arrives", GraceWorld::arrive);
      }
    }
  }

  private void arrive() {
    sentFor = NONE;
    committed = true;
    write(sentGrace);
  }

  private void write(int grace) {
    former = stored;
    stored = grace;
    version++;
  }

  private void ofSuccessor(BiConsumer<String, Consumer<GraceWorld>> step) {
    boolean ordered = revoked || reported || stopped;
    if (ordered || flaw == Flaw.THE_WAIT_BEGINS_BEFORE_THE_ORDER) {
      step.accept("the successor reads", it -> it.read(version, stored));
      if (version > 0) {
        step.accept("the successor reads a stale copy", it -> it.read(version - 1, former));
      }
    }
    boolean current =
        readVersion == version
            || (readVersion != NONE && flaw == Flaw.THE_TAKE_OVER_COMPARES_NOTHING);
    if (ordered && current && (readGrace == 0 || isOver())) {
      step.accept("the successor takes over", it -> it.takenOver = true);
    }
  }

  private void read(int found, int grace) {
    readVersion = found;
    readGrace = grace;
    GraceObservation seen = GraceObservation.of(observes ? observation() : null, 1, grace(), 0);
    observes = grace > 0;
    observed = observes ? (int) (-seen.sinceNanos() / SUCCESSORS_TICK) : 0;
  }

  private GraceObservation observation() {
    return new GraceObservation(1, -observed * SUCCESSORS_TICK, grace());
  }

  private Grace grace() {
    return new Grace("holder", "i1", TICK.multipliedBy(readGrace));
  }

  private boolean isOver() {
    return observation().hasLapsed(0)
        || grace().isProvedOver(holdersDocuments()::get)
        || flaw == Flaw.THE_SUCCESSOR_DOES_NOT_WAIT
        || (flaw == Flaw.A_REVOCATION_PROVES_THE_END && revoked)
        || (flaw == Flaw.THE_WAIT_HAS_NO_MARGIN
            && observed * SUCCESSORS_TICK >= grace().length().toNanos());
  }

  private Map<DocumentKey, Stored> holdersDocuments() {
    LeaseDocument lease =
        new LeaseDocument(
            revoked ? LeaseDocument.State.REVOKED : LeaseDocument.State.HELD, "i1", TICK, TICK);
    FencingDocument fencing =
        revoked
            ? FencingDocument.afterLeaseEnd(null, "i1", "successor", Instant.EPOCH)
            : FencingDocument.EMPTY;
    if (reported) {
      lease = lease.dead(LeaseDocument.Host.UNKNOWN);
      fencing =
          fencing.with(
              new FencingDocument.Confirmation(
                  "i1", FencingDocument.Means.COMPANION, "companion", Instant.EPOCH));
    }
    DocumentKey ofLease = DocumentKey.lease("holder");
    DocumentKey ofFencing = DocumentKey.fencing("holder");
    return Map.of(
        ofLease,
        new Stored(ofLease, 0, 0, 0, 0, lease, null),
        ofFencing,
        new Stored(ofFencing, 0, 0, 0, 0, fencing, null));
  }
}
