package io.pacekeeper.simulator.neighbour;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.World;
import io.pacekeeper.simulator.neighbour.Instance.State;
import io.pacekeeper.testkit.store.DocumentChange;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Each stop follows from a fault, request or move of that instance or of what it needs, evens
 * shards out, or makes room that is needed. A preference moves nothing under a run. No healthy node
 * is ended, and none is overbooked.
 */
final class NoNeedlessStop {
  /** Seconds until the DC knows what has happened. */
  private static final int NEWS = 3;

  private final Facts facts;
  private final Verdicts verdicts;

  NoNeedlessStop(Facts facts, Verdicts verdicts) {
    this.facts = facts;
    this.verdicts = verdicts;
  }

  /** Judges a happening before the facts have it. */
  void check(Happening happening, World world) {
    if (happening instanceof Happening.Written written) {
      written.changes().forEach(this::check);
    } else if (happening instanceof Happening.OperationBegan began) {
      String node = world.nodeOf(began.process());
      Instance one = facts.get(began.resource(), node);
      if (began.operation() == Operation.STOP) {
        stops(one, "its node has decided so");
      } else if (began.operation() == Operation.START
          && facts.free(node, any -> true) < one.service.memory()) {
        fail("the start of " + one.name + " overbooks " + node);
      }
    } else if (happening instanceof Happening.ProcessEnded ended
        && !facts.leaving.contains(world.nodeOf(ended.process()))) {
      fail(ended.describe());
    }
  }

  /** A stop is judged when it is ordered, because its reason may be gone when it begins. */
  private void check(DocumentChange change) {
    Document document = change.after() == null ? null : change.after().document();
    String node = change.key().node();
    if (document instanceof LeaseDocument lease
        && lease.state() == LeaseDocument.State.ENDING
        && facts.living.contains(node)) {
      fail(node + " is taken for wedged");
    } else if (document instanceof OrdersDocument orders) {
      for (OrderedAction action : orders.actions()) {
        Instance one = facts.get(action.resource(), node);
        if (action.operation() == Operation.STOP
            && one.isOn(node)
            && action.token() > one.token
            && !action.whenIdle()) {
          stops(one, action.reason());
        }
      }
    }
  }

  /** Notes which instances have a reason to stop. */
  void look() {
    for (Service service : facts.workload.services()) {
      Service needs = service.boundTo();
      boolean lost = needs != null && facts.of(needs).stream().noneMatch(Instance::goesOn);

      for (Instance one : facts.of(service)) {
        one.mayStop |=
            one.isActive()
                && (lost
                    || one.state == State.FAILED
                    || !facts.isOpen(one.node)
                    || facts.disabled.contains(service)
                    || facts.isMoved(one, target -> !target.equals(one.node))
                    || followsItsUnit(one)
                    || losesItsNeighbour(one));
      }
    }
  }

  /**
   * What has to be together goes with its first service, and leaves a node on which one cannot
   * start.
   */
  private boolean followsItsUnit(Instance one) {
    Service with = one.service.ties().with();
    return (with != null && !facts.of(with).get(0).isOn(one.node))
        || (with != null && facts.of(with).get(0).mayStop)
        || facts.unit(one).stream()
            .anyMatch(it -> it != one && it.failedStarts.containsKey(one.node));
  }

  /**
   * Returns whether it, or something that it needs, prefers another node, and no run depends on
   * that.
   */
  private boolean followsPreference(Instance one) {
    Instance job = facts.of(facts.workload.job()).get(0);
    List<Instance> unit = facts.unit(one);
    boolean underRun =
        facts.inRun.getAsBoolean()
            && !job.mayStop
            && unit.stream()
                .anyMatch(it ->
                    it == job || (one.service.isSingle() && job.service.dependsOn(it.service)));
    return !underRun
        && (unit.stream()
                .map(it -> it.service.ties().prefers())
                .anyMatch(node ->
                    !node.equals(one.node)
                        && (facts.isOpen(node) || facts.unnoticed().contains(node)))
            || unit.stream()
                .map(it -> it.service.boundTo())
                .filter(needs -> needs != null && !needs.leader().equals(one.service.leader()))
                .anyMatch(needs -> followsPreference(facts.of(needs).get(0))));
  }

  private boolean losesItsNeighbour(Instance one) {
    Service needs = one.service.boundTo();
    if (needs == null || !needs.isClone()) {
      return false;
    }
    Instance local = facts.get(needs.id(), one.node);
    return local.mayStop && !local.isRetried();
  }

  private void stops(Instance one, String reason) {
    if (!one.mayStop && one.state != State.FAILED) {
      look();
      if (!one.mayStop
          && !followsPreference(one)
          && facts.unit(one).stream().noneMatch(this::makesRoom)) {
        one.balancing = evensOut(one);
        if (!one.balancing) {
          fail(one + " has no reason to stop; the cluster says: " + reason);
        }
      }
    }
    one.mayStop = true;
    one.toldToStop = true;
  }

  private boolean evensOut(Instance one) {
    List<Instance> shards = facts.of(one.service);
    ToLongFunction<String> count =
        node -> shards.stream().filter(it -> it.isOn(node) && !it.toldToStop).count();
    // Any shard without a node may be on its way to this one.
    long own =
        count.applyAsLong(one.node)
            + shards.stream().filter(it -> !it.balancing && (!it.isActive() || it.mayStop)).count();
    Service needs = one.service.needs();
    return one.service.isSharded()
        && (needs == null
            || facts.of(needs).stream()
                .anyMatch(it -> it.isActive() || facts.now() - it.checkedAt < NEWS))
        && shards.stream()
            .noneMatch(
                it -> it.isRetried() && it.state == State.DOWN && facts.now() - it.failedAt > NEWS)
        && shards.stream()
                    .filter(it -> it.balancing && !it.failedStarts.containsKey(it.node))
                    .count()
                * 10
            < shards.size()
        && Stream.concat(facts.openNodes().stream(), facts.unnoticed().stream())
            .anyMatch(node -> !node.equals(one.node) && own - count.applyAsLong(node) >= 2);
  }

  /**
   * Shards and lower priorities give way to services that fit nowhere, and anything to what an
   * administrator moves.
   */
  private boolean makesRoom(Instance one) {
    List<Instance> homeless =
        facts.all().stream()
            .filter(it ->
                !it.service.isSharded()
                    && (!it.isActive() || it.mayStop)
                    && facts.nodesFor(it).contains(one.node))
            .toList();
    int demand = Facts.memory(homeless.stream());
    if (room(one.node) < demand
        && homeless.stream()
            .anyMatch(it ->
                facts.isMoved(it, one.node::equals)
                    || ((one.service.isSharded() || outranks(it, one))
                        && facts.nodesFor(it).stream()
                            .noneMatch(node ->
                                !it.failedStarts.containsKey(node) && room(node) >= demand)))) {
      return true;
    }
    Service needs = one.service.boundTo();
    return needs != null
        && facts.of(needs).stream()
            .filter(it -> it.goesOn() && (!needs.isClone() || it.isOn(one.node)))
            .limit(1)
            .anyMatch(it -> (!needs.isSharded() || needs.needs() != null) && makesRoom(it));
  }

  private static boolean outranks(Instance one, Instance other) {
    return one.service.leader().ties().priority() > other.service.leader().ties().priority();
  }

  private int room(String node) {
    return facts.free(node, it -> !it.toldToStop)
        - Facts.memory(facts.expectedOn(node).filter(it -> it.service.isSharded()));
  }

  private void fail(String what) {
    verdicts.fail(NoNeedlessStop.class, what);
  }
}
