package io.pacekeeper.jobs;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.NodeObserver;
import io.pacekeeper.api.NodeObserver.Outcome;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.api.internal.AbandonedFutures;
import io.pacekeeper.api.internal.ActivationTimer;
import io.pacekeeper.api.internal.JobHost;
import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.api.internal.MethodStage;
import io.pacekeeper.jobs.engine.ApplicationFrames;
import io.pacekeeper.jobs.engine.Causes;
import io.pacekeeper.jobs.engine.Completion;
import io.pacekeeper.jobs.engine.JobMachine;
import io.pacekeeper.jobs.engine.JobRules;
import io.pacekeeper.jobs.engine.JobWarning;
import io.pacekeeper.jobs.engine.RunPermit;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Cause;
import io.pacekeeper.jobs.status.JobStatus.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link JobMachine} with the timer and the checkpoints of an activation.
 *
 * <p>The agent uses the node's timer, which ends with the node and follows the manual clock in
 * tests. A request to run the job now is sent to the job's node, because only the current
 * activation may write the job's checkpoints.
 */
final class JobAgent implements ResourceAgent {
  private static final Logger LOG = LoggerFactory.getLogger(Job.class);

  /** Longer than a save takes, and shorter than the default timeout of an operation. */
  private static final Duration CONFIRMATION = Duration.ofSeconds(15);

  /** How long a request waits until a job that has just started knows what is open. */
  private static final Duration READY = Duration.ofSeconds(5);

  /** How long the stop of a service waits for the abort of a run's transaction. */
  private static final Duration ABORT = Duration.ofSeconds(1);

  private static final Duration USUAL_SKEW = Duration.ofMinutes(1);

  private final JobRules declared;
  private final Job.Body body;
  private final RunsLeftBehind leftBehind;
  private @Nullable Started started;

  JobAgent(JobRules rules, Job.Body body, RunsLeftBehind leftBehind) {
    this.declared = rules;
    this.body = body;
    this.leftBehind = leftBehind;
  }

  @Override
  public void start(Activation activation) throws InterruptedException {
    JobStatus stored = JobStatus.of(activation.checkpoints().all()).orElse(null);
    Started job = new Started(activation, stored);
    started = job;
    job.host.onCleanup(
        named -> job.tell(() -> job.machine.cleanUp(named, job.timer.now(), job.timer.nanoTime())));
    job.host.onOpenRuns(job::request);
    job.host.returnPermit(); // Until then the node guards it like a service.
    job.tell(job::awaitApplication);
    if (stored != null) {
      job.logTakeover(stored);
    } else if (!job.timer.await(job.known, CONFIRMATION)) {
      // Tools and meters know a job by its checkpoints, so it has not started without them.
      throw new HaException("its schedule could not be stored: " + job.problem);
    }
  }

  @Override
  public void trigger() throws InterruptedException {
    Started job = Objects.requireNonNull(started);
    if (!job.timer.await(job.trigger(), CONFIRMATION)) {
      throw new HaException(
          job.withdrawTrigger()
              ? job.obstacle()
              : "the run is not stored yet, but may still begin: see pk job list");
    }
  }

  @Override
  public void stop() throws InterruptedException {
    Started job = started;
    if (job != null) {
      // If the node cannot wait for the run any longer, it halts the JVM.
      do {
        job.tell(job::stop);
      } while (!job.timer.await(job.stopped, CONFIRMATION));
    }
  }

  /** One activation. Its lock guards the machine and the fields, and is never held in a run. */
  private final class Started {
    private final Activation activation;
    private final String id;
    private final ServiceTimer timer;
    private final JobHost host;
    private final JobRules rules;
    private final JobMachine machine;
    private final boolean predecessorCommitted;
    private final CompletableFuture<Boolean> known = new CompletableFuture<>();
    private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();
    private final CompletableFuture<Boolean> takesRequests = new CompletableFuture<>();
    private CompletableFuture<Boolean> begun = new CompletableFuture<>();
    private CompletableFuture<Boolean> requestSaved = new CompletableFuture<>();
    private volatile String problem = "the store does not answer";
    private final long startedNanos;

    private @Nullable Future<?> wake;
    private @Nullable Future<?> task;

    /** The run whose body has been entered and has not returned. */
    private @Nullable RunActivation current;

    private @Nullable Thread threadOfRun;

    Started(Activation activation, @Nullable JobStatus stored) {
      this.activation = activation;
      this.id = activation.resource();
      this.timer = ActivationTimer.ofNode(activation);
      this.host = JobHost.of(activation);
      this.rules = declared.following(stored);
      JobRecord found = new JobRecord(activation.checkpoints().all(), host.ledger());
      // A lost run counts as ended with its lease, so that its grace puts off no later run.
      Instant lost = timer.now().minus(host.waitedForRun());
      this.startedNanos = timer.nanoTime();
      this.machine = new JobMachine(rules, host.node(), found, host.turnedOff(), lost);
      this.predecessorCommitted = Completion.isUnreported(stored, found.checkpoints());
    }

    void logTakeover(JobStatus stored) {
      if (!stored.schedule().equals(rules.schedule().toString())) {
        LOG.info("job={} was due {}, and is now due {}", id, stored.schedule(), rules.schedule());
      }
      if (!declared.schedule().toString().equals(rules.schedule().toString())) {
        LOG.info(
            "job={} stays due {}, although this JVM has another zone: give the job a zone to change that",
            id,
            rules.schedule());
      }
      Run last = stored.last();
      if (last != null && stored.isRunning() && !predecessorCommitted) {
        LOG.warn("job={} the run for {} was interrupted", id, last.dueTime());
      }
      if (last != null && last.dueTime().isAfter(timer.now().plus(USUAL_SKEW))) {
        LOG.warn(
            "job={} last ran for {}, and waits for that time: {}",
            id,
            last.dueTime(),
            JobWarning.remedyForClock(rules, id));
      }
    }

    void awaitApplication() {
      CompletableFuture<Boolean> ready = host.ready().toCompletableFuture();
      if (!ready.isDone()) {
        machine.setReady(false);
        var _ =
            ready.thenRun(() -> {
              var _ = timer.schedule(Duration.ZERO, () -> tell(() -> machine.setReady(true)));
            });
      }
    }

    synchronized CompletableFuture<Boolean> trigger() {
      if (!machine.trigger()) {
        throw new HaException(obstacle());
      }
      begun = new CompletableFuture<>();
      tell(() -> {});
      return begun;
    }

    void request(@Nullable Instant dueTime) throws InterruptedException {
      if (!timer.await(takesRequests, READY)) {
        throw new HaException(obstacle());
      }
      if (!timer.await(noteRequest(dueTime), CONFIRMATION.minus(READY))) {
        throw new HaException(
            "it has not stored the request yet, but may still carry it out: see pk job history "
                + id);
      }
    }

    private synchronized CompletableFuture<Boolean> noteRequest(@Nullable Instant dueTime) {
      machine.request(dueTime);
      requestSaved = new CompletableFuture<>();
      tell(() -> {});
      return requestSaved;
    }

    synchronized String obstacle() {
      return machine.obstacle(timer.nanoTime());
    }

    synchronized boolean withdrawTrigger() {
      return machine.withdrawTrigger();
    }

    private void stop() {
      if (current != null && !rules.mayOverlap()) {
        host.stopAwaitsRun(current.due());
      }
      long nanos = timer.nanoTime();
      activation
          .longStopTimeout()
          .ifPresentOrElse(timeout -> machine.stop(nanos, timeout), () -> machine.stop(nanos));
    }

    /** Tells the machine what has happened, and does what follows. */
    void tell(Runnable news) {
      try {
        // Afterwards, so that a log that blocks cannot keep the job from stopping.
        step(news).forEach(this::log);
      } catch (RuntimeException | Error e) {
        // Nothing might wake the job any more.
        activation.failed("its timer threw " + e);
        throw e;
      }
    }

    private synchronized List<JobMachine.Effect> step(Runnable news) {
      machine.setPaused(host.isPaused(), timer.nanoTime());
      news.run();
      machine.setAwaitsStage(threadOfRun != null && MethodStage.awaitedBy(threadOfRun) != null);
      machine.setTied(host.isTied());
      machine.setLeftBehind(leftBehind.countOn(host.node()));
      List<JobMachine.Effect> effects =
          machine.step(
              timer.now(),
              timer.nanoTime(),
              (current == null ? activation : current).untilForcedStop());
      effects.replaceAll(this::withPlace);
      if (wake != null) {
        wake.cancel(false);
      }
      effects.forEach(this::carryOut);
      if (machine.takesRequests()) {
        takesRequests.complete(true);
      }
      if (machine.hasSavedRequest()) {
        requestSaved.complete(true);
      }
      return effects;
    }

    /** Adds to the warning of a late run where its thread is. */
    private JobMachine.Effect withPlace(JobMachine.Effect effect) {
      return effect instanceof JobMachine.Warn warn
              && warn.warning().ofLateRun()
              && threadOfRun != null
          ? new JobMachine.Warn(located(warn.warning(), threadOfRun))
          : effect;
    }

    private static JobWarning located(JobWarning warning, Thread run) {
      String stage = MethodStage.awaitedBy(run);
      return stage != null
          ? warning.awaiting(stage)
          : warning.at(ApplicationFrames.placeOf(run.getStackTrace()));
    }

    private void carryOut(JobMachine.Effect effect) {
      switch (effect) {
        case JobMachine.Wake next -> wake = timer.schedule(next.after(), () -> tell(() -> {}));
        case JobMachine.Save save ->
            host.save(activation.checkpoints(), save.record())
                .whenComplete((nothing, failure) -> tell(() -> saved(failure)));
        case JobMachine.Begin begin -> {
          RunActivation run =
              new RunActivation(
                  activation, begin.run(), rules, () -> tell(machine::dueTimeWasRead));
          task = host.begin(timer, activation.withLogContext(() -> call(run)));
        }
        case JobMachine.Interrupt interrupt -> {
          if (current != null && task != null) {
            current.interrupt(interrupt.cause(), task);
          }
        }
        case JobMachine.AskPermit _ -> host.askPermit(waited -> tell(() -> permitted(waited)));
        case JobMachine.ReturnPermit _ -> host.returnPermit();
        case JobMachine.Release _ -> activation.release();
        case JobMachine.Restart _ -> host.restart();
        case JobMachine.LeaveBehind _ -> {
          if (current != null) {
            leftBehind.add(current, host.node());
          }
        }
        case JobMachine.Warn warn -> host.warn(warn.warning().text(id, host.node()));
        case JobMachine.RunFailed(Run run, boolean timedOut) ->
            host.runFailed(run.dueTime(), run.failure(), timedOut);
        case JobMachine.Owes owes -> host.hasOpenTimes(owes.count());
        case JobMachine.Fail fail -> activation.failed(fail.reason());
        case JobMachine.Stopped _ -> stopped.complete(true);
        case JobMachine.Skipped _, JobMachine.Withholds _, JobMachine.Dropped _ -> {
          // These are only logged.
        }
      }
    }

    private void log(JobMachine.Effect effect) {
      if (effect instanceof JobMachine.Skipped skipped) {
        LOG.info(
            "job={} does not catch up on what it has missed since {}, and goes on with {}",
            id,
            skipped.from(),
            skipped.before());
      } else if (effect instanceof JobMachine.Withholds withholds) {
        LOG.warn(
            "job={} may have run for its due times from {} to {}, and begins them only on request",
            id,
            withholds.times().first(),
            withholds.times().last());
      } else if (effect instanceof JobMachine.Warn warn && !warn.warning().problem().isEmpty()) {
        LOG.warn(
            "job={} {}: {}",
            id,
            warn.warning().problem(),
            warn.warning().remedy().formatted(id, host.node()));
      } else if (effect instanceof JobMachine.LeaveBehind) {
        LOG.warn("job={} leaves a run behind that ignores its interrupt", id);
      } else if (effect instanceof JobMachine.Dropped dropped) {
        LOG.warn(
            "job={} drops {} open due times for an administrator: {}",
            id,
            dropped.ledger().openCount(),
            dropped.ledger().open().stream()
                .map(times -> times.first() + " to " + times.last())
                .toList());
      }
    }

    private void permitted(Duration waited) {
      // What became due while the start waited for an earlier run is not missed.
      boolean atStart = timer.nanoTime() - startedNanos - waited.toNanos() < READY.toNanos();
      machine.permitted(
          new RunPermit(
              atStart ? waited.plus(host.waitedForRun()) : waited,
              host.restoredAt(),
              host.restoredApartAt(),
              host.sinceLostLeases(),
              host.waitsEndedAt()));
    }

    private void saved(@Nullable Throwable failure) {
      if (failure == null) {
        known.complete(true);
      } else {
        problem =
            String.valueOf(Objects.requireNonNullElse(failure.getCause(), failure).getMessage());
      }
      if (failure != null
          && (activation.runsOnPromises() || activation.untilForcedStop().isZero())) {
        machine.storeIsAway();
      }
      machine.saved(failure == null ? null : problem, timer.nanoTime());
    }

    /** The JVM may have paused since the run was stored, so this looks at the lease again. */
    private synchronized boolean enter(RunActivation run) {
      // Only a run that has begun has a grace.
      if (run.isToEnd() || activation.untilForcedStop().isZero() || !machine.mayEnter()) {
        return false;
      }
      if (!rules.mayOverlap() && !host.enterService(() -> interruptForService(run))) {
        return false;
      }
      current = run;
      threadOfRun = Thread.currentThread();
      begun.complete(true);
      return true;
    }

    private void interruptForService(RunActivation run) {
      tell(() -> {
        if (run.equals(current) && threadOfRun != null) {
          machine.serviceEnds();
          if (run.wasInterrupted()) {
            threadOfRun.interrupt(); // It has gone on after its timeout.
          }
        }
      });
      // The service's stop may wake the run, which must not commit a part of its work then.
      run.awaitRevocation(ABORT);
    }

    private boolean awaitWatchdog(RunActivation run) {
      try {
        while (!host.awaitWatchdog()) {
          if (run.isToEnd()) {
            return false;
          }
        }
        return true;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }

    private void call(RunActivation run) {
      // In this order: a companion that is armed after the end of the lease kills too late.
      if (!awaitWatchdog(run) || !enter(run)) {
        tell(machine::notBegun);
        return;
      }
      NodeObserver.Running observed = host.runBegins();
      Throwable thrown = null;
      try {
        CurrentRun.call(body, run);
        run.throwIfCutShort();
      } catch (Throwable e) {
        thrown = e;
      }
      try {
        host.leaveService();
        if (run.transaction != null) {
          settle(run, run.transaction, thrown, observed);
        } else if (thrown != null) {
          threw(run, RunTransaction.Result.FAILED, thrown, observed);
        } else {
          succeeded(run, observed);
        }
      } finally {
        if (leftBehind.remove(run)) {
          LOG.warn(
              "job={} the run for {} that was left behind has {}, which the job's history does not show",
              id,
              run.due(),
              thrown == null ? "returned" : "thrown");
        }
      }
    }

    private void leftAFuture(String place) {
      LOG.warn(
          "job={} the run was interrupted while {} waited for a future, which does not end the work, so the next run can overlap it: return the CompletionStage from a method with @HaJob, or call join() in place of get()",
          id,
          place);
    }

    private void settle(
        RunActivation run,
        RunTransaction transaction,
        @Nullable Throwable thrown,
        NodeObserver.Running observed) {
      RunTransaction.Result result = transaction.settle(thrown);
      Throwable failure = thrown == null ? transaction.failure(result) : thrown;
      HaException refusedCall = transaction.refusedCall();
      if (refusedCall != null) {
        threw(run, RunTransaction.Result.COMMITTED_IN_PART, refusedCall, observed);
        return;
      } else if (result != RunTransaction.Result.COMMITTED) {
        threw(run, result, failure, observed);
        return;
      }
      succeeded(run, observed);
      if (thrown != null && !(thrown instanceof CancellationException)) {
        LOG.warn(
            "job={} has committed for {}, although attempt {} threw",
            id,
            run.due(),
            run.attempt(),
            thrown);
      }
    }

    private void succeeded(RunActivation run, NodeObserver.Running observed) {
      try {
        end(run, () -> machine.succeeded(timer.now()));
        if (run.hasTimedOut()) {
          LOG.warn("job={} the run for {} met its timeout, and counts as a success", id, run.due());
        }
      } finally {
        observed.ended(Outcome.SUCCESS, null);
      }
    }

    private void threw(
        RunActivation run,
        RunTransaction.Result result,
        Throwable thrown,
        NodeObserver.Running observed) {
      // If it has committed after all, the repetition cannot, and then counts as the success.
      Cause cause = result == RunTransaction.Result.UNKNOWN ? Cause.GAVE_UP : cause(run, thrown);
      boolean gaveUp = cause == Cause.GAVE_UP;
      // A timeout counts against the run only if it has got as far as its work.
      boolean tooSlow =
          cause == Cause.TIMED_OUT && run.transaction != null && run.transaction.hasBegun();
      boolean obstructed = result == RunTransaction.Result.OBSTRUCTED && !gaveUp && !tooSlow;
      List<String> causes = Causes.of(thrown);
      String frame = Causes.frameOf(thrown);
      AtomicBoolean again = new AtomicBoolean();
      try {
        end(
            run,
            () -> {
              machine.ended(cause, obstructed, causes, frame, timer.now(), timer.nanoTime());
              if (result == RunTransaction.Result.COMMITTED_IN_PART) {
                machine.committedInPart();
              }
              again.set(machine.triesAgain());
            });
        if (gaveUp || again.get()) {
          LOG.warn(
              "job={} attempt {} for {} {}",
              id,
              run.attempt(),
              run.due(),
              gaveUp ? "was interrupted" : "failed",
              thrown);
        } else {
          LOG.error("job={} attempt {} for {} failed", id, run.attempt(), run.due(), thrown);
        }
        if (run.wasInterrupted()) {
          AbandonedFutures.placeOf(thrown).ifPresent(this::leftAFuture);
        }
      } finally {
        // Last, so that this line of the log has the trace id, too.
        observed.ended(gaveUp ? Outcome.INTERRUPTED : Outcome.FAILURE, thrown);
      }
    }

    /** Under the lock, because a timeout also asks the run to end. */
    private synchronized Cause cause(RunActivation run, Throwable thrown) {
      if (machine.hasTimedOut()) {
        return Cause.TIMED_OUT;
      }
      // The interrupt aborts a transaction first, so the run may throw before it has seen it.
      return machine.hasInterrupted() || run.givesUpWith(thrown) ? Cause.GAVE_UP : Cause.THREW;
    }

    private void end(RunActivation run, Runnable result) {
      tell(() -> {
        current = null;
        threadOfRun = null;
        run.revoke();
        result.run();
      });
    }
  }
}
