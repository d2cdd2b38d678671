package io.pacekeeper.simulator.costs.play;

import static java.util.Objects.requireNonNull;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.simulator.costs.draw.Cause;
import io.pacekeeper.simulator.costs.draw.Incident;
import io.pacekeeper.simulator.costs.draw.Scoring;
import io.pacekeeper.simulator.costs.draw.Service;
import io.pacekeeper.simulator.costs.draw.Shape;
import io.pacekeeper.simulator.costs.tally.Family;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** An instance of a service, which fails as the incidents say and reports what that costs. */
final class Agent implements ResourceAgent {
  private static final Duration START = Duration.ofSeconds(1);

  /**
   * A deaf check gives up at last, because the kit interrupts the threads of a dead node without
   * end.
   */
  private static final int IGNORED_INTERRUPTS = 20;

  private final Stage stage;
  private final Timeline time;
  private final Faults faults;
  private final Accounts accounts;
  private final Service service;
  private final String node;
  private volatile @Nullable Activation activation;
  private volatile boolean promoted;
  private volatile double started;
  private volatile int shard;

  Agent(Stage stage, Service service, String node) {
    this.stage = stage;
    this.time = stage.time();
    this.faults = stage.faults();
    this.accounts = stage.accounts();
    this.service = service;
    this.node = node;
  }

  @Override
  public void start(Activation given) throws InterruptedException {
    time.use(given.timer());
    activation = given;
    promoted = false;
    shard = service.shape() == Shape.SHARDS ? given.instance() : 0;
    given.timer().pause(START);
    if (faults.lasts(Cause.START, service, node, time.now())) {
      time.event("failed start of " + this);
      throw new IllegalStateException("the incident lets this start fail");
    }
    time.event("start " + this);
    accounts.settle();
    started = time.now();
    if (service.shape() == Shape.PRIMARY) {
      reportScore(given);
    } else {
      takeOver();
    }
    accounts.opened(this);
  }

  @Override
  public void promote(Activation given) {
    accounts.settle();
    time.event("promote " + this + " with " + stage.entriesOn(node) + " entries");
    if (!node.equals(accounts.placeOf(service))) {
      accounts.pay(Family.FAILOVERS, service);
    }
    if (stage.cluster().nodes().stream().anyMatch(this::hasBetterReplica)) {
      accounts.pay(Family.BEHIND, service);
    }
    takeOver();
    promoted = true;
    if (stage.draw().scoring() == Scoring.INFINITY) {
      given.promotionScore(Score.INFINITY);
    }
  }

  private boolean hasBetterReplica(String other) {
    return stage.entriesOn(other) > stage.entriesOn(node)
        && faults.isUsable(other)
        && (!isSickOn(other) || isSickOn(node));
  }

  /**
   * Returns whether the service is failing on a node. A fault counts for two more monitor intervals
   * after its end, because the cluster needs that long to notice the recovery. Checks that fail
   * only now and then do not count, because the instance works in between.
   */
  private boolean isSickOn(String where) {
    return faults
        .of(service, where)
        .filter(incident -> incident.cause() != Cause.CHECK || incident.timing().times() == 1)
        .anyMatch(incident -> time.now() < incident.timing().end() + 2 * service.interval());
  }

  private void takeOver() {
    if (shard == 0) {
      accounts.place(service, node);
    }
    if (service.shape() != Shape.CLONE
        && accounts
            .serving(service)
            .anyMatch(
                other -> other.shard == shard && requireNonNull(other.activation).isValid())) {
      accounts.pay(Family.OVERLAPS, service);
    }
  }

  private void reportScore(Activation current) {
    if (stage.draw().scoring() != Scoring.NONE) {
      current.promotionScore(stage.entriesOn(node));
    }
  }

  @Override
  public void demote() {
    end("demote ");
    promoted = false;
  }

  @Override
  public void stop() {
    end("stop ");
    accounts.closed(this);
  }

  private void end(String how) {
    accounts.settle();
    if (accounts.isOpen(this)) {
      time.event(how + this);
      if (serves(service) && !faults.excuseStop(service, node)) {
        accounts.pay(Family.STOPS, service);
      }
    }
  }

  @Override
  public boolean monitor() throws InterruptedException {
    Activation current = requireNonNull(activation);
    accounts.settle();
    for (Incident incident : faults.of(service, node).toList()) {
      if (incident.cause().isHang()) {
        hang(incident, current.timer());
      }
    }
    if (service.shape() == Shape.PRIMARY && !promoted) {
      reportScore(current);
    }
    return isWell();
  }

  private void hang(Incident incident, ServiceTimer timer) throws InterruptedException {
    int interrupts = 0;
    while (incident.timing().lasts(time.now())) {
      try {
        timer.pause(Duration.ofMillis((long) (1000 * (incident.timing().end() - time.now())) + 1));
      } catch (InterruptedException e) {
        if (incident.cause() != Cause.DEAF_HANG || ++interrupts > IGNORED_INTERRUPTS) {
          throw e;
        }
      }
    }
  }

  boolean isWell() {
    return faults.of(service, node).noneMatch(this::suffersFrom);
  }

  private boolean suffersFrom(Incident incident) {
    double now = time.now();
    boolean brokenUntilRestart =
        !incident.cause().isHang() && started < incident.timing().lastBegin(now);
    return brokenUntilRestart || (incident.cause() != Cause.START && incident.timing().lasts(now));
  }

  /** Returns whether this is an instance of a service, and no replica. */
  boolean serves(Service wanted) {
    return service.id().equals(wanted.id()) && (service.shape() != Shape.PRIMARY || promoted);
  }

  String node() {
    return node;
  }

  int shard() {
    return shard;
  }

  @Override
  public String toString() {
    return service.id() + (service.shape() == Shape.SHARDS ? ":" + shard : "") + " on " + node;
  }
}
