package io.pacekeeper.simulator.invariant;

import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.StartOrder;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.testkit.store.DocumentChange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A resource starts only after the resources that its order constraints name have started or were
 * promoted.
 *
 * <p>It is enough that they had started when the order to start this one was given, and that no
 * order had been given since to stop them: they may have failed in the meantime, which nobody can
 * know at once. If several orders to start were given, one of them must satisfy this. Members of a
 * cloned group need the earlier members on the same node.
 *
 * <p>As in Pacemaker, a resource that an administrator keeps from being stopped counts as running,
 * also if its start has failed.
 */
public final class NothingStartsBeforeWhatItNeeds implements Invariant {
  private static final String ANYWHERE = "";

  /** An operation of a resource, and the node that it is to be on. */
  private record Need(Operation operation, String resource, String node) {
    Need on(String other) {
      return new Need(operation, resource, other);
    }

    /** Returns what undoes it. */
    Need undoing() {
      return new Need(
          operation == Operation.PROMOTE ? Operation.DEMOTE : Operation.STOP, resource, node);
    }
  }

  private record Done(Need need, long token) {}

  private final Map<String, List<Need>> needs = new HashMap<>();

  /** What is to have started on the same node. */
  private final Map<String, List<Need>> needsHere = new HashMap<>();

  /** What may be active several times, so that the end of one says nothing of the others. */
  private final Set<String> cloned = new HashSet<>();

  private final Map<Need, NavigableSet<Long>> ordered = new HashMap<>();
  private final Set<Done> done = new HashSet<>();

  /** The ordered stops and restarts that their node has given up before the stop began. */
  private final Set<Done> dropped = new HashSet<>();

  /** Who has done what it names, and has not undone it. */
  private final Map<Need, Set<String>> holding = new HashMap<>();

  /** The orders that named a start. */
  private final Map<Done, Set<Long>> named = new HashMap<>();

  /** Makes it for what a cluster is to run. */
  public NothingStartsBeforeWhatItNeeds(Collection<ResourceDefinition> declared) {
    SortedMap<String, ResourceDefinition> byId = new TreeMap<>();
    declared.forEach(definition -> byId.put(definition.id(), definition));
    Collection<ResourceDefinition> definitions = StartOrder.of(byId).definitions().values();
    for (ResourceDefinition definition : definitions) {
      List<Need> all = new ArrayList<>();
      List<Need> here = new ArrayList<>();
      if (definition.cloning() != null) {
        cloned.add(definition.id());
      }
      for (OrderConstraint order : definition.constraints().orders()) {
        if (order.kind() == OrderKind.MANDATORY) {
          boolean promoted = order.firstRole() == Role.PROMOTED;
          for (String first : named(order.first(), definition, definitions)) {
            all.add(need(promoted ? Operation.PROMOTE : Operation.START, first));
          }
        }
      }
      GroupMembership group = definition.group();
      for (ResourceDefinition other : definitions) {
        GroupMembership place = other.group();
        if (group != null
            && place != null
            && place.name().equals(group.name())
            && place.position() < group.position()) {
          (definition.cloning() == null ? all : here).add(need(Operation.START, other.id()));
        }
      }
      needs.put(definition.id(), all);
      needsHere.put(definition.id(), here);
    }
  }

  /**
   * Returns the resources that an order names. It is ignored within a cloned group, and an
   * interleaved clone waits for other clones only where they are on the same node.
   */
  private static List<String> named(
      String name, ResourceDefinition of, Collection<ResourceDefinition> definitions) {
    List<ResourceDefinition> named =
        definitions.stream().filter(one -> one.id().equals(name)).toList();
    if (named.isEmpty()) {
      named = definitions.stream().filter(one -> isIn(name, one)).toList();
    }
    GroupMembership group = of.group();
    return named.stream()
        .filter(one -> of.cloning() == null || group == null || !isIn(group.name(), one))
        .filter(one -> of.cloning() == null || !of.cloning().interleave() || one.cloning() == null)
        .map(ResourceDefinition::id)
        .toList();
  }

  private static boolean isIn(String group, ResourceDefinition definition) {
    GroupMembership membership = definition.group();
    return membership != null && membership.name().equals(group);
  }

  private static Need need(Operation operation, String resource) {
    return new Need(operation, InstanceName.resource(resource), ANYWHERE);
  }

  private static String node(String process) {
    return process.substring(0, process.indexOf('/'));
  }

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.Written written) {
      for (DocumentChange change : written.changes()) {
        OrdersDocument orders =
            change.key().kind() == Kind.ORDERS && change.after() != null
                ? change.after().as(OrdersDocument.class)
                : null;
        learn(change.key().node(), orders);
        if (change.after() != null && change.after().document() instanceof ReportDocument report) {
          forgetDroppedStops(change.key().node(), report);
        }
      }
    } else if (happening instanceof Happening.OperationEnded ended && ended.failure() == null) {
      Need need = need(ended.operation(), ended.resource());
      done.add(new Done(need, ended.token()));
      done.add(new Done(need.on(node(ended.process())), ended.token()));
      holding.computeIfAbsent(need, one -> new TreeSet<>()).add(ended.process());
    } else if (happening instanceof Happening.ProcessEnded ended) {
      holding.values().forEach(processes -> processes.remove(ended.process()));
    } else if (happening instanceof Happening.OperationBegan began
        && (began.operation() == Operation.STOP || began.operation() == Operation.DEMOTE)) {
      Need ending = need(began.operation(), began.resource()).on(node(began.process()));
      dropped.removeIf(one -> one.need().equals(ending) || one.need().undoing().equals(ending));
      undo(began.process(), Operation.PROMOTE, began.resource());
      if (began.operation() == Operation.STOP) {
        undo(began.process(), Operation.START, began.resource());
      }
    } else if (happening instanceof Happening.OperationBegan began
        && began.operation() == Operation.START) {
      for (Need need : needs.getOrDefault(InstanceName.resource(began.resource()), List.of())) {
        if (!isKeptAfterItsStart(need, began, world)) {
          require(need, began);
        }
      }
      for (Need need : needsHere.getOrDefault(began.resource(), List.of())) {
        requireHere(need, began);
      }
    }
  }

  private boolean isKeptAfterItsStart(Need need, Happening.OperationBegan began, World world) {
    Long start = newest(need, began.token());
    Stored config = world.stored(DocumentKey.CONFIG);
    Stored directives = world.stored(DocumentKey.DIRECTIVES);
    if (need.operation() != Operation.START
        || start == null
        || done.contains(new Done(need, start))
        || isUndone(need, start, began.token())
        || config == null
        || !(config.document() instanceof ConfigDocument configured)) {
      return false;
    }
    DirectivesDocument wanted =
        directives != null && directives.document() instanceof DirectivesDocument read
            ? read
            : DirectivesDocument.EMPTY;
    ResourceDefinition first =
        EffectiveResources.of(configured, wanted, Instant.EPOCH).definitions().get(need.resource());
    return first != null && (first.maintenance() || !first.managed());
  }

  private void undo(String process, Operation operation, String resource) {
    holding.getOrDefault(need(operation, resource), new TreeSet<>()).remove(process);
  }

  private void learn(String node, @Nullable OrdersDocument orders) {
    if (orders != null) {
      for (OrderedAction action : orders.actions()) {
        Need need = need(action.operation(), action.resource());
        for (Need each : List.of(need, need.on(node))) {
          ordered.computeIfAbsent(each, one -> new TreeSet<>()).add(action.token());
        }
        named
            .computeIfAbsent(new Done(need, action.token()), one -> new TreeSet<>())
            .add(orders.number().token());
      }
    }
  }

  /**
   * A node drops a stop that waits for a failed stop, and also the start that was to follow. The
   * node then reports that the resource still runs.
   */
  private void forgetDroppedStops(String node, ReportDocument report) {
    report
        .resources()
        .forEach((name, state) -> {
          Need stop = need(Operation.STOP, name).on(node);
          Long token = newest(stop, report.consumed().token());
          if (token != null
              && state.phase() == ResourceState.Phase.STARTED
              && state.token() < token) {
            dropped.add(new Done(stop, token));
            Need start = need(Operation.START, name).on(node);
            Long restart = newest(start, report.consumed().token());
            if (restart != null && restart >= token) {
              dropped.add(new Done(start, restart));
            }
          }
        });
  }

  private void require(Need need, Happening.OperationBegan began) {
    require(need, !holding.getOrDefault(need, Set.of()).isEmpty(), began);
  }

  private void requireHere(Need need, Happening.OperationBegan began) {
    boolean holds = holding.getOrDefault(need, Set.of()).contains(began.process());
    require(need.on(node(began.process())), holds, began);
  }

  private void require(Need need, boolean holds, Happening.OperationBegan began) {
    Need own = need(began.operation(), began.resource());
    Set<Long> orders = named.getOrDefault(new Done(own, began.token()), Set.of());
    if (!holds && orders.stream().noneMatch(order -> isMet(need, order))) {
      throw new InvariantViolation(
          NothingStartsBeforeWhatItNeeds.class,
          "%s starts %s with token %s, but the %s of %s that it needs%s is not done by any of the orders %s, or is to be undone"
              .formatted(
                  began.process(),
                  began.resource(),
                  began.token(),
                  need.operation(),
                  need.resource(),
                  need.node().equals(ANYWHERE) ? "" : " there",
                  orders));
    }
  }

  private boolean isMet(Need need, long order) {
    if (need.node().equals(ANYWHERE) && cloned.contains(need.resource())) {
      // One instance is enough, even if the newest one failed to start.
      return ordered.getOrDefault(need, new TreeSet<>()).headSet(order, true).stream()
          .anyMatch(token -> done.contains(new Done(need, token)));
    }
    Long newest = newest(need, order);
    while (newest != null && isDropped(need, newest)) {
      newest = newest(need, newest - 1);
    }
    return newest != null
        && done.contains(new Done(need, newest))
        && !isUndone(need, newest, order);
  }

  /** Returns whether it had been ordered that it is undone. */
  private boolean isUndone(Need need, long since, long order) {
    Long undoing = newest(need.undoing(), order);
    return undoing != null && undoing > since && !isDropped(need.undoing(), undoing);
  }

  private boolean isDropped(Need action, long token) {
    return dropped.stream()
        .filter(one -> one.token() == token)
        .anyMatch(one -> one.need().equals(action) || one.need().on(ANYWHERE).equals(action));
  }

  private @Nullable Long newest(Need need, long order) {
    return ordered.getOrDefault(need, new TreeSet<>()).floor(order);
  }
}
