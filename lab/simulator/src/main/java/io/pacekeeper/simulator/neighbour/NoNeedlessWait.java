package io.pacekeeper.simulator.neighbour;

import io.pacekeeper.simulator.neighbour.Instance.State;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What could run is back within the documented times, and those of the operations that it needs.
 */
final class NoNeedlessWait {
  /** Seconds for reports, decisions and orders, and the longest restartDelay. */
  private static final int REACTION = 15;

  private static final int RETRY = 30;

  /** Seconds for a place among the starts: the timeout of one start. */
  private static final int TURN = 20;

  private final Facts facts;
  private final Verdicts verdicts;

  NoNeedlessWait(Facts facts, Verdicts verdicts) {
    this.facts = facts;
    this.verdicts = verdicts;
  }

  /** Call it once a second. */
  void look() {
    if (!facts.unnoticed().isEmpty()) {
      return;
    }
    for (Service service : facts.workload.services()) {
      List<Instance> waiting = facts.of(service).stream().filter(this::waits).toList();
      if (!waiting.isEmpty() && !waitsForItself(service)) {
        waiting.forEach(this::judge);
      }
    }
  }

  private boolean waits(Instance one) {
    return (one.state == State.DOWN || one.state == State.FAILED)
        && facts.now() - one.failedAt > RETRY
        && !facts.nodesFor(one).isEmpty();
  }

  private void judge(Instance one) {
    if (lacksWhatItNeeds(one)
        || awaitsDependents(one)
        || lacksRoom(one)
        || restartsWithClone(one)) {
      return;
    }
    Service needs = one.service.needs();
    boolean round =
        needs != null
            && facts.of(needs).stream().anyMatch(it -> it.balancing && it.state == State.STARTING);
    // One round of moves can have more starts than a node has places.
    if (round ? one.queued < 2 * TURN : one.queued < TURN && isCrowded(any -> true)) {
      one.queued++;
    } else if (takesTurnsWithSuspects(one)) {
      verdicts.excepts(Exemption.SUSPECTS_START_APART, ++one.excused >= REACTION);

    } else if (++one.idle == REACTION) {
      verdicts.fail(
          NoNeedlessWait.class,
          "%s could run, but is down since %s s; under way: %s"
              .formatted(
                  one,
                  Math.round(one.downSince),
                  facts.all().stream()
                      .filter(Instance::isChanging)
                      .collect(
                          Collectors.groupingBy(
                              it -> it.service.id() + " " + it.state + " on " + it.node,
                              TreeMap::new,
                              Collectors.counting()))));
    }
  }

  private boolean takesTurnsWithSuspects(Instance one) {
    List<Instance> suspects = facts.suspects();
    return (suspects.contains(one)
            || (one.isRetried() && suspects.stream().anyMatch(it -> it.state != State.RUNNING)))
        && facts.all().stream().anyMatch(it -> it.state == State.STARTING);
  }

  /** Shards take turns with each other. */
  private boolean waitsForItself(Service service) {
    return service.isSharded()
        && isCrowded(
            node -> facts.of(service).stream().anyMatch(it -> it.isChanging() && it.isOn(node)));
  }

  private boolean isCrowded(Predicate<String> where) {
    List<Instance> busy = facts.all().stream().filter(Instance::isChanging).toList();
    int batch = facts.workload.batch();
    // A restart takes two places of the batch.
    return facts.living.stream()
        .filter(where)
        .anyMatch(node ->
            batch > 0
                ? busy.size() >= batch / 3
                : busy.stream().filter(it -> it.isOn(node)).count()
                    >= facts.workload.threads() * 7L / 8);
  }

  private boolean lacksWhatItNeeds(Instance one) {
    Service with = one.service.ties().with();
    if (with != null && !facts.of(with).get(0).goesOn()) {
      return true;
    }
    Service needs = one.service.needs();
    if (needs == null) {
      return false;
    }
    if (needs.isClone() && one.service.isClone()) {
      return !facts.get(needs.id(), one.node).goesOn();
    }
    List<Instance> all = facts.of(needs);
    return all.stream().noneMatch(Instance::goesOn) || all.stream().anyMatch(this::isAwaited);
  }

  private boolean isAwaited(Instance first) {
    if (first.service.isClone()) {
      return first.state == State.STARTING;
    }
    return (first.state == State.STARTING || (first.state == State.DOWN && !lacksRoom(first)))
        && (!first.isRetried() || first.failedStarts.isEmpty())
        && !first.balancing;
  }

  /** What has lost this instance stops before it is started again. A run is not waited for. */
  private boolean awaitsDependents(Instance one) {
    boolean whole = facts.of(one.service).stream().noneMatch(Instance::goesOn);
    return facts.all().stream()
        .anyMatch(it ->
            it.state == State.STOPPING
                && it.service.kind() != Service.Kind.JOB
                && it.service.dependsOn(one.service)
                && (whole || (one.service.isClone() && it.isOn(one.node))));
  }

  /** Others that need a node may get the room first. */
  private boolean lacksRoom(Instance one) {
    if (one.service.memory() == 0) {
      return false;
    }
    List<Instance> homeless =
        facts.all().stream()
            .filter(it -> (!it.isActive() || it.mayStop) && !facts.nodesFor(it).isEmpty())
            .toList();
    int free = facts.openNodes().stream().mapToInt(node -> facts.free(node, any -> true)).sum();
    if (free < Facts.memory(homeless.stream())) {
      return true;
    }
    int demand = Facts.memory(homeless.stream().filter(it -> !it.service.isSharded()));

    return !one.service.isSharded()
        && (facts.nodesFor(one).stream()
                .noneMatch(node -> facts.free(node, it -> !it.service.isSharded()) >= demand)
            || facts.nodesFor(one).stream()
                .anyMatch(node ->
                    isCleared(node, demand)
                        && (facts.isMoved(one, node::equals)
                            || facts.nodesFor(one).stream()
                                .noneMatch(other ->
                                    !one.failedStarts.containsKey(other)
                                        && facts.free(other, any -> true) >= demand))));
  }

  /** Returns whether stops are making room that a node lacks. */
  private boolean isCleared(String node, int demand) {
    return facts.free(node, any -> true) < demand
        && facts.all().stream().anyMatch(it -> it.isOn(node) && it.mayStop);
  }

  /**
   * Returns whether it restarts in place with an instance of a clone, behind no slow stop of
   * others.
   */
  private boolean restartsWithClone(Instance one) {
    Service clone = one.service.needs();
    if (clone == null
        || !clone.isClone()
        || !facts.isOpen(one.node)
        || !facts.get(clone.id(), one.node).mayStop) {
      return false;
    }
    List<Instance> stops =
        facts.all().stream()
            .filter(it ->
                it.state == State.STOPPING && it.isOn(one.node) && it.service.dependsOn(clone))
            .filter(it -> it.service.kind() != Service.Kind.JOB)
            .toList();
    return !stops.isEmpty()
        && stops.stream().noneMatch(it -> it.stopsSlowly && !it.service.equals(one.service));
  }
}
