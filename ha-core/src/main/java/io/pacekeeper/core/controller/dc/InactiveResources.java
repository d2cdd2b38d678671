package io.pacekeeper.core.controller.dc;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.SchedulerDecision;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Triggers a warning when resources have been inactive for 30 s. The warning explains why they do
 * not run.
 *
 * <p>This class only emits {@link Effect.Explain}. A background thread computes the explanation,
 * because the controller must stay free to renew the lease.
 */
final class InactiveResources {
  /** Lets a node restart, and the nodes of a cluster start or shut down one after the other. */
  private static final long GRACE = Duration.ofSeconds(30).toNanos();

  private final Map<String, Long> deadlines = new HashMap<>();
  private List<?> explained = List.of();

  /**
   * Looks at a decision without orders, which no failover waits for. Returns when to look again.
   */
  long look(
      Draft draft, SchedulerDecision decision, List<Stored> documents, Outbox out, Moment now) {
    Cib cib = draft.cib();
    Set<String> inactive = inactive(cib);
    deadlines.keySet().retainAll(inactive);
    inactive.forEach(id -> deadlines.putIfAbsent(id, now.nanos() + GRACE));
    Set<String> overdue =
        Set.copyOf(Maps.filterValues(deadlines, at -> now.nanos() - at >= 0).keySet());
    // An explanation costs decisions, and most changes, such as the run of a job, do not affect it.
    List<?> facts =
        overdue.isEmpty()
            ? List.of()
            : List.of(
                overdue,
                cib.resources(),
                cib.options(),
                cib.tickets(),
                draft.members(),
                Set.copyOf(Maps.filterValues(cib.nodes(), NodeState::standby).keySet()),
                decision.decided().assignment());
    if (!facts.equals(explained)) {
      explained = facts;
      out.add(
          new Effect.Explain(overdue, documents, draft.number.term(), decision.node(), now.wall()));
    }
    return deadlines.values().stream()
        .filter(at -> now.nanos() - at < 0)
        .reduce(Long.MAX_VALUE, WakeTimes::earlier);
  }

  /** Returns the resources that have no started instance, or lack a shard or a primary. */
  private static Set<String> inactive(Cib cib) {
    Multiset<String> started = HashMultiset.create();
    for (NodeState node : cib.nodes().values()) {
      node.resources()
          .forEach((name, state) -> {
            ResourceDefinition definition = cib.resources().get(InstanceName.resource(name));
            if (definition != null
                && state.phase() == Phase.STARTED
                && (!definition.isPromotable() || state.promotion().stage() == Stage.PROMOTED)) {
              started.add(definition.id());
            }
          });
    }
    return Maps.filterValues(
            cib.resources(),
            one ->
                started.count(one.id())
                    < (one.isSharded() ? Objects.requireNonNull(one.cloning()).max() : 1))
        .keySet();
  }
}
