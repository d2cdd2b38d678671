package io.pacekeeper.core.admin;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Transition;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One step of a change. Its parts are carried out in the order of the components.
 *
 * @param writes what is written, in one transaction; may be empty
 * @param messages what to report once it is written
 * @param confirming the nodes that have to confirm it, or null if it forbids nothing
 * @param goal what to wait for, or null
 * @param next the next step, or null
 * @param undo what to do if the change fails before the next step is written, or null
 */
public record Plan(
    List<Transaction.Step> writes,
    List<String> messages,
    @Nullable Predicate<String> confirming,
    @Nullable Goal goal,
    @Nullable Verb next,
    @Nullable Undo undo) {
  /**
   * How a step is taken back.
   *
   * @param done ends the message of the failure if the step was taken back
   * @param leftover ends it if that has failed, too
   */
  public record Undo(Verb verb, String done, String leftover) {}

  public Plan {
    writes = List.copyOf(writes);
    messages = List.copyOf(messages);
  }

  /** Returns a step that writes nothing. */
  public static Plan saying(String... messages) {
    return new Plan(List.of(), List.of(messages), null, null, null, null);
  }

  static Plan writing(List<Transaction.Step> writes, List<String> messages) {
    return new Plan(writes, messages, null, null, null, null);
  }

  /** Returns the transaction of a step that writes, and was planned from this view. */
  public Transaction transaction(ClusterView view) {
    return new Transaction(writes).restingOnLeases(key -> ClusterLookup.stored(view, key));
  }

  /** Returns whether the cluster shows these writes, for a caller who has got no answer. */
  public boolean isWrittenIn(ClusterView view) {
    return writes.stream()
        .allMatch(step -> isWritten(step, ClusterLookup.stored(view, step.key())));
  }

  private static boolean isWritten(Transaction.Step step, @Nullable Stored stored) {
    return switch (step) {
      case Transaction.Set set -> stored != null && includes(stored.document(), set.document());
      case Transaction.Create create ->
          stored != null && includes(stored.document(), create.document());
      case Transaction.Check _ -> true;
      case Transaction.Delete _ -> stored == null;
    };
  }

  /** The DC may have acted on a write already, and replaced the document. */
  private static boolean includes(@Nullable Document stored, Document written) {
    if (stored instanceof DirectivesDocument now && written instanceof DirectivesDocument own) {
      return now.changes().stream().anyMatch(note -> note.equals(own.change()));
    } else if (stored instanceof TermDocument now && written instanceof TermDocument own) {
      return now.term() >= own.term();
    }
    return written.equals(stored);
  }

  /** Returns what is left of this step once it is written. */
  public Plan afterWrite() {
    return new Plan(List.of(), List.of(), confirming, goal, next, undo);
  }

  Plan confirmedBy(Predicate<String> nodes) {
    return new Plan(writes, messages, nodes, goal, next, undo);
  }

  /** Returns the same step, which goes on with another one after it has reached a goal. */
  public Plan awaiting(Goal wanted, @Nullable Verb afterwards) {
    return new Plan(writes, messages, confirming, wanted, afterwards, undo);
  }

  /** Returns the same step, which waits only if the caller has asked for that. */
  Plan awaitingIfAsked(Requester caller, Function<Duration, Goal> wanted, String... reached) {
    Duration timeout = caller.timeout();
    return timeout == null ? this : awaiting(wanted.apply(timeout), Verb.saying(reached));
  }

  Plan then(Verb afterwards) {
    return new Plan(writes, messages, confirming, goal, afterwards, undo);
  }

  Plan undoneBy(Verb verb, String done, String leftover) {
    return new Plan(writes, messages, confirming, goal, next, new Undo(verb, done, leftover));
  }

  /** Returns whether the goal cannot be reached before an operation of a resource has returned. */
  public boolean waitsFor(String resource, Operation operation, ClusterView view) {
    if (goal == null) {
      return false;
    }
    return (operation != Operation.MONITOR && goal.needs().test(resource))
        || Edits.after(view, writes).transition().actions().stream()
            .anyMatch(any ->
                any instanceof Transition.ResourceAction action
                    && !action.activates()
                    && InstanceName.resource(action.resource()).equals(resource));
  }
}
