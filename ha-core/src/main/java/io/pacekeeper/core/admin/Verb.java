package io.pacekeeper.core.admin;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.scheduler.explain.ActionReasons;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.whatif.ClusterSimulation;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * What an administrator asks for, or one step of it. {@code pk}, the web page, the actuator and
 * {@code ClusterAdmin} all create verbs, and leave the rest to the same code.
 *
 * <p>The public types of {@code ClusterAdmin} that stand for verbs are interfaces and not records,
 * because each new option would change a record's constructor.
 *
 * <p>See {@code docs/design/commands.md#one-implementation-for-all-tools}.
 */
@FunctionalInterface
public interface Verb {
  /** Follows the name of the node to which a preview says that a resource moves. */
  String HIGHER_THEN = " would then have a higher score";

  /**
   * Returns what to write, and what follows. It is called again with a newer view if somebody else
   * has written meanwhile.
   *
   * @throws io.pacekeeper.api.ChangeRefusedException if it must not be done
   */
  Plan plan(ClusterView view, Requester caller);

  /**
   * Returns whether it is too early to plan, because a living node has yet to say what it runs. The
   * driver then waits, and plans anyway when its time is up.
   */
  default boolean isEarly(ClusterView view) {
    return false;
  }

  /** Returns whether its view has to include all checkpoints. They are read before the rest. */
  default boolean needsCheckpoints() {
    return false;
  }

  /** Returns the instances whose checkpoints its views have to include, also those of its goal. */
  default Set<String> needsCheckpointsOf() {
    return Set.of();
  }

  /** Returns what the cluster would do, in the form of {@code pk simulate}. */
  default List<String> preview(ClusterView view, Requester caller) {
    return transition(Edits.after(view, plan(view, caller).writes()).cib(), view.now());
  }

  /** Returns a last step that only reports. */
  static Verb saying(String... messages) {
    return new Report(List.of(messages));
  }

  /** A last step that only reports, whatever the state of the cluster. */
  record Report(List<String> messages) implements Verb {
    @Override
    public Plan plan(ClusterView view, Requester caller) {
      return Plan.saying(messages.toArray(String[]::new));
    }
  }

  /**
   * Returns the actions of the next decision, one line each. The scores behind them are those after
   * the change, which an explanation does not show yet.
   */
  static List<String> transition(Cib cib, Instant now) {
    return ClusterSimulation.of(cib, List.of(), now).transition().stream()
        .map(line -> line.replace(ActionReasons.HIGHER_SCORE, HIGHER_THEN))
        .toList();
  }
}
