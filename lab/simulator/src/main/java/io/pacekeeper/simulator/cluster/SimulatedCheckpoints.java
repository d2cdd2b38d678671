package io.pacekeeper.simulator.cluster;

import com.google.common.base.Strings;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.state.PromotionPolicies;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.testkit.time.ProcessTimeline;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What the services of one process do with checkpoints. They save in their start, in their stop, at
 * random in between, and too late.
 */
final class SimulatedCheckpoints {
  /** A save takes ten seconds at most, by a clock that may be slow. */
  private static final long ANSWERED_WITHIN_NANOS = 11_000_000_000L;

  private final SimulatedCluster cluster;
  private final String process;
  private final ProcessTimeline timeline;
  private final Consumer<Input> mailbox;
  private final SeededRandom random;
  private final Map<String, Effect.CheckpointsTaken> taken = new HashMap<>();

  /** The start or promotion that owns the checkpoints of each instance. */
  private final Map<String, Effect.RunOperation> owners = new HashMap<>();

  private final Map<Long, Input.Save> open = new HashMap<>();
  private long lastId;
  private int pauses;

  SimulatedCheckpoints(
      SimulatedCluster cluster, String process, ProcessTimeline timeline, Consumer<Input> mailbox) {
    this.cluster = cluster;
    this.process = process;
    this.timeline = timeline;
    this.mailbox = mailbox;
    this.random = cluster.random().fork();
  }

  /** Gives a resource checkpoints, if the cluster uses them and the resource can have them. */
  void declare(ResourceDefinition definition) {
    boolean possible =
        definition.agent() == null
            && (!definition.isAnonymousClone()
                || (definition.isPromotable() && PromotionPolicies.of(definition).max() == 1));
    if (possible && cluster.savesEvery() != null) {
      mailbox.accept(new Input.CheckpointsWanted(definition.id()));
    }
  }

  void paused() {
    pauses++;
  }

  void tell(Effect.OfCheckpoints news) {
    if (news instanceof Effect.CheckpointsTaken next) {
      taken.put(next.resource(), next);
      return;
    }
    long id = news instanceof Effect.Saved saved ? saved.id() : ((Effect.NotSaved) news).id();
    Input.Save save = Objects.requireNonNull(open.remove(id), "a save was answered twice");
    cluster.happen(
        new Happening.SaveAnswered(
            process, save.resource(), save.token(), mark(save.token(), id), news));
  }

  /** Returns what was taken for an operation that has just been asked for, or null. */
  Effect.@Nullable CheckpointsTaken takenFor(Effect.RunOperation operation) {
    return taken.remove(operation.resource());
  }

  void began(Effect.RunOperation operation, Effect.@Nullable CheckpointsTaken given) {
    if (given != null) {
      cluster.happen(
          new Happening.CheckpointsReceived(
              process, operation.resource(), operation.token(), given.values()));
      owners.put(operation.resource(), operation);
      keepSaving(operation);
    }
  }

  void ended(Effect.RunOperation operation) {
    Effect.RunOperation owner = owners.get(operation.resource());
    if (owner != null
        && (operation.operation() == Operation.STOP
            || (operation.operation() == Operation.DEMOTE
                && owner.operation() == Operation.PROMOTE))) {
      owners.remove(operation.resource());
      save(owner);
    }
  }

  private void keepSaving(Effect.RunOperation owner) {
    save(owner);
    Duration every = cluster.savesEvery();
    if (every != null && !every.isZero() && owner.equals(owners.get(owner.resource()))) {
      timeline.after(
          random.chance(0.2) ? 0 : random.between(0, 2 * every.toNanos()), () -> keepSaving(owner));
    }
  }

  private void save(Effect.RunOperation owner) {
    long id = ++lastId;
    String mark = mark(owner.token(), id);
    Input.Save save =
        new Input.Save(
            id,
            owner.resource(),
            owner.token(),
            Map.of(Happening.SaveAnswered.LAST, mark, "key" + random.below(3), mark),
            /* ledger= */ null,
            Duration.ZERO);
    open.put(id, save);
    mailbox.accept(save);
    int pausesBefore = pauses;
    timeline.after(
        ANSWERED_WITHIN_NANOS,
        () -> {
          if (open.containsKey(id) && pauses == pausesBefore) {
            throw new IllegalStateException(
                process + " has no answer to the save " + mark + " of " + save.resource());
          }
        });
  }

  private static String mark(long token, long id) {
    return Strings.padStart(Long.toHexString(token), 16, '0') + "." + (100_000_000 + id);
  }
}
