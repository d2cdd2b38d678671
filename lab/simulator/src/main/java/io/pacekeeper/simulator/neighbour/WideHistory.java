package io.pacekeeper.simulator.neighbour;

import io.pacekeeper.core.admin.Claimable;
import io.pacekeeper.core.admin.MoveResource;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.ServiceBehaviour.Course;
import io.pacekeeper.simulator.cluster.SimulatedAdministrator;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import io.pacekeeper.simulator.invariant.DecisionsCanBeRepeated;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.job.SimulatedJobs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A random history of a workload. Its events do not wait for the cluster to rest. */
final class WideHistory {
  private static final int EVENTS = 10;
  private static final int FAILING_START = 15;

  final SimulatedCluster cluster;
  final Verdicts verdicts;
  final SimulatedJobs jobs;
  final List<String> story = new ArrayList<>();

  private final SeededRandom random;
  final Workload workload;
  private final Facts facts;
  private final NoNeedlessStop stops;
  private final NoNeedlessWait waits;
  private final NoBlindSpot monitors;

  /** The instances whose database is away. */
  private final Set<Instance> cutOff = new HashSet<>();

  /** The node on which no start succeeds. */
  private String broken = "";

  private int release = 1;
  private int nodes;

  WideHistory(long seed) {
    random = new SeededRandom(seed);
    workload = Workload.draw(random);
    cluster =
        new SimulatedCluster(
            SimulationOptions.defaults(workload.definitions(release)), random.fork());
    Service job = workload.job();
    jobs =
        SimulatedJobs.withLongRuns(
            cluster, List.of(job.id()), Duration.ofSeconds(20), Duration.ofSeconds(job.stop()));
    facts = new Facts(workload, cluster);
    facts.inRun = () -> jobs.isInRun(job.id());
    verdicts = new Verdicts(facts);
    stops = new NoNeedlessStop(facts, verdicts);
    waits = new NoNeedlessWait(facts, verdicts);
    monitors = new NoBlindSpot(facts, verdicts);
    cluster.supervise(false);
    cluster.behaviour().follow(this::course);
    cluster.history().omit(DecisionsCanBeRepeated.class);
    cluster
        .history()
        .keep((happening, world) -> {
          stops.check(happening, world);
          facts.take(happening);
        });
    story.add(workload.toString());
  }

  private Course course(String process, Effect.RunOperation call) {
    Instance one = facts.get(call.resource(), cluster.nodeOf(process));
    return switch (call.operation()) {
      case START ->
          cutOff.contains(one) || one.node.equals(broken)
              ? course(FAILING_START, "no database")
              : course(one.service.start(), null);
      case STOP ->
          one.service.kind() == Service.Kind.JOB
              ? new Course(jobs.restOfRun(one.name, process).toNanos(), null, false)
              : course(stopTime(one, call), null);
      default ->
          cutOff.contains(one)
              ? course(Service.MONITOR_TIMEOUT - 1, "no database")
              : course(0, null);
    };
  }

  private static Course course(long seconds, @Nullable String failure) {
    return new Course(Duration.ofSeconds(seconds).toNanos(), failure, false);
  }

  private static long stopTime(Instance one, Effect.RunOperation call) {
    return one.isRetried() ? 0 : Math.min(one.service.stop(), call.timeout().toSeconds() - 1);
  }

  private void post(Instance one, Input input) {
    Objects.requireNonNull(cluster.node(one.node).process()).post(input);
  }

  void live() {
    for (int i = 0; i < 3; i++) {
      join();
    }
    pass(60);
    for (int i = 0; i < EVENTS && verdicts.violations.isEmpty(); i++) {
      happen();
      pause();
    }
    tell("everything is repaired");
    cutOff.clear();
    broken = "";
    pass(60);
    passWhile(() -> facts.all().stream().anyMatch(Instance::isChanging));
    pass(60);
  }

  private void happen() {
    switch (random.below(12)) {
      case 0 -> {
        if (facts.living.size() < 5) {
          join();
        }
      }
      case 1 -> crash();
      case 2, 3 -> fail();
      case 4, 5 -> outage();
      case 6 -> {
        broken = broken.isEmpty() ? anyNode() : "";
        tell("no start succeeds on [" + broken + "]");
      }
      case 7 -> standby();
      case 8, 9 -> move();
      case 10 -> switchSetup();
      default -> rollOut();
    }
  }

  private String anyNode() {
    return random.pick(List.copyOf(facts.living));
  }

  private void join() {
    start("node" + ++nodes);
  }

  private void start(String node) {
    tell(node + " starts with release " + release);
    cluster.deploy(node, workload.definitions(release), workload.settings(release)).start();
    facts.joined(node);
  }

  private void crash() {
    String node = anyNode();
    facts.leaving.add(node);
    if (random.chance(0.5)) {
      tell(node + " loses its host");
      facts.hostsLost.put(node, facts.now());
      cluster.powerOff(node, "accident");
    } else {
      tell(node + " is killed");
      cluster.node(node).kill();
    }
    pass(30);
    pause();
    start(node);
  }

  private void fail() {
    Instance one = random.pick(facts.of(random.pick(workload.services())));
    if (one.state == Instance.State.RUNNING && !one.toldToStop) {
      tell(one + " fails");
      one.become(Instance.State.FAILED, facts.now());
      post(one, new Input.ServiceFailed(one.name, one.token, "a passing fault"));
    }
  }

  private void outage() {
    List<Instance> all = facts.of(random.pick(List.copyOf(facts.all())).service);
    List<Instance> hit = all.subList(0, random.chance(0.5) ? all.size() : (all.size() + 2) / 3);
    tell(hit.size() + " of " + hit.get(0).service.id() + " lose their database");
    cutOff.addAll(hit);
    pass(50);
    if (random.chance(0.3)) {
      crash();
    } else {
      fail();
    }
    pass(60);
    tell("the database is back");
    cutOff.clear();
  }

  private void standby() {
    boolean wanted = facts.standby.isEmpty();
    String node = wanted ? anyNode() : facts.standby.iterator().next();
    if (cluster.administrator().standby(node, wanted)) {
      tell((wanted ? "standby " : "unstandby ") + node);
      facts.standby.clear();
      if (wanted) {
        facts.standby.add(node);
      }
    }
  }

  private void switchSetup() {
    Service setup = workload.setup();
    boolean off = !facts.disabled.contains(setup);
    if (cluster
            .administrator()
            .attempt(SimulatedAdministrator.claim(Claimable.DISABLED, setup.id(), off))
        != null) {
      tell((off ? "disable " : "enable ") + setup.id());
      facts.disabled.clear();
      if (off) {
        facts.disabled.add(setup);
      }
    }
  }

  private void move() {
    Service service = random.pick(workload.services().stream().filter(Service::isSingle).toList());
    String node = anyNode();
    if (cluster.administrator().attempt(new MoveResource(service.id(), node, true, null)) != null) {
      tell("move " + service.id() + " to " + node);
      facts.moved.put(service, node);
    }
  }

  private void rollOut() {
    release++;
    boolean inPlace = random.chance(0.5);
    for (String node : List.copyOf(facts.living)) {
      if (random.chance(0.3)) {
        standby();
        pass(5);
      }
      if (!inPlace) {
        join();
        pass(5);
      }
      tell(node + " leaves");
      facts.leaving.add(node);
      cluster.node(node).leave();
      passWhile(() -> facts.living.contains(node));
      if (inPlace) {
        start(node);
      }
      pass(5);
    }
  }

  private void pause() {
    pass(random.pick(List.of(5, 10, 40, 90)));
  }

  private void passWhile(BooleanSupplier busy) {
    double end = facts.now() + Duration.ofHours(2).toSeconds();
    while (busy.getAsBoolean()) {
      if (facts.now() > end) {
        throw new AssertionError("the cluster does not come to rest");
      }
      pass(1);
    }
  }

  private void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      stops.look();
      waits.look();
      monitors.look();
      cluster.runFor(Duration.ofSeconds(1));
    }
  }

  private void tell(String what) {
    story.add("%s s: %s".formatted(Math.round(facts.now()), what));
    cluster.happen(new Happening.Fault(what));
  }
}
