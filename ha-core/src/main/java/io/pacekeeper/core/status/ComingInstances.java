package io.pacekeeper.core.status;

import com.google.common.collect.Maps;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.whatif.PlayedCib;
import io.pacekeeper.core.whatif.PlayedDecision;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Predicts how many instances the cluster will soon have without an administrator's help. The
 * status needs this to tell a move from an outage: between a move's stop and its start, the stored
 * documents show only that the instance is not running. So this class simulates the scheduler's
 * next decisions, and stops as soon as it has the answer.
 *
 * <p>See {@code docs/design/failures.md#failed-means-that-somebody-has-to-act}.
 */
final class ComingInstances {
  private final Cib cib;

  /** What a change of release holds back until it has stopped. Then the DC replaces or drops it. */
  private final Set<String> replaced;

  private final Progress progress;
  private final Instant now;
  private final Map<PossibleInstances.Key, Integer> counts = new HashMap<>();
  private @Nullable Iterator<PlayedDecision> decisions;

  ComingInstances(Cib cib, Set<String> withheld, Progress progress, Instant now) {
    this.replaced =
        !withheld.isEmpty()
                && withheld.stream().allMatch(id -> canStop(id, cib))
                && progress.hasJustRun(withheld)
            ? withheld
            : Set.of();
    this.cib = cib;
    this.progress = progress;
    this.now = now;
  }

  /** Returns how many of the wanted instances will be active; 0 if the cluster is not at work. */
  int of(String resource, boolean promoted, int wanted) {
    PossibleInstances.Key key = new PossibleInstances.Key(resource, promoted);
    try {
      while (counts.getOrDefault(key, 0) < wanted && decisions().hasNext()) {
        PlayedCib played = decisions().next().played();
        PossibleInstances.count(played.cib())
            .forEach((one, count) -> counts.merge(one, count, Math::max));
        if (played.lines().isEmpty()) {
          decisions = Collections.emptyIterator();
        }
      }
    } catch (RuntimeException | StackOverflowError undecided) {
      // The status is needed most when nothing can be decided.
      decisions = Collections.emptyIterator();
    }
    return Math.min(wanted, counts.getOrDefault(key, 0));
  }

  /** Returns whether a start or promotion has failed, and has not succeeded since. */
  static boolean hasFailedToActivate(ResourceState state) {
    Failure last = state.failure();
    return last != null
        && switch (last.operation()) {
          case START -> state.phase() != Phase.STARTED;
          case PROMOTE -> state.promotion().stage() != PromotionState.Stage.PROMOTED;
          default -> false;
        };
  }

  private static boolean canStop(String id, Cib cib) {
    ResourceDefinition definition = cib.resources().get(id);
    boolean managed = definition == null || cib.manages(definition);
    return cib.nodes().values().stream()
        .allMatch(node ->
            node.instances(id)
                .filter(state -> state.phase().isPossiblyActive())
                .allMatch(
                    state -> managed && !node.maintenance() && state.phase() != Phase.BLOCKED));
  }

  private Iterator<PlayedDecision> decisions() {
    if (decisions == null) {
      decisions = Collections.emptyIterator();
      if (progress.goesOn()) {
        Cib expected = cib.withNodes(Maps.transformValues(cib.nodes(), this::expected));
        decisions = PlayedDecision.sequence(expected, now, Scheduler::scheduleUnguarded).iterator();
      }
    }
    return decisions;
  }

  /** Returns a node that has answered all questions, and cannot run what it has failed to run. */
  private NodeState expected(NodeState node) {
    SortedSet<String> code = new TreeSet<>(node.agents());
    code.addAll(replaced);
    SortedMap<String, ResourceState> states = new TreeMap<>(node.resources());
    node.resources()
        .forEach((name, state) -> {
          if (hasFailedToActivate(state) || new FailingInstances(cib, now).has(name, node)) {
            code.remove(InstanceName.resource(name));
            if (state.phase() != Phase.FAILED && state.phase() != Phase.BLOCKED) {
              states.put(name, state.after(Operation.STOP));
            }
          } else if (state.phase() == Phase.UNKNOWN && state.failedProbe() == null) {
            states.put(name, state.after(Operation.STOP));
          }
        });
    return new NodeState(
        node.name(),
        node.membership() == Membership.PENDING ? Membership.ONLINE : node.membership(),
        node.standby(),
        node.maintenance(),
        node.leaving(),
        node.attributes(),
        code,
        states,
        node.obstacle(),
        node.capacity(),
        node.released(),
        node.lastingScores(),
        node.restarting());
  }
}
