package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofSeconds;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.testkit.junit.ReplicatedData.Copy;
import io.pacekeeper.testkit.store.SimulatedStore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/** Plays ordinary events on three hosts with {@link ReplicatedData}, as a seed draws them. */
final class RandomDowntimes implements AutoCloseable {
  enum Event {
    SHUTDOWN_OF_ALL,
    POWER_CUT,
    STORE_STOPS,
    STORE_IS_CUT_OFF,
    STORE_IS_WIPED,
    ONE_ENDS,
    ONE_STARTS,
    ROLLOUT,
    NEW_NAME,
    CHECK_FAILS,
    STANDBY,
    DISABLE
  }

  private static final List<Integer> PAUSES = List.of(0, 1, 5, 5, 20, 40, 80, 130, 330);

  private final MemoryWorld world = new MemoryWorld(ofSeconds(5));
  private final TestCluster cluster = new TestCluster(3, world);
  private final ReplicatedData data = new ReplicatedData(() -> world.clock().nanoTime() / 1e9);
  private final Random random;
  private final boolean needsADisk;
  private final boolean hasAnAddress;

  /** The hosts with the service, and those of them whose JVM runs. */
  private final List<Copy> hosts = new ArrayList<>();

  private final Set<Copy> alive = new HashSet<>();
  private final Set<Copy> inStandby = new HashSet<>();

  /** The nodes without the service. */
  private final List<String> webNodes = new ArrayList<>();

  private boolean hasNewNames;

  RandomDowntimes(long seed) {
    random = new Random(new Random(seed).nextLong());
    needsADisk = random.nextInt(3) == 0;
    hasAnAddress = random.nextInt(3) == 0;
  }

  /** Plays some events, and returns what has become of the data. */
  ReplicatedData play() {
    data.note("disk: " + needsADisk + ", address: " + hasAnAddress);
    for (String node : cluster.nodes()) {
      Copy copy = data.add(node, 1000);
      copy.startSeconds = pick(List.of(0, 0, 1, 8));
      hosts.add(copy);
    }
    alive.addAll(hosts);
    Iterator<Copy> next = hosts.iterator();
    cluster.start(node -> declare(node, next.next()));
    pass(20);
    for (int i = 0; i < 4 && data.violations().isEmpty(); i++) {
      hosts.forEach(copy -> copy.stalled = random.nextInt(3) == 0);
      pass(10 + pause());
      Event event = pick(List.of(Event.values()));
      data.note("== " + event);
      play(event);
    }
    for (int i = 0; i < 450 && data.primary() == null; i++) {
      pass(1);
    }
    return data;
  }

  private void play(Event event) {
    switch (event) {
      case SHUTDOWN_OF_ALL -> {
        all(alive).forEach(copy -> end(copy, false, pause()));
        startAll();
      }
      case POWER_CUT -> {
        webNodes.forEach(cluster::cutOff);
        all(alive).forEach(copy -> cluster.cutOff(copy.node));
        webNodes.forEach(cluster::crash);
        webNodes.clear();
        all(alive).forEach(copy -> end(copy, true, 0));
        startAll();
      }
      case STORE_STOPS -> withoutTheStore(SimulatedStore::stop, SimulatedStore::restart);
      case STORE_IS_CUT_OFF -> {
        List<Copy> all = all(alive);
        all.forEach(copy -> cluster.cutOffFromStore(copy.node));
        passAnOutage();
        all.stream().filter(alive::contains).forEach(this::reconnect);
      }
      case STORE_IS_WIPED -> withoutTheStore(SimulatedStore::stop, this::wipe);
      case ONE_ENDS -> some(alive, 1).forEach(copy -> end(copy, random.nextBoolean(), 0));
      case ONE_STARTS -> some(dead(), 1).forEach(this::start);
      case ROLLOUT ->
          all(alive)
              .forEach(copy -> {
                end(copy, false, pick(List.of(0, 5, 40)));
                start(copy);
                pass(pick(List.of(0, 2, 20)));
              });
      case NEW_NAME -> addANewName();
      case CHECK_FAILS -> failChecks();
      case STANDBY -> {
        some(alive, 2).forEach(copy -> standby(copy, true, pause()));
        some(inStandby, 2).forEach(copy -> standby(copy, false, pause()));
      }
      case DISABLE -> disable();
    }
  }

  private void declare(NodeBuilder<?> node, Copy copy) {
    Resource.Builder db =
        Resource.of("db", () -> data.agent(copy))
            .promotable(_ -> {})
            .monitor(ofSeconds(3), ofSeconds(20));
    if (needsADisk) {
      node.resource(Resource.whileOpen("disk", _ -> () -> {}).build());
      db.after("disk");
    }
    if (hasAnAddress) {
      node.resource(Resource.whileOpen("address", _ -> () -> {}).build());
      db.colocate("address", Score.INFINITY, Role.PROMOTED, Role.STARTED);
    }
    node.resource(db.build());
  }

  private void end(Copy copy, boolean crash, int thenSeconds) {
    data.note((crash ? ">> crash of " : ">> shutdown of ") + copy.node);
    alive.remove(copy);
    if (crash) {
      cluster.crash(copy.node);
    } else {
      cluster.node(copy.node).close();
    }
    data.jvmEnded(copy);
    pass(thenSeconds);
  }

  private void start(Copy copy) {
    data.note(">> start of " + copy.node);
    alive.add(copy);
    copy.eligible = !inStandby.contains(copy);
    cluster.restart(copy.node, node -> declare(node, copy));
  }

  private void startAll() {
    pass(pick(List.of(0, 30, 600)));
    for (Copy copy : all(dead())) {
      if (random.nextInt(5) == 0) {
        data.note(">> a node without the service joins");
        webNodes.add(cluster.addNode(_ -> {}));
      }
      start(copy);
      pass(pause());
    }
  }

  private void withoutTheStore(Consumer<SimulatedStore> begin, Consumer<SimulatedStore> end) {
    begin.accept(world.store());
    passAnOutage();
    data.note(">> the store is back");
    end.accept(world.store());
    alive.forEach(copy -> copy.eligible = !inStandby.contains(copy));
    pass(pause());
    all(dead()).forEach(this::start);
  }

  /** Lets the leases end. A host may end with the store. */
  private void passAnOutage() {
    some(alive, random.nextInt(2)).forEach(copy -> end(copy, true, 0));
    hosts.forEach(copy -> copy.eligible = false);
    pass(30 + pause());
    hosts.forEach(data::down);
  }

  private void reconnect(Copy copy) {
    data.note(">> " + copy.node + " reconnects");
    cluster.reconnect(copy.node);
    copy.eligible = !inStandby.contains(copy);
    pass(pause());
  }

  private void wipe(SimulatedStore store) {
    data.wiped();
    dead().forEach(data::forget); // No record and no JVM knows of them.
    hasNewNames |= !dead().isEmpty();
    store.restore(new SimulatedStore.Backup(List.of(), 0), /* numbersGoBack= */ true);
    store.restart();
    // To a JVM that comes before the others have joined again, this is a new cluster.
    pass(80);
  }

  /** The new node may replace any that is gone, and has an old copy of the data, or none. */
  private void addANewName() {
    Copy copy = data.add("node" + (cluster.nodes().size() + 1), pick(List.of(0, 900)));
    data.note(">> a new name: " + copy.node);
    hosts.add(copy);
    alive.add(copy);
    cluster.addNode(node -> declare(node, copy));
    hasNewNames = true;
  }

  private void failChecks() {
    Copy primary = data.primary();
    List<Copy> sick = primary != null && random.nextBoolean() ? List.of(primary) : some(alive, 1);
    sick.forEach(copy -> data.note(">> the check fails on " + copy.node));
    sick.forEach(copy -> copy.sick = true);
    pass(pick(List.of(3, 5, 20)));
    switch (random.nextInt(3)) {
      case 0 -> some(alive, 1).forEach(copy -> standby(copy, true, 0));
      case 1 -> some(alive, 1).forEach(copy -> end(copy, random.nextBoolean(), 0));
      default -> {}
    }
    pass(pick(List.of(5, 120)));
    data.note(">> the checks pass");
    sick.forEach(copy -> copy.sick = false);
    pass(pause());
    some(inStandby, 1).forEach(copy -> standby(copy, false, 0));
  }

  private void standby(Copy copy, boolean on, int thenSeconds) {
    if (command(admin -> (on ? admin.standby(copy.node) : admin.endStandby(copy.node)).apply())) {
      data.note((on ? ">> standby of " : ">> unstandby of ") + copy.node);
      var _ = on ? inStandby.add(copy) : inStandby.remove(copy);
      copy.eligible = !on && alive.contains(copy);
      pass(thenSeconds);
      if (on && thenSeconds > 0) {
        data.downUnlessRunning(copy);
      }
    }
  }

  private void disable() {
    if (command(admin -> admin.disable("db").apply())) {
      pass(10);
      data.enable(false);
      some(alive, random.nextInt(2)).forEach(copy -> end(copy, random.nextBoolean(), 0));
      pass(pause());
      data.note(">> enable");
      data.enable(command(admin -> admin.enable("db").apply()));
      pass(pause());
      all(dead()).forEach(this::start);
    }
  }

  /** Returns false if the cluster refuses a command, as while it is not yet created again. */
  private boolean command(Consumer<ClusterAdmin> change) {
    try {
      change.accept(cluster.admin());
      return true;
    } catch (HaException refused) {
      data.note("refused: " + refused.getMessage());
      return false;
    }
  }

  private void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      if (hasNewNames) {
        dead().forEach(data::forget);
      }
      cluster.advance(ofSeconds(1));
      data.tick();
    }
  }

  private List<Copy> dead() {
    return hosts.stream().filter(copy -> !alive.contains(copy)).toList();
  }

  /** Returns at most so many of some hosts, in a random order. */
  private List<Copy> some(Collection<Copy> among, int count) {
    return all(among).stream().limit(count).toList();
  }

  private List<Copy> all(Collection<Copy> among) {
    List<Copy> all = new ArrayList<>(hosts.stream().filter(among::contains).toList());
    Collections.shuffle(all, random);
    return all;
  }

  private int pause() {
    return pick(PAUSES);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  @Override
  public void close() {
    cluster.close();
  }
}
