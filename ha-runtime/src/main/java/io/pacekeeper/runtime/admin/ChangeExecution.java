package io.pacekeeper.runtime.admin;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.ChangeRefusedException.Reason;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.core.admin.Goal;
import io.pacekeeper.core.admin.Plan;
import io.pacekeeper.core.admin.Requester;
import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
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
  private static final int MAX_ATTEMPTS = 10;
  private static final String STAYS = "what was stored stays in force";

  private final StoreConnection store;
  private final Requester caller;
  private final @Nullable Duration confirmationTimeout;
  private final Consumer<String> listener;
  private final DeadlockGuard guard;
  private final List<String> messages = new ArrayList<>();

  /** Whether anything was, or may have been, written. */
  private boolean changed;

  private boolean goesOn;
  private Plan.@Nullable Undo undo;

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
    this.store = store;
    this.caller = caller;
    this.confirmationTimeout = confirmationTimeout;
    this.listener = listener;
  }

  /**
   * Carries out a verb. If the thread is interrupted, it undoes the step, and sets the flag again.
   *
   * @throws ChangeRefusedException if nothing was changed
   * @throws HaException if it has failed later
   */
  public Change.Outcome run(Verb verb) {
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
          ConfirmationWait.await(
              store, plan.confirming(), confirmationTimeout, this::report, check);
        }
        if (plan.goal() != null) {
          await(plan.goal(), next.needsCheckpointsOf(), before, check);
        }
        next = plan.next();
      }
      return new Done(changed, List.copyOf(messages));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failure(new HaException("interrupted", e));
    } catch (DeadlockGuard.WaitEnded e) {
      throw e;
    } catch (RuntimeException e) {
      throw failure(e);
    } finally {
      guard.operations().endWait();
    }
  }

  /**
   * Returns whether {@link #run} stopped waiting for the change without undoing it. The cluster
   * then continues to carry the change out.
   */
  public boolean goesOn() {
    return goesOn;
  }

  /** Returns what the cluster would do after a verb. */
  List<String> preview(Verb verb) {
    try {
      return List.copyOf(verb.preview(readFor(verb), caller));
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
      Input.FromLayer answer = unsure(() -> store.commit(step.plan().transaction(step.before())));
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
        if (step.plan().isWrittenIn(unsure(reading(verb)))) {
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
      ClusterView view = read(reading(verb));
      // What is not reported yet may be the caller's own operation.
      if (!verb.isEarly(view)
          || guard.operations().current() != null
          || polling.elapsed().compareTo(caller.stepTimeout()) >= 0) {
        return view;
      }
      polling.pause(() -> guard.check(view, verb));
    }
  }

  private Supplier<ClusterView> reading(Verb verb) {
    return verb.needsCheckpoints()
        ? store::viewWithCheckpoints
        : () -> store.viewWithCheckpointsOf(verb.needsCheckpointsOf());
  }

  private ClusterView read(Supplier<ClusterView> reading) {
    try {
      return reading.get();
    } catch (HaException e) {
      goesOn = changed && undo == null;
      throw goesOn ? new HaException(e.getMessage() + "; " + STAYS, e) : e;
    }
  }

  /** Asks the store while a write is open. */
  private static <T> T unsure(Supplier<T> request) {
    try {
      return request.get();
    } catch (HaException e) {
      throw new HaException(
          e.getMessage() + "; the change may have been stored: check with pk history", e);
    }
  }

  private Step written(Step step) {
    undo = step.plan().undo();
    return step;
  }

  private void await(Goal goal, Set<String> checkpoints, ClusterView before, Runnable check)
      throws InterruptedException {
    known.addAll(goal.progress().apply(before).keySet());
    for (Polling polling = new Polling(store.waiting()); ; polling.pause(check)) {
      boolean isLast = polling.elapsed().compareTo(goal.timeout()) >= 0;
      ClusterView view = read(() -> store.viewWithCheckpointsOf(checkpoints));
      goal.progress()
          .apply(view)
          .forEach((key, line) -> {
            if (known.add(key)) {
              report(line);
            }
          });
      if (goal.reached().test(view)) {
        return;
      } else if (isLast) {
        Function<ClusterView, String> late = goal.late();
        if (late == null) {
          return;
        }
        goesOn = undo == null;
        throw new HaException(late.apply(view));
      }
    }
  }

  /** Undoes the step that has failed, and returns an exception that says what stays. */
  private RuntimeException failure(RuntimeException cause) {
    boolean interrupted = Thread.interrupted();
    try {
      String problem = interrupted ? "interrupted" : String.valueOf(cause.getMessage());
      Plan.Undo open = undo;
      if (open != null) {
        return new HaException(problem + (interrupted ? ": " : "; ") + undone(open), cause);
      } else if (changed && interrupted) {
        return new HaException("interrupted: " + STAYS, cause);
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
