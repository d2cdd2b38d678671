package io.pacekeeper.simulator.costs.play;

import io.pacekeeper.simulator.costs.draw.Draw;
import io.pacekeeper.simulator.costs.draw.Service;
import io.pacekeeper.simulator.costs.draw.Shape;
import io.pacekeeper.simulator.costs.tally.Cost;
import io.pacekeeper.simulator.costs.tally.Costs;
import io.pacekeeper.simulator.costs.tally.Family;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The costs of a play so far. The services report what happens to them, and the product is asked
 * nothing, so a wrong status cannot hide a cost. Whoever changes an instance first calls {@link
 * #settle}, which books the idle time up to that moment.
 */
final class Accounts {
  private final Draw draw;
  private final Timeline time;
  private final Map<Cost, Double> amounts = new TreeMap<>();
  private final Set<Agent> open = new CopyOnWriteArraySet<>();
  private final Map<Service, String> places = new ConcurrentHashMap<>();
  private double settled;

  Accounts(Draw draw, Timeline time) {
    this.draw = draw;
    this.time = time;
  }

  synchronized void pay(Family family, @Nullable Service payer) {
    if (time.counts()) {
      Cost cost = new Cost(family, payer == null ? null : payer.id());
      amounts.merge(cost, 1.0, Double::sum);
      time.event("    costs " + cost);
    }
  }

  synchronized void settle() {
    double until = Math.min(time.now(), Draw.SECONDS);
    if (until <= settled) {
      return;
    }
    for (Service service : draw.services()) {
      amounts.merge(
          new Cost(Family.IDLE, service.id()),
          (until - settled) * (1 - working(service)),
          Double::sum);
    }
    settled = until;
  }

  /** Returns the share of a service that does useful work: of its shards, or else 1 or 0. */
  private double working(Service service) {
    if (service.shape() == Shape.JOB) {
      return 1; // A job pays for missed runs instead.
    }
    Service needed = service.needs();
    if (needed != null && working(needed) == 0) {
      return 0;
    }
    double shards =
        (double) serving(service).filter(Agent::isWell).map(Agent::shard).distinct().count();
    return service.shape() == Shape.SHARDS ? shards / Shape.SHARD_COUNT : shards;
  }

  boolean allWork() {
    return draw.services().stream().allMatch(service -> working(service) == 1);
  }

  /** Returns the started instances of a service, without replicas. */
  Stream<Agent> serving(Service service) {
    return open.stream().filter(agent -> agent.serves(service));
  }

  void opened(Agent agent) {
    open.add(agent);
  }

  boolean isOpen(Agent agent) {
    return open.contains(agent);
  }

  void closed(Agent agent) {
    open.remove(agent);
  }

  /** Ends the instances of a dead node, which get no stop. */
  void lost(String node) {
    settle();
    open.removeIf(agent -> agent.node().equals(node));
  }

  void place(Service service, String node) {
    places.put(service, node);
  }

  /** Returns the node on which a service, its primary or its first shard has last begun to work. */
  String placeOf(Service service) {
    return places.getOrDefault(service, "node1");
  }

  synchronized Costs costs() {
    SortedMap<Cost, Integer> rounded = new TreeMap<>();
    amounts.forEach((cost, amount) -> rounded.put(cost, (int) Math.round(amount)));
    return new Costs(rounded);
  }
}
