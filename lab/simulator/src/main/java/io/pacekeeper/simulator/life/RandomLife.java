package io.pacekeeper.simulator.life;

import io.pacekeeper.simulator.cluster.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Draws the events of a life from a seed. The cluster has to guess which new name replaces which
 * old one, so the events leave no doubt about that.
 */
final class RandomLife {
  /** What can happen in a life. */
  enum Kind {
    GROW,
    SHRINK,
    RESTART,
    CRASH,
    /** A release adds a feature. */
    ADD,
    CHANGE,
    REMOVE,
    /** A release gives the application its name. */
    RENAME,
    ROLLBACK,
    /** Running nodes add or remove a service. */
    JOB,
    DATABASE,
    /** Services start on one node, but do not work there. That lasts while other things happen. */
    SICK,
    /** For a while that is so on all nodes, as with a locked table. */
    ALL_SICK,
    STORE,
    STANDBY,
    DISABLE,
    MAINTENANCE,
    /** The only node with one more service is down for long, and the others restart meanwhile. */
    WORKER,
    /** In half of the lives, each start of a node has a new name. */
    NEW_NAMES
  }

  private static final int MAX_NODES = 5;

  /**
   * A node that joins less than this before the end of another may count as its replacement: five
   * minutes, the skew of the clocks, and a stalled decision that lets the DC see the end late.
   */
  private static final Duration SURGE = Duration.ofSeconds(330);

  /** Clocks differ, so a node that joins just before a crash may seem to have come after it. */
  private static final Duration SKEW = Duration.ofSeconds(10);

  /** Nodes that join within this time count as started together. */
  private static final Duration TOGETHER = Duration.ofSeconds(70);

  /** A replacement counts only if it stays until the other node is forgotten. */
  private static final Duration FORGOTTEN = Duration.ofSeconds(5);

  private final Life life;
  private final Model model;
  private final SeededRandom random;
  private final List<Kind> kinds;
  private final boolean newNames;
  private final boolean versions;
  private Release release;
  private Release previous;
  private long highestVersion = 1;
  private int names;
  private Duration named = Duration.ZERO;
  private int jobs;

  RandomLife(Life life, long seed, Set<Kind> kinds) {
    this.life = life;
    this.model = life.model;
    this.random = new SeededRandom(seed).fork();
    this.kinds = kinds.stream().filter(kind -> kind != Kind.NEW_NAMES).sorted().toList();
    this.newNames = random.chance(0.5) && kinds.contains(Kind.NEW_NAMES);
    this.versions = random.chance(0.5);
    Map<Feature, Integer> editions = new TreeMap<>();
    editions.put(
        random.pick(List.of(Feature.SHARDS, Feature.TENANTS, Feature.LEDGER)), random.below(3));
    for (int more = random.below(4); more > 0; more--) {
      editions.put(random.pick(List.of(Feature.values())), random.below(3));
    }
    this.release = Release.of(editions);
    this.previous = release;
  }

  void live() {
    life.tell("the first release is " + release);
    for (int nodes = 1 + random.below(3); nodes > 0; nodes--) {
      life.start(newName(), release);
      pause();
    }
    for (int events = 3 + random.below(5); events > 0; ) {
      if (happen(random.pick(kinds)) || random.chance(0.1)) {
        events--;
        restOrPause();
      }
    }
    life.tell("the end");
    if (model.databaseAway) {
      life.database(false);
    }
    if (!model.sick.isEmpty()) {
      life.rest();
      life.cure();
    }
    life.recover();
  }

  /** Returns false if this cannot happen now. */
  private boolean happen(Kind kind) {
    return switch (kind) {
      case GROW -> grow();
      case SHRINK -> shrink();
      case RESTART -> rollOut("a restart of " + release, release);
      case CRASH -> crash();
      case ADD, CHANGE, REMOVE -> release(kind);
      case RENAME -> rename();
      case ROLLBACK -> !previous.equals(release) && rollOut("back to " + previous, previous);
      case JOB -> job();
      case DATABASE -> database();
      case SICK -> sick();
      case ALL_SICK -> allSick();
      case STORE -> store();
      case STANDBY -> standby();
      case DISABLE -> disable();
      case MAINTENANCE -> maintenance();
      case WORKER -> worker();
      case NEW_NAMES -> false;
    };
  }

  private boolean grow() {
    if (living().size() >= MAX_NODES) {
      return false;
    }
    life.tell("scale up");
    do {
      life.start(newName(), release);
      pause();
    } while (living().size() < MAX_NODES && random.chance(0.4));
    return true;
  }

  private boolean shrink() {
    if (living().size() < 2) {
      return false;
    }
    life.tell("scale down");
    String node = random.pick(living());
    if (model.hasOwnCode(model.node(node))) {
      passSinceLastName(SURGE);
    } else if (newNames) {
      passSinceLastName(FORGOTTEN);
    }
    life.leave(node);
    life.rest();
    if (model.knows(node) && !model.standby.contains(node)) {
      // It alone has the code of a service, so the status has asked for it.
      replace(model.node(node));
    }
    return true;
  }

  private boolean crash() {
    boolean withHost = random.chance(0.4);
    // A name that comes before a lost host is missed replaces only a node that is not new itself.
    passSinceLastName(!model.hasOneRelease() ? SURGE : withHost && newNames ? TOGETHER : SKEW);
    life.tell("a crash");
    String node = random.pick(living());
    Model.Node crashed = model.node(node);
    if (!withHost && life.isBusy(node) && random.chance(0.3)) {
      life.debug(node);
    } else {
      life.crash(node, withHost);
    }
    if (living().isEmpty()) {
      pause();
    } else {
      restOrPause();
    }
    replace(crashed);
    return true;
  }

  private boolean worker() {
    if (!model.hasOneRelease() || living().size() >= MAX_NODES) {
      return false;
    }
    life.tell("a worker");
    passSinceLastName(FORGOTTEN);
    String worker = newName();
    life.start(worker, model.node(living().get(0)).release);
    life.add(worker, "job" + ++jobs);
    passSinceLastName(SURGE);
    Model.Node gone = model.node(worker);
    if (random.chance(0.5)) {
      life.crash(worker, random.chance(0.4));
      life.rest();
    } else {
      life.leave(worker);
      life.pass(SURGE);
    }
    for (String node : living()) {
      life.leave(node);
      pause();
      replace(model.node(node));
      pause();
    }
    life.rest();
    life.add(succeed(worker, gone.release), "job" + jobs);
    life.rest();
    return true;
  }

  private void replace(Model.Node gone) {
    Set<String> lostJobs = new TreeSet<>(gone.declared.keySet());
    gone.release.definitions().forEach(one -> lostJobs.remove(one.id()));
    String successor = succeed(gone.name, gone.release);
    if (newNames) {
      // Without these jobs, the cluster would keep the node that had them.
      lostJobs.forEach(job -> life.add(successor, job));
    }
  }

  /** Starts a node again, or one with a new name in its place, and returns the name. */
  private String succeed(String node, Release with) {
    String name = newNames ? newName() : node;
    life.start(name, with);
    if (newNames) {
      model.replaced(node, name);
    }
    return name;
  }

  private boolean release(Kind kind) {
    Map<Feature, Integer> editions = new TreeMap<>(release.editions());
    Feature feature =
        random.pick(kind == Kind.ADD ? List.of(Feature.values()) : List.copyOf(editions.keySet()));
    if (kind == Kind.ADD
        ? editions.containsKey(feature)
        : kind == Kind.REMOVE && editions.size() == 1) {
      return false;
    }
    if (kind == Kind.REMOVE) {
      editions.remove(feature);
    } else {
      editions.merge(feature, 1, Integer::sum);
    }
    long version = versions ? ++highestVersion : release.version();
    Release next = new Release(release.application(), version, editions);
    return rollOut("release " + next, next);
  }

  private boolean rename() {
    if (release.application().equals("shop")) {
      return false;
    }
    Map<Feature, Integer> editions = new TreeMap<>(release.editions());
    editions.replaceAll((feature, edition) -> edition + 1);
    Release next = new Release("shop", ++highestVersion, editions);
    return rollOut("release " + next, next);
  }

  private boolean rollOut(String what, Release next) {
    if (!next.equals(release)) {
      previous = release;
      release = next;
    }
    if (newNames) {
      passSinceLastName(FORGOTTEN);
    }
    List<String> nodes = new ArrayList<>(living());
    if (random.chance(0.15)) {
      life.tell(what + ", all at once");
      nodes.forEach(life::leave);
      pause();
      nodes.forEach(node -> succeed(node, next));
      return true;
    }
    boolean abandoned = nodes.size() > 1 && (!newNames || isUniform()) && random.chance(0.3);
    boolean surge = newNames && random.chance(0.6);
    if (surge) {
      passSinceLastName(TOGETHER);
    }
    life.tell(what + (abandoned ? ", abandoned" : ""));
    for (int left = abandoned ? nodes.size() / 2 : nodes.size(); left > 0; left--) {
      String node = nodes.remove(random.below(nodes.size()));
      if (surge) {
        String successor = newName();
        life.start(successor, next);
        pause();
        life.leave(node);
        model.replaced(node, successor);
      } else {
        life.leave(node);
        pause();
        succeed(node, next);
      }
      pause();
    }
    if (surge) {
      life.pass(FORGOTTEN);
    }
    return true;
  }

  /** Half a rollout could take the only node with a job, which the cluster would then keep. */
  private boolean isUniform() {
    return model.hasOneRelease()
        && model.living().stream().map(node -> node.declared.keySet()).distinct().count() == 1;
  }

  private boolean job() {
    life.tell("the application");
    String last = "job" + jobs;
    List<String> having =
        living().stream().filter(node -> model.node(node).declared.containsKey(last)).toList();
    having.forEach(node -> life.remove(node, last));
    if (having.isEmpty() || random.chance(0.5)) {
      String job = "job" + ++jobs;
      (random.chance(0.5) || newNames ? living() : List.of(random.pick(living())))
          .forEach(node -> life.add(node, job));
      life.pass(Duration.ofSeconds(1));
    }
    return true;
  }

  /** The outage either ends here, or lasts while other things happen. */
  private boolean database() {
    life.tell("an outage");
    life.database(!model.databaseAway);
    if (model.databaseAway && random.chance(0.6)) {
      Duration time = outage();
      life.pass(time);
      if (time.toMinutes() > 0) {
        life.rest();
      }
      life.tell("its end");
      life.database(false);
    }
    return true;
  }

  private boolean sick() {
    life.tell("a sick node");
    if (model.sick.isEmpty()) {
      life.sicken(List.of(random.pick(living())), random.pick(List.of(Ailment.values())));
    } else {
      life.cure();
    }
    return true;
  }

  private boolean allSick() {
    if (model.hasTrouble()) {
      return false;
    }
    life.tell("a cause that all nodes share");
    life.rest();
    life.sicken(living(), random.pick(List.of(Ailment.values())));
    Duration time = Duration.ofSeconds(random.logBetween(20, 900));
    life.pass(time);
    // Each node needs up to a minute to count three failures.
    if (time.toMinutes() >= living().size()) {
      life.rest();
    }
    life.cure();
    life.requireWorkSoon();
    return true;
  }

  private boolean store() {
    life.tell("the store is away");
    life.loseStore(outage());
    // The cluster tells the age of a node by its renewals, of which there were none.
    named = life.now();
    life.pass(Duration.ofSeconds(1));
    return true;
  }

  /** Hours are rare, because one of them costs as much as several lives. */
  private Duration outage() {
    return Duration.ofSeconds(
        random.chance(0.02) ? random.between(3_600, 10_800) : random.logBetween(2, 300));
  }

  private boolean standby() {
    life.tell("an administrator");
    if (model.standby.isEmpty()) {
      life.standby(random.pick(living()), true);
    } else {
      life.standby(model.standby.iterator().next(), false);
    }
    return true;
  }

  private boolean disable() {
    String id = random.pick(model.node(random.pick(living())).release.definitions()).id();
    if (model.disabled.isEmpty() && model.isSuperseded(id)) {
      return false; // A higher version has removed the service, so pk does not know its name.
    }
    life.tell("an administrator");
    if (model.disabled.isEmpty()) {
      life.disable(id, random.chance(0.5));
    } else {
      life.enable(model.disabled.iterator().next());
    }
    return true;
  }

  /** What a restart stops during maintenance stays stopped, and the status has to say so. */
  private boolean maintenance() {
    if (!model.isUnanimous() || model.hasTrouble() || (newNames && jobs > 0)) {
      return false;
    }
    life.tell("an administrator");
    life.rest();
    life.maintenance(true);
    pause();
    String node = random.pick(living());
    life.leave(node);
    life.start(node, model.node(node).release);
    life.rest();
    life.maintenance(false);
    return true;
  }

  private void restOrPause() {
    if (random.chance(0.6)) {
      life.rest();
    } else {
      pause();
    }
  }

  private void passSinceLastName(Duration time) {
    Duration left = named.plus(time).minus(life.now());
    life.pass(left.isNegative() ? Duration.ZERO : left);
  }

  private void pause() {
    life.pass(Duration.ofMillis(random.logBetween(50, 20_000)));
  }

  private List<String> living() {
    return model.living().stream().map(node -> node.name).toList();
  }

  /** Names of pods have no order. */
  private String newName() {
    names++;
    named = named.compareTo(life.now()) > 0 ? named : life.now();
    return newNames ? "pod-" + (char) ('a' + random.below(26)) + names : "node" + names;
  }
}
