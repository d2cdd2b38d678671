package io.pacekeeper.cli.advice.table;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.cli.advice.Advice;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.testkit.junit.TestCluster;
import io.pacekeeper.testkit.junit.VirtualCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.Stream;

/** Three nodes with the defaults, the steps of an incident, and what really works meanwhile. */
final class Stage implements AutoCloseable {
  static final String LEDGER = "ledger";
  static final String API = "api";
  static final String QUEUE = "queue";
  static final String ERROR = "no database";

  /** The seconds of a lasting incident. */
  static final int LONG = 420;

  enum Ailment {
    NONE,
    CHECK,
    START,
    HANG,
    SLOW,
    TOO_SLOW
  }

  final Incident incident;
  final Kind kind;
  final VirtualCluster virtual = new VirtualCluster(3);
  final Set<String> sick = ConcurrentHashMap.newKeySet();

  /** The nodes that the first line may name. */
  final Set<String> guilty = new TreeSet<>();

  final Set<String> up = new TreeSet<>();
  final Queue<ClusterEvent> events = new ConcurrentLinkedQueue<>();
  volatile Ailment ailment = Ailment.NONE;
  volatile String victim = LEDGER;
  String home;
  boolean badRelease;
  boolean unwanted;
  boolean storeIsAway;
  boolean errorIsPast;

  private final TestCluster cluster = virtual.cluster();
  private final Set<Work> works = ConcurrentHashMap.newKeySet();
  private final Set<String> standby = new TreeSet<>();
  private final Set<String> banned = new TreeSet<>();
  private final CompletableFuture<Void> cured = new CompletableFuture<>();
  private final Instant origin;
  private volatile String ranOn;
  private volatile boolean failNextRun;
  private volatile long lastRunNanos;

  Stage(Incident incident, Kind kind) {
    this.incident = incident;
    this.kind = kind;
    Iterator<String> names = nodes().iterator();
    cluster.start(builder -> declare(builder, names.next()));
    up.addAll(nodes());
    cluster.advance(Duration.ofMillis(92_300));
    origin = cluster.node("node1").status().lastUpdated().minusNanos(virtual.timeline().nanos());
    home = placeOf(LEDGER);
    events.clear();
  }

  /** One activation of a service. */
  private final class Work implements ResourceAgent {
    private final String id;
    private final String node;
    private final boolean bad;
    private volatile Activation activation;
    private volatile boolean dead;
    private volatile boolean promoted;

    Work(String id, String node, boolean bad) {
      this.id = id;
      this.node = node;
      this.bad = bad && id.equals(LEDGER);
    }

    boolean isAlive() {
      return !dead && activation.isValid();
    }

    boolean isWell() {
      return isAlive() && !has(id, node, Ailment.CHECK) && !has(id, node, Ailment.HANG);
    }

    boolean serves() {
      return isWell() && (kind != Kind.PRIMARY || !id.equals(LEDGER) || promoted);
    }

    @Override
    public void start(Activation given) throws InterruptedException {
      activation = given;
      dead = false;
      promoted = false;
      if (bad || has(id, node, Ailment.START)) {
        throw new IllegalStateException(ERROR);
      }
      if (has(id, node, Ailment.SLOW) || has(id, node, Ailment.TOO_SLOW)) {
        given.timer().pause(ofSeconds(ailment == Ailment.SLOW ? 15 : 40));
      }
      works.add(this);
    }

    @Override
    public void stop() {
      works.remove(this);
    }

    @Override
    public boolean monitor() {
      if (dead || has(id, node, Ailment.CHECK)) {
        throw new IllegalStateException(ERROR);
      }
      return true;
    }

    @Override
    public void promote(Activation given) {
      promoted = true;
    }

    @Override
    public void demote() {
      promoted = false;
    }
  }

  private boolean has(String id, String node, Ailment one) {
    return ailment == one && victim.equals(id) && sick.contains(node);
  }

  private void declare(NodeBuilder<?> builder, String node) {
    boolean bad = badRelease;
    Function<String, Resource.Builder> service =
        id -> Resource.of(id, () -> new Work(id, node, bad)).monitor(ofSeconds(10), ofSeconds(20));
    if (incident.is("dependency")) {
      builder.resource(service.apply(QUEUE).build());
    }
    if (incident.is("capacity")) {
      builder
          .clusterProperty("placement-strategy", "utilization")
          .capacity("memory", kind == Kind.SHARDS ? 4 : node.equals("node1") ? 2 : 1);
    }
    if (incident.is("device")) {
      builder.fencingDevice(
          FencingDeviceDefinition.builder("ipmi").build(),
          target -> FencingResult.failed("connection refused"));
    }
    builder.listener(events::add);
    Resource.Builder ledger = service.apply(LEDGER);
    addNeeds(ledger);
    switch (kind) {
      case GROUP -> {
        ledger.group("shop", 1);
        builder.resource(service.apply(API).group("shop", 2).build());
      }
      case DEPENDENT -> builder.resource(service.apply(API).after(LEDGER).build());
      case CLONE -> ledger.cloned(clone -> {});
      case SHARDS -> ledger.shards(6);
      case PRIMARY -> {
        ledger
            .promotable(clone -> {})
            .monitor(ofSeconds(10), ofSeconds(20), OnFail.RESTART, Role.PROMOTED);
        builder.resource(
            service
                .apply(API)
                .colocate(LEDGER, Score.INFINITY, Role.STARTED, Role.PROMOTED)
                .afterPromotion(LEDGER)
                .build());
      }
      case SINGLE, JOB -> {}
    }
    builder.resource(
        kind != Kind.JOB
            ? ledger.build()
            : Job.fixedRate(LEDGER, ofSeconds(30), run -> runJob(run.activation(), node, bad))
                .resource(this::addNeeds)
                .build());
  }

  private void addNeeds(Resource.Builder ledger) {
    if (incident.is("dependency")) {
      ledger.after(QUEUE);
    }
    if (incident.is("capacity")) {
      ledger.utilization("memory", 2);
    }
  }

  private void runJob(Activation activation, String node, boolean bad) throws InterruptedException {
    if (has(LEDGER, node, Ailment.HANG)) {
      activation.timer().await(cured, Duration.ofDays(1));
    }
    boolean fails = bad || failNextRun || has(LEDGER, node, Ailment.CHECK);
    failNextRun = false;
    if (fails) {
      throw new IllegalStateException(ERROR);
    }
    ranOn = node;
    lastRunNanos = virtual.timeline().nanos();
  }

  /** Returns what {@code pk status} would show, without letting time pass. */
  ClusterView view() {
    Instant now = origin.plusNanos(virtual.timeline().nanos());
    return ClusterView.of(
        "PostgreSQL", virtual.store().readAll(), virtual.store().leaseTimes(now), now);
  }

  List<String> nodes() {
    return cluster.nodes();
  }

  List<String> others() {
    return nodes().stream().filter(node -> !node.equals(home)).toList();
  }

  List<String> ids() {
    return kind.hasApi() ? List.of(LEDGER, API) : List.of(LEDGER);
  }

  private Stream<Work> worksOf(String id) {
    return works.stream().filter(work -> work.id.equals(id));
  }

  String placeOf(String id) {
    return kind == Kind.JOB
        ? ranOn
        : worksOf(id)
            .filter(Work::serves)
            .map(work -> work.node)
            .sorted()
            .findFirst()
            .orElseThrow();
  }

  boolean serves(String id) {
    if (kind == Kind.JOB) {
      return virtual.timeline().nanos() - lastRunNanos < ofSeconds(32).toNanos();
    }
    return worksOf(id)
            .filter(Work::serves)
            .map(work -> work.activation.instance())
            .distinct()
            .count()
        >= (kind == Kind.SHARDS ? 6 : 1);
  }

  boolean isAliveOn(String id, String node) {
    return worksOf(id).anyMatch(work -> work.node.equals(node) && work.isAlive());
  }

  boolean isDown() {
    return !unwanted && !ids().stream().allMatch(this::serves);
  }

  boolean lacksReplica() {
    return (kind == Kind.CLONE || kind == Kind.PRIMARY)
        && !unwanted
        && !incident.is("capacity")
        && up.stream()
            .filter(node -> !standby.contains(node) && !banned.contains(node))
            .anyMatch(
                node -> worksOf(LEDGER).noneMatch(work -> work.node.equals(node) && work.isWell()));
  }

  void pass(int seconds) {
    cluster.advance(ofSeconds(seconds));
  }

  void pk(String line) {
    succeed(line.split(" ", -1));
  }

  private void succeed(String... arguments) {
    PkCall call = virtual.pk(arguments);
    assertThat(call.status()).as("pk %s: %s", String.join(" ", arguments), call.err()).isZero();
  }

  /** The hold is a colleague's, so that the reader of the advice does not own it. */
  void hold(String command) {
    pk(command + " --owner ann");
    pass(20);
  }

  void crash(String node) {
    guilty.add(node);
    up.remove(node);
    cluster.crash(node);
  }

  void leave(String node) {
    guilty.add(node);
    up.remove(node);
    cluster.node(node).close();
  }

  void restart(String node) {
    cluster.restart(node, builder -> declare(builder, node));
    up.add(node);
  }

  void lose(String node, int seconds) {
    crash(node);
    pass(seconds);
    restart(node);
  }

  void replaceHome() {
    crash(home);
    pass(40);
    add();
  }

  void loseHomeAndFollow() {
    pass(60);
    crash(home);
    follow(LONG);
    restart(home);
  }

  private void add() {
    String node = "node" + (nodes().size() + 1);
    guilty.add(node);
    cluster.addNode(builder -> declare(builder, node));
    up.add(node);
  }

  void cut(List<String> nodes) {
    guilty.addAll(nodes);
    up.removeAll(nodes);
    nodes.forEach(cluster::cutOff);
    pass(LONG);
    up.addAll(nodes);
    nodes.forEach(cluster::reconnect);
  }

  void standby(String node) {
    guilty.add(node);
    standby.add(node);
    pk("node standby " + node + " --owner ann");
  }

  void endStandbys() {
    standby.clear();
    pk("node unstandby --all --everybody");
  }

  void ban(String node) {
    guilty.add(node);
    banned.add(node);
    pk("resource ban ledger " + node);
  }

  void clear() {
    banned.clear();
    pk("resource clear ledger");
  }

  void moveForGood(String node) {
    (kind == Kind.PRIMARY
            ? cluster.admin().switchover(LEDGER, node).sticky()
            : cluster.admin().move(LEDGER, node).sticky())
        .apply();
    pass(60);
  }

  void rollOut() {
    for (String node : nodes()) {
      leave(node);
      pass(10);
      restart(node);
      pass(20);
    }
  }

  void rollOutWithNewNames() {
    for (String node : nodes()) {
      add();
      pass(10);
      leave(node);
      pass(10);
    }
  }

  void stopStore(int seconds) {
    guilty.addAll(up);
    storeIsAway = true;
    virtual.store().stop();
    pass(seconds);
    virtual.store().restart();
    storeIsAway = false;
  }

  void kill(String id, String node) {
    failNextRun = true;
    worksOf(id).filter(work -> work.node.equals(node)).forEach(work -> work.dead = true);
  }

  void ail(String id, Ailment one, List<String> nodes) {
    victim = id;
    ailment = one;
    sick.addAll(nodes);
    guilty.addAll(nodes);
    if (one != Ailment.CHECK && one != Ailment.HANG) {
      nodes.forEach(node -> kill(id, node));
    }
    failNextRun = false;
    pass(LONG);
    sick.clear();
    cured.complete(null);
  }

  String emptyDc() {
    home = view().status().dc().node();
    standby(home);
    pass(10);
    endStandbys();
    pass(40);
    return home;
  }

  /** Waits, and runs the first command that is advised. That must bring the work back. */
  void follow(int seconds) {
    pass(seconds);
    if (!isDown() && !lacksReplica()) {
      return;
    }
    ClusterView view = view();
    String remedy = view.explain(LEDGER).remedy();
    // Without monitors the cluster cannot know of the death, and only explain has a remedy.
    if (!incident.is("dies-in")) {
      assertThat(view.status().diagnosis().orElseThrow().remedy()).isEqualToIgnoringCase(remedy);
    }
    obey(remedy);
    pass(kind == Kind.JOB ? 90 : 60);
    assertThat(isDown()).as("down after: %s", remedy).isFalse();
  }

  /** The work is back. The advised command must end the alarm. */
  void tidyUp(int seconds) {
    pass(seconds);
    view()
        .status()
        .diagnosis()
        .ifPresent(found -> {
          assertThat(found.cause())
              .matches("Everything runs again; earlier, .*|.* does not forget it while .*");
          obey(found.remedy());
          pass(60);
          assertThat(view().status().diagnosis()).as("after: %s", found).isEmpty();
        });
  }

  private void obey(String remedy) {
    for (String command : remedy.split(" && ", -1)) {
      succeed(Advice.advised("pk ", command));
    }
  }

  @Override
  public void close() {
    cured.complete(null);
    cluster.close();
  }
}
