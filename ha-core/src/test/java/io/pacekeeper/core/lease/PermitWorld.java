package io.pacekeeper.core.lease;

import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Shows what {@link GraceWorld} takes for granted: a run is guarded. The job's thread, the loop and
 * the companion take single steps, and the lease may end between any two, as in a pause. Only a
 * guard that was armed before ends the JVM in time.
 */
final class PermitWorld implements LeaseExplorer.World<PermitWorld> {
  /** A rule that is broken on purpose. */
  enum Flaw {
    NONE,
    THE_PERMIT_ARMS_NOTHING,
    THE_PERMIT_LEAVES_BEFORE_THE_WATCHDOG_IS_SET,
    THE_RUN_DOES_NOT_WAIT_FOR_THE_COMPANION,
    AN_OLD_ANSWER_COUNTS,
    THE_LEASE_IS_NOT_CHECKED_AFTER_THE_WAIT,
    THE_PERMIT_IS_RETURNED_IN_THE_RUN
  }

  // What the job's thread has done last.
  private static final int IDLE = 0;
  private static final int ASKED = 1;
  private static final int PERMITTED = 2;
  private static final int WAITED = 3;
  private static final int CHECKED = 4;
  private static final int RUNNING = 5;

  private static final int MAX_UNREAD = 3;

  private final Flaw flaw;

  /** With a companion, the pause stops the guard's thread, too. */
  private final boolean hasCompanion;

  private int job = IDLE;

  // The mailbox, in which a return comes before the next question, and the loop.
  private boolean returns = true;
  private boolean asks;
  private boolean permits;
  private boolean needsWatchdog = true;

  private boolean watchdogArmed = true;
  private boolean companionArmed = true;

  /** The messages in the pipe. Each reverses the one before. */
  private int unread;

  private boolean leased = true;
  private boolean takenOver;
  private boolean dead;

  PermitWorld(Flaw flaw, boolean hasCompanion) {
    this.flaw = flaw;
    this.hasCompanion = hasCompanion;
  }

  PermitWorld decode(long code) {
    PermitWorld world = new PermitWorld(flaw, hasCompanion);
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
    job = digits.digit(job, RUNNING + 1);
    unread = digits.digit(unread, MAX_UNREAD + 1);
    returns = digits.flag(returns);
    asks = digits.flag(asks);
    permits = digits.flag(permits);
    needsWatchdog = digits.flag(needsWatchdog);
    watchdogArmed = digits.flag(watchdogArmed);
    companionArmed = digits.flag(companionArmed);
    leased = digits.flag(leased);
    takenOver = digits.flag(takenOver);
    dead = digits.flag(dead);
  }

  @Override
  public boolean isBroken() {
    return takenOver && job == RUNNING && !dead;
  }

  boolean isDead() {
    return dead;
  }

  @Override
  public void next(BiConsumer<String, PermitWorld> to) {
    if (dead) {
      return;
    }
    BiConsumer<String, Consumer<PermitWorld>> step =
        (name, change) -> {
          PermitWorld world = decode(code());
          change.accept(world);
          to.accept(name, world);
        };
    if (leased) {
      step.accept("the lease ends", PermitWorld::expire);
    } else if (!takenOver) {
      step.accept("the lease is renewed", it -> it.leased = true);
      step.accept("the successor takes over", it -> it.takenOver = true);
    }
    if (unread > 0) {
      step.accept("the companion reads", PermitWorld::read);
    }
    ofLoop(step);
    ofJob(step);
  }

  private void expire() {
    leased = false;
    dead = hasCompanion ? companionArmed : watchdogArmed;
  }

  private void read() {
    unread--;
    companionArmed = !companionArmed;
  }

  private void ofLoop(BiConsumer<String, Consumer<PermitWorld>> step) {
    boolean told = watchdogArmed == needsWatchdog;
    if (!told && unread < MAX_UNREAD) {
      step.accept(
          "the guard is set",
          it -> {
            it.watchdogArmed = needsWatchdog;
            it.unread++;
          });
    }
    if (permits && (told || flaw == Flaw.THE_PERMIT_LEAVES_BEFORE_THE_WATCHDOG_IS_SET)) {
      step.accept(
          "the permit arrives",
          it -> {
            it.permits = false;
            it.job = PERMITTED;
          });
    } else if (told && returns) {
      step.accept(
          "the loop takes the permit back",
          it -> {
            it.returns = false;
            it.needsWatchdog = false;
          });
    } else if (told && asks && leased) {
      step.accept(
          "the loop permits",
          it -> {
            it.asks = false;
            it.permits = true;
            it.needsWatchdog = flaw != Flaw.THE_PERMIT_ARMS_NOTHING;
          });
    }
  }

  private void ofJob(BiConsumer<String, Consumer<PermitWorld>> step) {
    boolean answered =
        !hasCompanion
            || unread == 0
            || flaw == Flaw.THE_RUN_DOES_NOT_WAIT_FOR_THE_COMPANION
            || (flaw == Flaw.AN_OLD_ANSWER_COUNTS && companionArmed);
    if (job == IDLE) {
      step.accept(
          "the job asks",
          it -> {
            it.asks = true;
            it.job = ASKED;
          });
    } else if (job == PERMITTED && answered) {
      step.accept("the job has waited", it -> it.job = WAITED);
    } else if (job == WAITED && (leased || flaw == Flaw.THE_LEASE_IS_NOT_CHECKED_AFTER_THE_WAIT)) {
      step.accept("the job checks the lease", it -> it.job = CHECKED);
    } else if (job == CHECKED) {
      step.accept("the run begins", it -> it.job = RUNNING);
    } else if (job == RUNNING && flaw == Flaw.THE_PERMIT_IS_RETURNED_IN_THE_RUN) {
      step.accept("the permit is returned", it -> it.returns = true);
    }
    if (job >= PERMITTED) {
      step.accept(
          "the run ends, or does not begin",
          it -> {
            it.returns = true;
            it.job = IDLE;
          });
    }
  }
}
