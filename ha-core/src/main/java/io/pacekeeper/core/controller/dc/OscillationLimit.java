package io.pacekeeper.core.controller.dc;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.cib.SchedulerInput;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.history.HistoryWriter;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.Notices;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Transition;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a resource from moving endlessly. Endless moves can arise when a decision changes the
 * scheduler's next input, for example if a service lowers its promotion score whenever it is
 * promoted.
 *
 * <p>If a resource is stopped or demoted on the same node {@code move-limit} times within an hour,
 * although nothing failed or changed, the DC keeps it where it is.
 *
 * <p>Only healthy instances are kept in place. Stopped ones still start, and failed ones are
 * recovered.
 *
 * <p>The DC counts the stops and demotions of each resource, and resets the counts when there is a
 * new reason to move:
 *
 * <ul>
 *   <li>When a node joins or goes, or the configuration changes, all counts are reset.
 *   <li>When a resource fails or calls {@code release()}, the counts are reset for that resource
 *       and for those tied to it by a constraint, a group or capacity. A start that fails again on
 *       a retry is not a new reason, and resets nothing.
 * </ul>
 *
 * <p>See {@code docs/design/scheduler.md#endless-moves}.
 */
final class OscillationLimit {
  /** How far back stops and demotions count. */
  private static final long PERIOD = Duration.ofHours(1).toNanos();

  private final NodeIdentity self;
  private final Outbox out;
  private final Notices notices;
  private final HistoryWriter history;
  private final Map<Ending, Deque<Long>> endings = new HashMap<>();
  private final SortedSet<String> left = new TreeSet<>();
  private final MoveTriggers triggers = new MoveTriggers();
  private @Nullable Circumstances circumstances;

  /** A stop or demotion of something on a node. */
  private record Ending(Operation operation, String name, String node) {}

  /** Everything that is a reason for all resources to move if it changes. */
  private record Circumstances(
      ConfigDocument config,
      DirectivesDocument directives,
      EffectiveResources effective,
      Map<String, NodeCircumstances> nodes) {}

  private record NodeCircumstances(
      Membership membership,
      boolean leaving,
      @Nullable NodeDocument settings,
      @Nullable String incarnation,
      Map<String, String> health,
      boolean standbyByFailure) {
    static NodeCircumstances of(NodeFacts facts) {
      MemberDocument member = facts.member();
      NodeDocument settings = facts.node();
      Map<String, String> health = new HashMap<>();
      if (member != null) {
        health.putAll(member.attributes());
        if (settings != null) {
          health.putAll(settings.transients().of(member.incarnation()));
        }
        health.keySet().removeIf(name -> !name.startsWith("#health"));
      }
      return new NodeCircumstances(
          facts.membership(),
          facts.leaving(),
          settings == null ? null : settings.withoutRatings(),
          member == null ? null : member.incarnation(),
          health,
          facts.resources().values().stream()
              .map(ResourceState::failure)
              .anyMatch(failure -> failure != null && failure.onFail() == OnFail.STANDBY));
    }
  }

  OscillationLimit(NodeIdentity self, Outbox out, Notices notices, HistoryWriter history) {
    this.self = self;
    this.out = out;
    this.notices = notices;
    this.history = history;
  }

  /** A decision has kept these resources where they are. */
  void leave(Set<String> staying) {
    if (left.addAll(staying)) {
      tell();
    }
  }

  /** Forgets the stops of the resources that have a new reason to move. */
  void look(Draft draft) {
    SchedulerInput input = draft.input();
    Map<String, NodeCircumstances> nodes = new HashMap<>();
    input.nodes().forEach((node, each) -> nodes.put(node, NodeCircumstances.of(each)));
    // Any change of these circumstances resets the counts. The record of where each service was
    // last promoted is left out, because it changes whenever a primary moves. An endlessly moving
    // primary would otherwise never reach the limit.
    Circumstances now =
        new Circumstances(
            input.config(),
            input.directives().withPrimaries(List.of(), List.of()),
            draft.effective.withoutLastPrimaries(),
            nodes);
    Set<String> affected = triggers.look(draft.effective, input.nodes());
    if (!now.equals(circumstances)) {
      circumstances = now;
      endings.clear();
      left.clear();
      notices.setRestless(left, null);
    } else if (!affected.isEmpty()) {
      endings.keySet().removeIf(ending -> affected.contains(InstanceName.resource(ending.name())));
      if (left.removeAll(affected)) {
        showLeft();
      }
    }
  }

  /** Returns the resources that would be stopped or demoted once more than they may be. */
  Set<String> in(Transition transition, Draft draft, Moment now) {
    int limit = draft.effective.options().transition().moveLimit();
    if (limit <= 0) {
      return Set.of();
    }
    SortedMap<String, NodeFacts> facts = draft.input().nodes();
    SortedSet<String> restless = new TreeSet<>();
    for (Transition.Action action : transition.actions()) {
      if (action instanceof ResourceAction it && isHealthy(it, facts.get(it.node()))) {
        String resource = InstanceName.resource(it.resource());
        Ending ending = new Ending(it.operation(), it.resource(), it.node());
        if (left.contains(resource) || times(ending, now) >= limit) {
          restless.add(resource);
        }
      }
    }
    return restless;
  }

  /** Returns whether an action would end what runs well or is on its way to that. */
  private static boolean isHealthy(ResourceAction action, @Nullable NodeFacts node) {
    ResourceState state = node == null ? null : node.resources().get(action.resource());
    if (state == null || (state.phase() != Phase.STARTED && state.phase() != Phase.STARTING)) {
      return false;
    }
    Stage stage = state.promotion().stage();
    return action.operation() == Operation.STOP
        || (action.operation() == Operation.DEMOTE
            && (stage == Stage.PROMOTED || stage == Stage.PROMOTING));
  }

  private int times(Ending ending, Moment now) {
    Deque<Long> times = endings.getOrDefault(ending, new ArrayDeque<>());
    while (!times.isEmpty() && now.nanos() - times.getFirst() > PERIOD) {
      times.removeFirst();
    }
    return times.size();
  }

  /** These orders have been written. */
  void ordered(OrderNumber number, SortedMap<String, OrdersDocument> orders, Moment now) {
    orders.forEach((node, document) -> {
      for (OrderedAction action : document.actions()) {
        boolean ends =
            action.operation() == Operation.STOP || action.operation() == Operation.DEMOTE;
        // A node may refuse a stop for an idle job, and the DC then tries again.
        if (ends
            && !action.whenIdle()
            && action.token() == number.token()
            && !isRetried(action.resource(), node)) {
          endings
              .computeIfAbsent(
                  new Ending(action.operation(), action.resource(), node),
                  ending -> new ArrayDeque<>(1))
              .add(now.nanos());
        }
      }
    });
  }

  /** The retries of an instance also end what needs that instance on its node. */
  private boolean isRetried(String name, String node) {
    return triggers.isRetried(name, node)
        || (circumstances != null
            && triggers.hasAny()
            && circumstances.effective().graph().neededOnItsNode(name).stream()
                .anyMatch(need -> triggers.isRetried(need, node)));
  }

  private void tell() {
    showLeft();
    out.publish(new ClusterEvent.Warned(self.node(), describeLeft(), Warning.Kind.DECISION));
    history.decision(describeLeft());
  }

  private void showLeft() {
    notices.setRestless(
        left,
        left.isEmpty() ? null : "this node is the DC, and found a problem: " + describeLeft());
  }

  private String describeLeft() {
    return "%s moved or restarted again and again although nothing had failed or changed, and %s left as %s until something changes: see pk resource explain %s"
        .formatted(
            String.join(", ", left),
            left.size() == 1 ? "is" : "are",
            left.size() == 1 ? "it is" : "they are",
            left.first());
  }
}
