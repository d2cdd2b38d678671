package io.pacekeeper.runtime.admin;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.ChangeRefusedException.Reason;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.core.admin.Aftermath;
import io.pacekeeper.core.admin.Goal;
import io.pacekeeper.core.admin.JobRuns;
import io.pacekeeper.core.admin.Plan;
import io.pacekeeper.core.admin.Requester;
import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.Ending;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Executes one administrator's change step by step, and undoes a step that fails. Use an instance
 * only once, on one thread.
 *
 * <p>While it waits for the cluster, it polls the store at growing intervals. A watch would not
 * save reads, because it would fire at each renewal of a lease.
 */
public final class ChangeExecution {
  /** All changes write the directives, so one may lose against each of many others. */
  private static final int MAX_ATTEMPTS = 100;

  private static final String STAYS = "what was stored stays in force";

  private final StoreConnection store;
  private final ChangeViews views;
  private final Requester caller;
  private final @Nullable Duration confirmationTimeout;
  private final Consumer<String> listener;
  private final DeadlockGuard guard;
  private final RecordedAction action;
  private final List<String> messages = new ArrayList<>();

  /** How many of the messages came before the end of the last wait. */
  private int beforeOutcome;

  /** Whether anything was, or may have been, written. */
  private boolean changed;

  private Ending ending = Ending.FAILED;

  /** What the last wait has left of the caller's timeout. */
  private Duration timeLeft = Duration.ZERO;

  private Plan.@Nullable Undo undo;

  /** Null until a step waits for resources to start or stop. */
  private @Nullable Aftermath aftermath;

  /** The keys of the progress that is no news any more. */
  private final Set<Object> known = new HashSet<>();

  private record Done(boolean changed, List<String> messages) implements Change.Outcome {}

  /** A step that was written, and the cluster as it was before. */
  private record Step(Plan plan, ClusterView before) {}

  /** What is left of a step that was written. */
  private record Rest(Plan plan, Set<String> needsCheckpointsOf) implements Verb {
    @Override
    public Plan plan(ClusterView view, Requester caller) {
      return plan;
    }
  }

  /**
   * Prepares a change.
   *
   * @param confirmationTimeout how long nodes have to confirm it; null for as long as their leases
   *     last
   * @param listener receives each message at once
   */
  public ChangeExecution(
      StoreConnection store,
      Requester caller,
      @Nullable Duration confirmationTimeout,
      Consumer<String> listener) {
    this(store, caller, confirmationTimeout, listener, DeadlockGuard.NONE);
  }

  ChangeExecution(
      StoreConnection store,
      Requester caller,
      @Nullable Duration confirmationTimeout,
      Consumer<String> listener,
      DeadlockGuard guard) {
    this.guard = guard;
    this.action = new RecordedAction(store, caller);
    this.store = store;
    this.views = new ChangeViews(store);
    this.caller = caller;
    this.confirmationTimeout = confirmationTimeout;
    this.listener = listener;
  }

  /** Reuses the decisions of a view that the caller has just read, such as for a preview. */
  public ChangeExecution following(ClusterView view) {
    views.beginWith(view);
    return this;
  }

  /**
   * Carries out a verb. If the thread is interrupted, it undoes the step, and sets the flag again.
   *
   * @throws ChangeRefusedException if nothing was changed
   * @throws HaException if it has failed later
   */
  public Change.Outcome run(Verb verb) {
    if (verb instanceof Rest) {
      action.resume();
    }
    try {
      Change.Outcome outcome = carryOut(verb);
      action.conclude(ending, String.join("; ", messages.subList(beforeOutcome, messages.size())));
      return outcome;
    } catch (DeadlockGuard.WaitEnded e) {
      throw e; // A stop is about to time out, so there is no time for a write.
    } catch (HaException e) {
      action.conclude(ending, String.valueOf(e.getMessage()));
      throw e;
    }
  }

  private Change.Outcome carryOut(Verb verb) {
    try {
      ClusterView before = null;
      for (Verb next = verb; next != null; ) {
        if (next instanceof Verb.Report last) {
          last.messages().forEach(this::report); // Without a read, which could still fail.
          break;
        }
        Step step = write(next);
        Plan plan = step.plan();
        if (before == null || !plan.writes().isEmpty()) {
          before = step.before();
        }
        plan.messages().forEach(this::report);
        Verb rest = new Rest(plan.afterWrite(), next.needsCheckpointsOf());
        Runnable check = () -> guard.check(step.before(), rest);
        guard
            .operations()
            .beginWait((id, operation) -> plan.waitsFor(id, operation, step.before()));
        if (plan.confirming() != null) {
          confirm(plan.confirming(), check);
        }
        if (plan.goal() != null) {
          await(plan.goal(), next.needsCheckpointsOf(), before, check);
          beforeOutcome = messages.size();
        }
        next = plan.next();
      }
      ending = Ending.DONE;
      lastWords().forEach(this::report);
      return new Done(changed, List.copyOf(messages));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw concluded(failure(new HaException("interrupted", e)));
    } catch (DeadlockGuard.WaitEnded e) {
      ending = Ending.UNFINISHED;
      throw e;
    } catch (RuntimeException e) {
      throw concluded(failure(e));
    } finally {
      guard.operations().endWait();
    }
  }

  /** Returns how the change has ended, once {@link #run} has returned or thrown. */
  public Ending ending() {
    return ending;
  }

  /** Returns a warning for each run of a job that a verb would interrupt. It changes nothing. */
  public List<String> runWarnings(Verb verb, ClusterView view) {
    Set<String> jobs = JobRuns.stoppedBy(verb, view, caller);
    return jobs.isEmpty() ? List.of() : JobRuns.warnings(jobs, views.readWithCheckpointsOf(jobs));
  }

  /** Returns what the cluster would do after a verb, and which runs that would interrupt. */
  List<String> preview(Verb verb) {
    try {
      ClusterView view = readFor(verb);
      List<String> lines = new ArrayList<>(verb.preview(view, caller));
      lines.addAll(runWarnings(verb, view));
      return List.copyOf(lines);
    } catch (DeadlockGuard.WaitEnded e) {
      throw new HaException(String.valueOf(e.getMessage()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new HaException("interrupted", e);
    }
  }

  private void report(String message) {
    messages.add(message);
    listener.accept(message);
  }

  /** Plans and writes a step, again if somebody else has written meanwhile. */
  private Step write(Verb verb) throws InterruptedException {
    ClusterView view = readFor(verb);
    List<Step> unanswered = new ArrayList<>();
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      for (Step earlier : unanswered) {
        if (earlier.plan().isWrittenIn(view)) {
          return written(earlier); // It has arrived late.
        }
      }
      Step step = new Step(verb.plan(view, caller), view);
      guard.requireMayWait(step.plan(), view);
      if (step.plan().writes().isEmpty()) {
        return written(step);
      }
      store.requireNoOlderMember();
      boolean changedBefore = changed;
      Plan.Undo undoBefore = undo;
      // Until the store says otherwise, the write may take effect.
      changed = true;
      undo = step.plan().undo() == null ? undo : step.plan().undo();
      Input.FromLayer answer =
          unsure(() -> store.commit(action.transaction(step.plan(), step.before())));
      if (answer instanceof Input.Committed) {
        return written(step);
      } else if (!(answer instanceof Input.Uncertain)) {
        changed = changedBefore;
        undo = undoBefore;
      }
      if (answer instanceof Input.Refused refused) {
        throw new ChangeRefusedException(Reason.NOT_ALLOWED, refused.reason());
      }
      if (answer instanceof Input.Uncertain) {
        if (step.plan().isWrittenIn(unsure(() -> views.readFor(verb)))) {
          return written(step);
        } else if (step.plan().undo() != null) {
          // It may be there under another write, and the next plan would take it for somebody
          // else's.
          write(step.plan().undo().verb());
        } else {
          unanswered.add(step);
        }
      }
      view = readFor(verb);
    }
    throw new HaException(
        "the cluster could not be changed in %s attempts: other clients keep changing it"
            .formatted(MAX_ATTEMPTS));
  }

  private ClusterView readFor(Verb verb) throws InterruptedException {
    Polling polling = new Polling(store.waiting());
    while (true) {
      ClusterView view = read(() -> views.readFor(verb));
      // What is not reported yet may be the caller's own operation.
      if (!verb.isEarly(view)
          || guard.operations().current() != null
          || polling.elapsed().compareTo(caller.stepTimeout()) >= 0) {
        return view;
      }
      polling.pause(() -> guard.check(view, verb));
    }
  }

  private ClusterView read(Supplier<ClusterView> reading) {
    try {
      return reading.get();
    } catch (HaException e) {
      noteOutage();
      throw changed && undo == null ? new HaException(e.getMessage() + "; " + STAYS, e) : e;
    }
  }

  private void noteOutage() {
    ending = changed || aftermath != null ? Ending.UNKNOWN : Ending.FAILED;
  }

  /** Asks the store while a write is open. */
  private <T> T unsure(Supplier<T> request) {
    try {
      return request.get();
    } catch (HaException e) {
      noteOutage();
      throw new HaException(
          e.getMessage() + "; the change may have been stored: check with pk history", e);
    }
  }

  private Step written(Step step) {
    undo = step.plan().undo();
    return step;
  }

  private void confirm(Predicate<String> nodes, Runnable check) {
    // The wait throws if its time is up, and the request then stays in force.
    ending = Ending.UNFINISHED;
    ConfirmationWait.await(
        store, nodes, confirmationTimeout, this::report, check, this::noteOutage);
    ending = Ending.FAILED;
  }

  private void await(Goal goal, Set<String> checkpoints, ClusterView before, Runnable check)
      throws InterruptedException {
    known.addAll(goal.progress().apply(before).keySet());
    Goal.Subjects subjects = goal.subjects();
    if (subjects != null) {
      aftermath = aftermath == null ? new Aftermath(before) : aftermath;
      aftermath.awaits(subjects);
    }
    for (Polling polling = new Polling(store.waiting()); ; polling.pause(check)) {
      boolean isLast = polling.elapsed().compareTo(goal.timeout()) >= 0;
      ClusterView view = read(() -> views.readWithCheckpointsOf(checkpoints));
      timeLeft = caller.stepTimeout().minus(polling.elapsed());
      if (aftermath != null) {
        aftermath.see(view);
      }
      goal.progress()
          .apply(view)
          .forEach((key, line) -> {
            if (known.add(key)) {
              report(line);
            }
          });
      if (goal.reached().test(view)) {
        if (aftermath != null && subjects != null) {
          aftermath.reached(subjects);
        }
        return;
      } else if (isLast) {
        Function<ClusterView, String> late = goal.late();
        if (late == null) {
          return;
        }
        timeLeft = Duration.ZERO;
        ending = undo == null ? Ending.UNFINISHED : Ending.FAILED;
        throw new HaException(late.apply(view));
      }
    }
  }

  /** Returns where things run now, and what the change has cost. */
  private List<String> lastWords() {
    return aftermath == null || Thread.currentThread().isInterrupted()
        ? List.of()
        : new AftermathWait(views, store.waiting(), caller, guard)
            .lines(aftermath, ending, timeLeft);
  }

  /** Adds the rest of the outcome to the message of a change that has not succeeded. */
  private RuntimeException concluded(RuntimeException failure) {
    if (ending == Ending.UNKNOWN) {
      return new HaException("the outcome is unknown: " + failure.getMessage(), failure);
    }
    List<String> words =
        failure instanceof HaException && ending != Ending.REFUSED ? lastWords() : List.of();
    return words.isEmpty()
        ? failure
        : new HaException(failure.getMessage() + "; " + String.join("; ", words), failure);
  }

  /** Undoes the step that has failed, and returns an exception that says what stays. */
  private RuntimeException failure(RuntimeException cause) {
    boolean interrupted = Thread.interrupted();
    try {
      String problem = interrupted ? "interrupted" : String.valueOf(cause.getMessage());
      Plan.Undo open = undo;
      if (open != null) {
        Ending verdict = ending == Ending.UNKNOWN && !interrupted ? ending : Ending.FAILED;
        String left = undone(open);
        ending = verdict;
        return new HaException(problem + (interrupted ? ": " : "; ") + left, cause);
      } else if (changed && interrupted) {
        ending = Ending.UNFINISHED;
        return new HaException("interrupted: " + STAYS, cause);
      } else if (!changed && cause instanceof ChangeRefusedException) {
        ending = Ending.REFUSED;
      }
      // A refusal would promise that nothing has changed.
      return changed && cause instanceof ChangeRefusedException refusal
          ? new HaException(
              "the earlier steps are done, but the next one is refused: " + refusal.obstacle(),
              cause)
          : cause;
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private String undone(Plan.Undo open) {
    try {
      write(open.verb());
      return open.done();
    } catch (HaException e) {
      return open.leftover();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return open.leftover();
    }
  }
}
