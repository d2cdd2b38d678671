package io.pacekeeper.testkit.sickness;

import static java.time.Duration.ofSeconds;

import com.google.common.util.concurrent.AbstractService;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.runtime.guava.GuavaResource;
import io.pacekeeper.testkit.sickness.Row.Ailment;
import io.pacekeeper.testkit.sickness.Row.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/** An application with default options whose service can fall sick, and what that service saw. */
final class Patient {
  static final String ID = "work";

  /** The test kit interrupts the threads of a halted node without end. */
  private static final int IGNORED_INTERRUPTS = 20;

  /** An instance has begun to start, or has got its work, at this second. */
  record Visit(int unit, String node, double at) {}

  final Set<String> sick = ConcurrentHashMap.newKeySet();
  final List<Work> works = new CopyOnWriteArrayList<>();
  final List<Visit> starts = new CopyOnWriteArrayList<>();
  final List<Visit> moves = new CopyOnWriteArrayList<>();
  final Map<Integer, String> places = new ConcurrentHashMap<>();

  private final Row row;
  private final CompletableFuture<Void> cured = new CompletableFuture<>();
  private final AtomicBoolean nextRunFails = new AtomicBoolean();
  private volatile ServiceTimer clock;
  private volatile long zeroNanos;
  private volatile long lastRunNanos;

  Patient(Row row) {
    this.row = row;
  }

  /** One activation. */
  final class Work implements AutoCloseable {
    final String node;
    private final Activation activation;
    private final int unit;
    private final long begunNanos = clock.nanoTime();
    private volatile boolean dead;
    private volatile boolean promoted;
    private volatile Runnable onDeath = () -> {};

    private Work(String node, Activation activation, int unit) {
      this.node = node;
      this.activation = activation;
      this.unit = unit;
    }

    private boolean isWell() {
      return !dead && !(row.blocksWork() && sick.contains(node));
    }

    private boolean serves() {
      return isWell() && activation.isValid() && (promoted || !row.isPromotable());
    }

    private boolean check() throws InterruptedException {
      if (has(node, Ailment.CHECK_HANGS) || has(node, Ailment.CHECK_DEAF)) {
        hang(activation);
      }
      return isWell();
    }

    private void die() {
      dead = true;
      onDeath.run();
    }

    @Override
    public void close() {
      works.remove(this);
    }
  }

  /** The service, for annotations and for the builder. */
  @HaResource(ID)
  public final class Agent implements ResourceAgent {
    private final String node;
    private volatile Work work;

    private Agent(String node) {
      this.node = node;
    }

    @Start
    @Override
    public void start(Activation activation) throws InterruptedException {
      work = open(node, activation);
    }

    @Stop
    @Override
    public void stop() {
      works.remove(work);
    }

    @Monitor(interval = "5s")
    @Override
    public boolean monitor() throws InterruptedException {
      return work.check();
    }

    @Override
    public void promote(Activation activation) {
      work.promoted = true;
      arrives(0, node);
    }

    @Override
    public void demote() {
      work.promoted = false;
    }
  }

  /** Returns the seconds since the sickness began. */
  double now() {
    return (clock.nanoTime() - zeroNanos) / 1e9;
  }

  void fallSick(List<String> nodes) {
    zeroNanos = clock.nanoTime();
    starts.clear();
    moves.clear();
    sick.addAll(nodes);
    nextRunFails.set(true);
    if (row.ailment() == Ailment.BLIP || row.isOfStart()) {
      works.stream().filter(work -> sick.contains(work.node)).forEach(Work::die);
    }
  }

  /** Lets the work die whose time on a sick node is over. */
  void age() {
    for (Work work : works) {
      double age = Math.min(now(), (clock.nanoTime() - work.begunNanos) / 1e9);
      if (!work.dead && sick.contains(work.node) && age >= row.lifeSeconds() - 0.1) {
        work.die();
      }
    }
  }

  void cure() {
    sick.clear();
    cured.complete(null);
  }

  boolean isServed(int unit) {
    return row.kind() == Kind.JOB
        ? clock.nanoTime() - lastRunNanos <= Duration.ofMillis(10_500).toNanos()
        : works.stream().anyMatch(work -> work.unit == unit && work.serves());
  }

  void declare(NodeBuilder<?> builder, String node) {
    Resource.Builder plain =
        Resource.of(ID, () -> new Agent(node)).monitor(ofSeconds(5), ofSeconds(20));
    Resource.Builder other = Resource.whileOpen("other", activation -> () -> {});
    switch (row.kind()) {
      case ANNOTATED -> builder.resource(new Agent(node));
      case LAST_OF_GROUP ->
          builder.resource(other.group("both", 1).build()).resource(plain.group("both", 2).build());
      case NEEDED -> builder.resource(other.after(ID).build()).resource(plain.build());
      case PREFERRED -> builder.resource(plain.prefers("node2", 100).build());
      case SHARDS -> builder.resource(plain.shards(row.units()).build());
      case CLONE -> builder.resource(plain.cloned(clone -> {}).build());
      case PRIMARY -> builder.resource(promotable(plain).build());
      case PREFERRED_PRIMARY ->
          builder.resource(promotable(plain).prefers("node2", 100, Role.PROMOTED).build());
      case WHILE_OPEN ->
          builder.resource(
              Resource.whileOpen(ID, it -> open(node, it), Work::check)
                  .monitor(ofSeconds(5), ofSeconds(20))
                  .build());
      case WHILE_RUNNING -> builder.resource(whileRunning(node));
      case GUAVA -> builder.resource(GuavaResource.of(ID, it -> guava(node, it)).build());
      case REPORTS -> builder.resource(Resource.whileOpen(ID, it -> reporting(node, it)).build());
      case JOB ->
          builder.resource(
              Job.fixedRate(ID, ofSeconds(10), run -> run(node, run.activation())).build());
    }
  }

  private static Resource.Builder promotable(Resource.Builder plain) {
    return plain
        .promotable(clone -> {})
        .monitor(ofSeconds(4), ofSeconds(20), OnFail.RESTART, Role.PROMOTED);
  }

  private Work reporting(String node, Activation activation) throws InterruptedException {
    Work work = open(node, activation);
    work.onDeath = () -> activation.failed("its thread has died");
    return work;
  }

  private AbstractService guava(String node, Activation activation) {
    return new AbstractService() {
      private Work work;

      @Override
      protected void doStart() {
        try {
          work = open(node, activation);
        } catch (InterruptedException e) {
          throw new IllegalStateException(e);
        }
        work.onDeath =
            () -> {
              work.close();
              notifyFailed(new IllegalStateException("died"));
            };
        notifyStarted();
      }

      @Override
      protected void doStop() {
        work.close();
        notifyStopped();
      }
    };
  }

  /** The wrapper keeps virtual time from passing until the real thread of the body has begun. */
  private Resource whileRunning(String node) {
    Semaphore begun = new Semaphore(0);
    Resource real = Resource.whileRunning(ID, it -> runUntilDeath(node, it, begun)).build();
    return Resource.of(
        real.definition(),
        () ->
            new ResourceAgent() {
              private final ResourceAgent agent = real.newAgent();

              @Override
              public void start(Activation activation) throws Exception {
                agent.start(activation);
                begun.acquire();
              }

              @Override
              public void stop() throws Exception {
                agent.stop();
              }
            });
  }

  private void runUntilDeath(String node, Activation activation, Semaphore begun)
      throws InterruptedException {
    CountDownLatch death = new CountDownLatch(1);
    Thread body = Thread.currentThread();
    try (Work work = open(node, activation)) {
      work.onDeath =
          () -> {
            death.countDown();
            Uninterruptibles.joinUninterruptibly(body);
          };
      begun.release();
      death.await();
    }
    throw new IllegalStateException("died");
  }

  private void run(String node, Activation activation) throws InterruptedException {
    clock = activation.timer();
    arrives(0, node);
    if (has(node, Ailment.DIES_AFTER_SECONDS) || has(node, Ailment.DIES_AFTER_MINUTES)) {
      clock.await(cured, ofSeconds(row.lifeSeconds()));
    }
    if (row.ailment() == Ailment.BLIP ? nextRunFails.getAndSet(false) : sick.contains(node)) {
      throw new IllegalStateException("no database");
    }
    lastRunNanos = clock.nanoTime();
  }

  private Work open(String node, Activation activation) throws InterruptedException {
    clock = activation.timer();
    int ofNode = node.charAt("node".length()) - '1';
    int unit = row.kind() == Kind.CLONE ? ofNode : activation.instance();
    starts.add(new Visit(row.isPromotable() ? ofNode : unit, node, now()));
    if (!row.isPromotable()) {
      arrives(unit, node);
    }
    if (has(node, Ailment.START_FAILS)) {
      throw new IllegalStateException("no database");
    } else if (has(node, Ailment.START_HANGS)) {
      hang(activation);
    }
    Work work = new Work(node, activation, unit);
    works.add(work);
    return work;
  }

  private void arrives(int unit, String node) {
    String before = places.put(unit, node);
    if (before != null && !before.equals(node)) {
      moves.add(new Visit(unit, node, now()));
    }
  }

  private boolean has(String node, Ailment ailment) {
    return row.ailment() == ailment && sick.contains(node);
  }

  private void hang(Activation activation) throws InterruptedException {
    for (int interrupts = 0; !cured.isDone(); interrupts++) {
      try {
        activation.timer().await(cured, Duration.ofDays(9));
      } catch (InterruptedException e) {
        if (row.ailment() == Ailment.CHECK_HANGS || interrupts == IGNORED_INTERRUPTS) {
          throw e;
        }
      }
    }
  }
}
