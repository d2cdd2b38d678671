package io.pacekeeper.simulator.invariant;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.AssignedNodes;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.status.Forecast;
import io.pacekeeper.testkit.store.DocumentChange;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Once all faults have ended, the cluster runs every resource that it can, as often as configured
 * and with colocated resources on the same node. Then it comes to rest and writes only leases. The
 * simulation checks this one at the end.
 */
public final class HealedClusterRestsAndServes implements Invariant {
  private final Map<String, Set<String>> served = new TreeMap<>();
  private final Map<String, Set<String>> promoted = new TreeMap<>();
  private long restsSinceNanos;
  private Supplier<String> lastWrite = () -> "nothing";

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.OperationEnded ended) {
      ended(ended);
    } else if (happening instanceof Happening.OperationBegan began
        && began.operation() == Operation.STOP) {
      processes(began.resource()).remove(began.process());
      promoted(began.resource()).remove(began.process());
    } else if (happening instanceof Happening.ProcessEnded ended) {
      served.values().forEach(processes -> processes.remove(ended.process()));
      promoted.values().forEach(processes -> processes.remove(ended.process()));
    } else if (happening instanceof Happening.Written written) {
      for (DocumentChange change : written.changes()) {
        if (change.key().kind() != Kind.LEASE) {
          restsSinceNanos = world.nanos();
          lastWrite = written::describe;
        }
      }
    }
  }

  /**
   * Returns what keeps the cluster from serving and resting, or null if it does.
   *
   * @param resources what it is to run
   * @param nodes how many nodes it has, each of which has all the code
   * @param rest for how long nothing must have been written
   */
  public @Nullable String missing(
      Collection<ResourceDefinition> resources, int nodes, Duration rest, World world) {
    for (ResourceDefinition resource : resources) {
      String missing = missing(resource, nodes);
      if (missing == null) {
        missing = apart(resource, resources);
      }
      if (missing != null) {
        return missing;
      }
    }
    String stale = stalePublication(world);
    if (stale != null) {
      return stale;
    }
    return world.nanos() - restsSinceNanos < rest.toNanos() ? "it wrote " + lastWrite.get() : null;
  }

  /** Returns what a node shows of a service that is not active there; null if there is nothing. */
  private @Nullable String stalePublication(World world) {
    Map<String, Set<String>> servedOn = new TreeMap<>();
    served.forEach((name, processes) ->
        processes.forEach(process ->
            servedOn.computeIfAbsent(world.nodeOf(process), node -> new TreeSet<>()).add(name)));
    for (Map.Entry<String, Set<String>> node : servedOn.entrySet()) {
      Stored stored = world.stored(DocumentKey.member(node.getKey()));
      MemberDocument member = stored == null ? null : stored.as(MemberDocument.class);
      if (member != null && !node.getValue().containsAll(member.published().keySet())) {
        return "%s shows %s, and serves %s"
            .formatted(node.getKey(), member.published(), node.getValue());
      }
    }
    return null;
  }

  /**
   * Returns what differs from what the scheduler makes of the documents, or null if nothing does.
   * For a cluster of which it is not known what can run, because its declarations contradict each
   * other.
   *
   * @param rest for how long nothing must have been written
   */
  public @Nullable String difference(
      Collection<Stored> documents, Instant now, Duration rest, World world) {
    if (world.nanos() - restsSinceNanos < rest.toNanos()) {
      return "it wrote " + lastWrite.get();
    }
    ClusterView view = ClusterView.of(documents, now);
    Forecast forecast = view.forecast();
    if (!forecast.actions().isEmpty()) {
      return "it has to " + forecast.actions() + "; warnings " + view.status().warnings();
    }
    for (String name : served.keySet()) {
      if (!processes(name).isEmpty() && !forecast.assignment().containsKey(name)) {
        return name + " is active, but it should not be";
      }
    }
    for (Map.Entry<String, String> place : forecast.assignment().entrySet()) {
      Set<String> expected = AssignedNodes.of(forecast.assignment(), place.getKey());
      Set<String> active = new TreeSet<>();
      processes(place.getKey()).forEach(process -> active.add(world.nodeOf(process)));
      // What has a place may wait there for something that cannot run.
      boolean waits = mayWait(place.getKey(), view.cib()) && expected.containsAll(active);
      if (!active.equals(expected) && !waits) {
        return place.getKey() + " is active on " + active + ", but it should be on " + expected;
      }
    }
    return null;
  }

  private static boolean mayWait(String name, Cib cib) {
    ResourceDefinition resource = cib.resources().get(InstanceName.resource(name));
    GroupMembership group = resource == null ? null : resource.group();
    return cib.resources().values().stream()
        .filter(one -> one.equals(resource) || (group != null && isIn(group.name(), one)))
        .flatMap(one -> one.constraints().orders().stream())
        .anyMatch(
            order -> order.kind() == OrderKind.MANDATORY || isSomeInstance(order.first(), cib));
  }

  /**
   * Returns whether any order after a resource waits for some of its instances, as in Pacemaker.
   */
  private static boolean isSomeInstance(String first, Cib cib) {
    ResourceDefinition resource = cib.resources().get(first);
    return resource != null && resource.cloning() != null && resource.cloning().min() > 0;
  }

  private static boolean isIn(String group, ResourceDefinition resource) {
    return resource.group() != null && resource.group().name().equals(group);
  }

  private @Nullable String missing(ResourceDefinition resource, int nodes) {
    ClonePolicy cloning = resource.cloning();
    String id = resource.id();
    if (cloning == null) {
      return wrong(id, "served", processes(id), 1);
    }
    int wanted = Math.min(cloning.max() == 0 ? nodes : cloning.max(), nodes * cloning.nodeMax());
    if (!cloning.globallyUnique()) {
      String missing = wrong(id, "served", processes(id), Math.min(wanted, nodes));
      PromotionPolicy promotion = cloning.promotion();
      return missing != null || promotion == null
          ? missing
          : wrong(id, "promoted", promoted(id), Math.min(promotion.max(), nodes));
    }
    for (int instance = 0; instance < wanted; instance++) {
      String name = InstanceName.of(id, instance);
      String missing = wrong(name, "served", processes(name), 1);
      if (missing != null) {
        return missing;
      }
    }
    return null;
  }

  private static @Nullable String wrong(
      String name, String how, Set<String> processes, int wanted) {
    return processes.size() == wanted
        ? null
        : name + " is " + how + " by " + processes + " instead of " + wanted;
  }

  /** Returns what belongs together and is apart. */
  private @Nullable String apart(
      ResourceDefinition resource, Collection<ResourceDefinition> resources) {
    for (ColocationConstraint with : resource.constraints().colocations()) {
      Set<String> other =
          with.withRole() == Role.PROMOTED ? promoted(with.with()) : processes(with.with());
      if (with.score() >= Score.INFINITY && !other.containsAll(processes(resource.id()))) {
        return resource.id() + " is apart from " + with.with() + ", which is on " + other;
      }
    }
    GroupMembership group = resource.group();
    for (ResourceDefinition other : resources) {
      if (group != null
          && other.group() != null
          && other.group().name().equals(group.name())
          && !processes(other.id()).equals(processes(resource.id()))) {
        return resource.id() + " is apart from " + other.id() + " of its group";
      }
    }
    return null;
  }

  private void ended(Happening.OperationEnded ended) {
    boolean succeeded = ended.failure() == null;
    switch (ended.operation()) {
      case START -> {
        if (succeeded) {
          processes(ended.resource()).add(ended.process());
        }
      }
      case PROMOTE -> {
        if (succeeded) {
          promoted(ended.resource()).add(ended.process());
        }
      }
      case STOP -> {
        processes(ended.resource()).remove(ended.process());
        promoted(ended.resource()).remove(ended.process());
      }
      case DEMOTE -> promoted(ended.resource()).remove(ended.process());
      case MONITOR -> {
        // That it is well changes nothing.
      }
    }
  }

  private Set<String> promoted(String resource) {
    return promoted.computeIfAbsent(resource, id -> new TreeSet<>());
  }

  private Set<String> processes(String resource) {
    return served.computeIfAbsent(resource, id -> new TreeSet<>());
  }
}
