package io.pacekeeper.core.admin;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.scheduler.explain.ScoreWords;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.whatif.ClusterSimulation;
import java.util.List;
import java.util.Set;

/**
 * An administrator's command, or one step of a command. All tools ({@code pk}, the web page, the
 * actuator and {@code ClusterAdmin}) express their commands as verbs, so that the same code
 * executes them.
 *
 * <p>See {@code docs/design/commands.md#one-implementation-for-all-tools}.
 */
@FunctionalInterface
public interface Verb {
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

  /**
   * Returns the actions that the cluster would take after this command, in the format of {@code pk
   * simulate}. Writes nothing.
   */
  default List<String> preview(ClusterView view, Requester caller) {
    return transition(view, Edits.after(view, plan(view, caller).writes()).cib());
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
   * Returns the actions of the scheduler's next decision, one per line. Where a node's higher score
   * is the reason for an action, the line says that the node "would then have" that score, because
   * the previewed change has not been made yet.
   */
  static List<String> transition(ClusterView view, Cib changed) {
    return ClusterSimulation.lines(changed, view.inspect(changed, ScoreWords.PREVIEW));
  }
}
