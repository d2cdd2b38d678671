package io.pacekeeper.simulator.neighbour;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.neighbour.Service.Kind;
import io.pacekeeper.simulator.neighbour.Service.Ties;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a cluster runs, and its limits.
 *
 * @param services each after what it needs
 * @param capacity the memory of a node; 0 if it does not count
 * @param batch the batch-limit; 0 for none
 */
record Workload(List<Service> services, int capacity, int threads, int batch) {
  static Workload draw(SeededRandom random) {
    int shards = random.pick(List.of(12, 12, 30, 30, 30, 60, 60, 60, 60, 200, 320));
    int unit = random.chance(0.6) ? 1 : 0;
    Service pool = new Service("pool", Kind.CLONE, 0, unit, 2, 1, null);
    Service db = new Service("db", Kind.SINGLE, 0, 2 * unit, 3, 1, null, placed(random, 0));
    Service setup = new Service("setup", Kind.SINGLE, 0, 0, 1, 1, null);
    boolean oneWay = random.chance(0.25);
    Service tenant =
        new Service(
            "tenant",
            Kind.SHARDS,
            shards,
            unit,
            random.pick(List.of(0, 2, 15)),
            random.pick(List.of(0, 0, 2, shards > 60 ? 5 : 50)),
            oneWay ? setup : oneOrNone(random, pool, db),
            new Ties(null, 0, oneWay, 0, ""));
    List<Service> all = new ArrayList<>(List.of(pool, db, setup, tenant));
    if (random.chance(0.3)) {
      all.add(new Service("feed", Kind.SHARDS, 20, unit, 2, 1, oneOrNone(random, pool, tenant)));
    }
    if (random.chance(0.3)) {
      all.add(new Service("cache", Kind.CLONE, 0, unit, 1, 1, oneOrNone(random, pool, db)));
    }
    Service api =
        new Service("api", Kind.SINGLE, 0, unit, 1, 1, oneOrNone(random, tenant, pool, db, db));
    Service gate = new Service("gate", Kind.SINGLE, 0, unit, 1, 1, api);
    Service ledger =
        new Service("ledger", Kind.SINGLE, 0, unit, 1, 7, oneOrNone(random, db), placed(random, 1));
    Service invoices =
        new Service(
            "invoices", Kind.SINGLE, 0, unit, 1, 1, ledger, new Ties(ledger, 2, false, 0, ""));
    all.addAll(List.of(api, gate, ledger, invoices));
    all.add(
        new Service(
            "mail",
            Kind.SINGLE,
            0,
            unit,
            1,
            1,
            oneOrNone(random, db),
            new Ties(db, 0, false, 0, "")));
    all.add(new Service("web", Kind.SINGLE, 0, unit * shards / 3, 1, 1, null, placed(random, 0)));
    all.add(new Service("archive", Kind.SINGLE, 0, 2 * unit, 5, 240, null));
    boolean member = random.chance(0.2);
    all.add(
        new Service(
            "report",
            Kind.JOB,
            0,
            3 * unit,
            0,
            420,
            member ? invoices : oneOrNone(random, db, pool, tenant, api, gate),
            member ? new Ties(invoices, 3, false, 0, "") : placed(random, 0)));
    int total = all.stream().mapToInt(one -> one.memory() * Math.max(1, one.shards())).sum();
    // Everything fits on one node, just on two, or just on three.
    int capacity = unit * (total / random.pick(List.of(1, 2, 2, 3)) + 4);
    boolean limited = random.chance(0.2);
    return new Workload(all, capacity, limited || shards > 60 ? 32 : 8, limited ? 16 : 0);
  }

  private static Ties placed(SeededRandom random, int position) {
    return new Ties(
        null, position, false, random.chance(0.2) ? 10 : 0, random.chance(0.25) ? "node1" : "");
  }

  private static @Nullable Service oneOrNone(SeededRandom random, Service... choices) {
    int choice = random.below(choices.length + 1);
    return choice == choices.length ? null : choices[choice];
  }

  Service setup() {
    return services.stream().filter(one -> one.id().equals("setup")).findFirst().orElseThrow();
  }

  /** Returns the services that have to be on one node with this one, itself included. */
  List<Service> unit(Service service) {
    return services.stream()
        .filter(one -> one.leader().id().equals(service.leader().id()))
        .toList();
  }

  Service job() {
    return services.stream().filter(one -> one.kind() == Kind.JOB).findFirst().orElseThrow();
  }

  int mostShards() {
    return services.stream().mapToInt(Service::shards).max().orElse(0);
  }

  List<ResourceDefinition> definitions(int release) {
    return services.stream().map(one -> one.definition(release)).toList();
  }

  NodeOptions settings(int release) {
    NodeOptions options =
        NodeOptions.DEFAULTS
            .withApplication("shop", release)
            .withOperationThreads(threads)
            .withClusterProperty("batch-limit", Integer.toString(batch));
    return capacity == 0
        ? options
        : options
            .withCapacity(Service.MEMORY, capacity)
            .withClusterProperty("placement-strategy", "utilization");
  }
}
