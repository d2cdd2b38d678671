package io.pacekeeper.simulator.cluster;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.core.admin.AddClaim;
import io.pacekeeper.core.admin.Claimable;
import io.pacekeeper.core.admin.EndClaims;
import io.pacekeeper.core.admin.Plan;
import io.pacekeeper.core.admin.Requester;
import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.simulator.invariant.Happening;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Changes a simulated cluster with the production code of {@code pk}'s commands, which the code
 * calls verbs. A real command may write to the store, wait for the cluster, and write again. This
 * class makes only the first write, as if {@code pk} were killed right after it. A refused command
 * is a normal outcome, and no error.
 *
 * <p>Documents are written without a command only if no command exists for the change, or to repair
 * damaged documents at the end of a simulation.
 */
public final class SimulatedAdministrator {
  /** The name of a client of the store whose writes are those of an administrator. */
  public static final String CLIENT = "pk";

  private final SimulatedCluster cluster;
  private int attempts;

  /** A step that was written, and who asked for it. */
  public record Step(Plan plan, Requester caller) {}

  SimulatedAdministrator(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns the verb that claims a state for good, or ends all claims to it. */
  public static Verb claim(Claimable state, String name, boolean wanted) {
    return wanted
        ? new AddClaim(state, List.of(name), null, "", null)
        : new EndClaims(state, List.of(name), null, true);
  }

  /** Puts a node in standby or takes it out again. Returns false if that is refused. */
  public boolean standby(String node, boolean wanted) {
    return attempt(claim(Claimable.STANDBY, node, wanted)) != null;
  }

  /** Writes the first step of a verb. Returns null if the verb is refused. */
  public @Nullable Step attempt(Verb verb) {
    return attempt(verb, cluster.wall());
  }

  /** The same, for an administrator whose clock shows another time. */
  public @Nullable Step attempt(Verb verb, Instant now) {
    String id = "change" + ++attempts;
    return attempt(verb, new Requester("somebody", "pk", null, id, ZoneOffset.UTC, null), now);
  }

  private @Nullable Step attempt(Verb verb, Requester caller, Instant now) {
    ClusterView view = ClusterView.of(cluster.store().readAll(), now);
    Plan plan;
    try {
      plan = verb.plan(view, caller);
    } catch (ChangeRefusedException refusal) {
      cluster.happen(new Happening.Said("pk", "refused: " + refusal.getMessage()));
      return null;
    }
    if (!plan.writes().isEmpty()) {
      cluster.store().commit(plan.transaction(view));
    }
    return new Step(plan, caller);
  }

  /** Undoes a step that has an undo, as a caller does who is interrupted. */
  public void undo(Step step) {
    attempt(Objects.requireNonNull(step.plan().undo()).verb(), step.caller(), cluster.wall());
  }
}
