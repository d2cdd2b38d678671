package io.pacekeeper.simulator.job;

import com.google.common.collect.Ordering;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.jobs.engine.JobMachine;
import io.pacekeeper.jobs.engine.RunPermit;
import io.pacekeeper.jobs.status.JobLedger.OpenTimes;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Cause;
import io.pacekeeper.jobs.status.JobStatus.Result;
import io.pacekeeper.jobs.status.LedgerText;
import io.pacekeeper.runtime.operation.OperationRunner;
import io.pacekeeper.simulator.cluster.SimulatedProcess;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the production {@link JobMachine} beside the simulated operations of one process, on its
 * clock and with real checkpoints.
 */
final class JobOperations implements OperationRunner {
  private static final long REACTS_WITHIN_NANOS = 200_000_000;

  private final SimulatedJobs jobs;
  private final SimulatedProcess process;
  private final Map<String, Effect.CheckpointsTaken> taken = new HashMap<>();
  private final Map<String, Active> active = new TreeMap<>();
  private final Map<Long, Active> saves = new HashMap<>();
  private long lastSave;

  JobOperations(SimulatedJobs jobs, SimulatedProcess process) {
    this.jobs = jobs;
    this.process = process;
    jobs.ids.forEach(id -> process.post(new Input.CheckpointsWanted(id)));
  }

  @Override
  public void run(Effect.RunOperation operation, Consumer<? super Input> mailbox) {
    Effect.CheckpointsTaken given = taken.remove(operation.resource());
    Active job = active.get(operation.resource());
    if (given != null && given.problem() != null) {
      mailbox.accept(new Input.OperationReturned(operation.id(), given.problem()));
    } else if (given != null) {
      process
          .operations()
          .run(
              operation,
              answer -> {
                if (answer instanceof Input.OperationReturned returned
                    && returned.failure() == null) {
                  Active started =
                      new Active(
                          operation, new JobRecord(given.values(), given.ledger()), given.waited());
                  active.put(operation.resource(), started);
                  process.post(new Input.PermitReturned(operation.resource(), operation.token()));
                  started.step();
                }
                mailbox.accept(answer);
              });
    } else if (job != null && operation.callback() instanceof Callback.RunOpen open) {
      mailbox.accept(new Input.OperationReturned(operation.id(), job.take(open.dueTime())));
      job.step();
    } else if (job != null && operation.operation() == Operation.STOP) {
      process
          .operations()
          .run(
              operation,
              answer -> {
                if (answer instanceof Input.OperationReturned && active.containsValue(job)) {
                  job.stopped = () -> mailbox.accept(answer);
                } else {
                  mailbox.accept(answer);
                }
              });
      if ((jobs.length != null || jobs.hasGraces()) && job.call != null && !job.call.returned) {
        process.post(new Input.StopAwaitsRun(operation.resource(), job.start.token(), job.latest));
      }
      job.machine.stop(now().nanos());
      job.step();
    } else {
      process.operations().run(operation, mailbox);
    }
  }

  @Override
  public void tell(Effect.OfCheckpoints news) {
    if (news instanceof Effect.CheckpointsTaken next) {
      taken.put(next.resource(), next);
    } else if (news instanceof Effect.Saved saved) {
      answered(saved.id(), null);
    } else if (news instanceof Effect.NotSaved not) {
      answered(not.id(), not.problem());
    }
  }

  @Override
  public void tellJob(Effect.ToJob news) {
    Active job = active.get(news.resource());
    if (job != null && news instanceof Effect.RunPermitted permit) {
      job.machine.permitted(
          new RunPermit(
              permit.waited(),
              permit.restoredAt(),
              permit.restoredApartAt(),
              permit.sinceLostLeases(),
              permit.waitsEndedAt()));
      job.step();
    } else if (job != null && news instanceof Effect.JobCleanedUp cleanup) {
      job.machine.cleanUp(cleanup.named(), now().wall(), now().nanos());
      job.step();
    } else if (job != null && news instanceof Effect.JobPaused pause) {
      job.machine.setPaused(pause.paused(), now().nanos());
    } else if (job != null && news instanceof Effect.RunGoesOn run) {
      job.goesOn = run.length();
    }
  }

  private void answered(long id, @Nullable String problem) {
    Active job = Objects.requireNonNull(saves.remove(id));
    if (problem != null && jobs.hasGraces() && process.untilForcedStop().isZero()) {
      job.machine.storeIsAway();
    }
    job.machine.saved(problem, now().nanos());
    job.step();
  }

  @Override
  public void interrupt(long id) {
    process.operations().interrupt(id);
  }

  @Override
  public void giveUp(long id) {
    process.operations().giveUp(id);
  }

  @Override
  public void askBegun(long id, Consumer<? super Input> mailbox) {
    process.operations().askBegun(id, mailbox);
  }

  @Override
  public void ask(long question, Consumer<? super Input> mailbox) {
    process.operations().ask(question, mailbox);
  }

  @Override
  public void revoke(Effect.RevokeActivation revocation) {
    process.operations().revoke(revocation);
  }

  private Moment now() {
    return process.clock().now();
  }

  /** A job may wait for a due time that has begun on a faster clock, or after crashes. */
  void requireOnTime() {
    if (!process.timeline().isOver()) {
      Duration usual = jobs.period.multipliedBy(5);
      active.forEach((id, job) ->
          SimulatedJobs.require(
              now().nanos() - job.beganNanos < usual.toNanos()
                  || job.latest.plus(usual).isAfter(now().wall()),
              "JobsGoOn",
              id + " has not run on " + process.name() + " since " + job.latest));
    }
  }

  private final class Active {
    final Effect.RunOperation start;
    final JobMachine machine;
    Runnable stopped = () -> {};
    Duration goesOn = Duration.ZERO;
    Instant latest;
    long beganNanos = now().nanos();
    private SimulatedJobs.@Nullable Call call;
    private boolean hasLeftARun;
    private long wakes;
    private List<String> ledger;

    Active(Effect.RunOperation start, JobRecord record, Duration waited) {
      this.start = start;
      this.machine =
          new JobMachine(
              jobs.rules(start.resource(), now().wall().minus(waited)),
              process.name(),
              record,
              List.of(),
              now().wall().minus(waited));
      this.ledger = record.ledger();
      JobStatus stored = JobStatus.of(record.checkpoints()).orElse(null);
      JobStatus.Run last = stored == null ? null : stored.last();
      this.latest =
          Ordering.natural()
              .max(last == null ? Instant.EPOCH : last.dueTime(), jobs.latest(start.resource()));
      if (stored != null) {
        noteHold(stored);
      }
    }

    private void noteHold(JobStatus status) {
      Instant held = status.setbacks().heldUntil();
      if (held != null && held.isAfter(latest)) {
        latest = held;
      }
    }

    void step() {
      machine.step(now().wall(), now().nanos(), untilInterrupt()).forEach(this::carryOut);
    }

    private Duration untilInterrupt() {
      return goesOn.isZero() || call == null || call.returned
          ? process.untilForcedStop()
          : Ordering.natural().max(Duration.ZERO, process.remaining().plus(goesOn));
    }

    private void carryOut(JobMachine.Effect effect) {
      if (effect instanceof JobMachine.Wake wake) {
        long number = ++wakes;
        long at = process.clock().driverNanosAt(now().nanos() + wake.after().toNanos());
        process
            .timeline()
            .after(
                at - process.timeline().nanos(),
                () -> {
                  if (number == wakes) {
                    step();
                  }
                });
      } else if (effect instanceof JobMachine.Save save) {
        saves.put(++lastSave, this);
        JobRecord record = save.record();
        ledger = record.ledger();
        noteHold(JobStatus.of(record.checkpoints()).orElseThrow());
        process.post(
            new Input.Save(
                lastSave,
                start.resource(),
                start.token(),
                record.checkpoints(),
                record.ledger(),
                record.grace()));
      } else if (effect instanceof JobMachine.Begin begin) {
        SimulatedJobs.require(
            !hasLeftARun, "RunsNeverOverlap", start.resource() + " keeps the token of a hung run");
        call = jobs.begins(start.resource(), process.name(), begin.run());
        beganNanos = now().nanos();
        latest = jobs.latest(start.resource());
        if (jobs.length != null) {
          endAfter(jobs.length.toNanos(), Result.SUCCEEDED);
        } else {
          long longest = jobs.period.toNanos() * (jobs.random.chance(0.1) ? 4 : 1) / 2;
          endWithin(longest, jobs.random.chance(0.2) ? Result.FAILED : Result.SUCCEEDED);
          if (jobs.application == null && jobs.random.chance(0.15)) {
            process.timeline().after(jobs.random.between(0, jobs.period.toNanos()), this::request);
          }
        }
      } else if (effect instanceof JobMachine.AskPermit) {
        process.post(new Input.PermitAsked(start.resource(), start.token(), null));
      } else if (effect instanceof JobMachine.ReturnPermit) {
        process.post(new Input.PermitReturned(start.resource(), start.token()));
      } else if (effect instanceof JobMachine.Interrupt && jobs.length == null) {
        // With a grace, some runs go on until the halt.
        endWithin(
            jobs.hasGraces() && jobs.random.chance(0.5)
                ? jobs.period.toNanos()
                : REACTS_WITHIN_NANOS,
            Result.INTERRUPTED);
      } else if (effect instanceof JobMachine.Warn warn && jobs.application != null) {
        process.post(
            new Input.JobWarns(
                start.resource(), start.token(), warn.warning().text(start.resource(), "")));
      } else if (effect instanceof JobMachine.Release && call != null && call.hangs) {
        process.post(new Input.ServiceReleased(start.resource(), start.token()));
      } else if (effect instanceof JobMachine.Restart) {
        process.post(new Input.JobAsksForRestart(start.resource(), start.token()));
      } else if (effect instanceof JobMachine.LeaveBehind && call != null) {
        // Only a later activation may overlap this run.
        call.returned = true;
        call.finished = machine.hasTimedOut();
        hasLeftARun = true;
      } else if (effect instanceof JobMachine.Fail fail) {
        process.post(new Input.ServiceFailed(start.resource(), start.token(), fail.reason()));
      } else if (effect instanceof JobMachine.Stopped) {
        active.remove(start.resource());
        stopped.run();
      }
    }

    /** An administrator asks for one open due time, or for all. */
    private void request() {
      List<OpenTimes> open = LedgerText.parse(ledger).open();
      if (open.isEmpty() || !active.containsValue(this) || !machine.takesRequests()) {
        return;
      }
      Instant one = jobs.random.chance(0.5) ? jobs.random.pick(open).last() : null;
      if (take(one) == null) {
        jobs.requested(start.resource(), one, now().wall());
        step();
      }
    }

    /** Returns why the job refuses a request, or null. */
    @Nullable String take(@Nullable Instant dueTime) {
      if (!machine.takesRequests()) {
        return "the job takes no request now";
      }
      try {
        machine.request(dueTime);
        return null;
      } catch (HaException refused) {
        return refused.getMessage();
      }
    }

    private void endWithin(long nanos, Result result) {
      endAfter(jobs.random.between(0, nanos), result);
    }

    private void endAfter(long nanos, Result result) {
      SimulatedJobs.Call ending = Objects.requireNonNull(call);
      ending.endsAtNanos = jobs.cluster.nanos() + nanos;
      process
          .timeline()
          .after(
              nanos,
              () -> {
                if (!ending.returned && !ending.hangs) {
                  ending.returned = true;
                  jobs.returned(process);
                  ending.finished = result != Result.INTERRUPTED;
                  if (result == Result.SUCCEEDED) {
                    jobs.succeeded(start.resource(), ending.run.dueTime());
                    machine.succeeded(now().wall());
                  } else {
                    Cause cause = result == Result.INTERRUPTED ? Cause.GAVE_UP : Cause.THREW;
                    machine.ended(
                        cause, false, List.of("it broke"), null, now().wall(), now().nanos());
                  }
                  step();
                }
              });
    }
  }
}
