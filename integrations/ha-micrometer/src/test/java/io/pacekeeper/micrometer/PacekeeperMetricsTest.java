package io.pacekeeper.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ClusterEvent.MoveCause;
import io.pacekeeper.api.LocalStatus;
import io.pacekeeper.api.LocalStatus.State;
import io.pacekeeper.api.NodeObserver.Outcome;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PacekeeperMetricsTest {
  private final FakeNode node = new FakeNode();
  private final MeterRegistry registry = new SimpleMeterRegistry();

  /** Listens, and does nothing. */
  private static final class Silent implements ObservationHandler<Observation.Context> {
    @Override
    public boolean supportsContext(Observation.Context context) {
      return true;
    }
  }

  private double gauge(String name, String... tags) {
    return registry.get(name).tags("cluster", "shop", "node", "node1").tags(tags).gauge().value();
  }

  private double counter(String name, String... tags) {
    return registry.get(name).tags("cluster", "shop", "node", "node1").tags(tags).counter().count();
  }

  private Timer timer(Operation operation, Outcome outcome) {
    return registry
        .get("pacekeeper.operation")
        .tags("cluster", "shop", "node", "node1", "resource", "ledger")
        .tags("operation", MeterNames.value(operation), "outcome", MeterNames.value(outcome))
        .timer();
  }

  private void operate(Operation operation, Outcome outcome) {
    node.operate("ledger", operation, outcome, null, () -> {});
  }

  @Test
  void theNodeIsMeasured() {
    new PacekeeperMetrics(node).bindTo(registry);

    assertThat(gauge("pacekeeper.node.state", "state", "online")).isOne();
    assertThat(gauge("pacekeeper.node.state", "state", "lost")).isZero();
    assertThat(gauge("pacekeeper.node.dc")).isOne();
    assertThat(gauge("pacekeeper.node.quorum")).isOne();
    assertThat(gauge("pacekeeper.node.members")).isEqualTo(2);
    assertThat(gauge("pacekeeper.lease.remaining")).isEqualTo(18);
    assertThat(gauge("pacekeeper.lease.length")).isEqualTo(20);
    assertThat(gauge("pacekeeper.promises.remaining")).isZero();
    assertThat(gauge("pacekeeper.peers.witnesses")).isNaN();
  }

  @Test
  void aNodeOnPromisesIsOnlineWithoutAQuorum() {
    node.peers =
        new LocalStatus.Peers(Set.of("node2", "node3"), Set.of("node4"), Duration.ofMinutes(14));
    new PacekeeperMetrics(node).bindTo(registry);

    assertThat(gauge("pacekeeper.promises.remaining")).isEqualTo(840);
    assertThat(gauge("pacekeeper.peers.witnesses")).isEqualTo(2);
    assertThat(gauge("pacekeeper.peers.unreached")).isOne();
    assertThat(gauge("pacekeeper.node.state", "state", "online")).isOne();
    assertThat(gauge("pacekeeper.node.quorum")).isZero();
    assertThat(gauge("pacekeeper.node.dc.known")).isZero();
  }

  @Test
  void aNodeWithoutALeaseIsNeitherDcNorHasItAQuorum() {
    node.state = State.LOST;
    node.lease = Duration.ZERO;
    new PacekeeperMetrics(node).bindTo(registry);

    assertThat(gauge("pacekeeper.node.state", "state", "lost")).isOne();
    assertThat(gauge("pacekeeper.node.dc")).isZero();
    assertThat(gauge("pacekeeper.node.quorum")).isZero();
  }

  @Test
  void whatIsActiveIsAskedEachTime() {
    node.put("ledger", Role.STARTED, false, 1);
    node.put("db", Role.UNPROMOTED, true, 1);
    node.put("web", Role.STARTED, false, null);
    new PacekeeperMetrics(node).bindTo(registry);

    assertThat(gauge("pacekeeper.resource.active", "resource", "ledger", "role", "started"))
        .isOne();
    assertThat(gauge("pacekeeper.resource.active", "resource", "db", "role", "promoted")).isZero();
    assertThat(gauge("pacekeeper.resource.active", "resource", "db", "role", "unpromoted")).isOne();
    assertThat(gauge("pacekeeper.resource.wanted", "resource", "db", "role", "promoted")).isOne();
    assertThat(gauge("pacekeeper.resource.wanted", "resource", "web")).isNaN();
    assertThat(gauge("pacekeeper.resource.start.time", "resource", "web")).isNaN();

    node.put("ledger", null, false, 1);
    assertThat(gauge("pacekeeper.resource.active", "resource", "ledger")).isZero();
  }

  @Test
  void aScrapeAsksTheNodeOnce() {
    for (int i = 0; i < 50; i++) {
      node.put("r" + i, Role.STARTED, false, 1);
    }
    new PacekeeperMetrics(node).bindTo(registry);
    int before = node.asked;

    for (Meter meter : registry.getMeters()) {
      meter.measure().forEach(measurement -> measurement.getValue());
    }

    assertThat(registry.getMeters()).hasSizeGreaterThan(200);
    assertThat(node.asked - before).isLessThan(20);
  }

  @Test
  void operationsAreTimedByTheirOutcome() {
    node.put("ledger", null, false, 1);
    new PacekeeperMetrics(node).bindTo(registry);

    assertThat(timer(Operation.START, Outcome.SUCCESS).count()).isZero();
    operate(Operation.START, Outcome.SUCCESS);
    operate(Operation.MONITOR, Outcome.SUCCESS);
    operate(Operation.MONITOR, Outcome.SUCCESS);
    operate(Operation.MONITOR, Outcome.INTERRUPTED);

    assertThat(timer(Operation.START, Outcome.SUCCESS).count()).isOne();
    assertThat(timer(Operation.MONITOR, Outcome.SUCCESS).count()).isEqualTo(2);
    assertThat(timer(Operation.MONITOR, Outcome.INTERRUPTED).count()).isOne();
  }

  @Test
  void eventsAndDecisionsAreCounted() {
    node.put("ledger", null, false, 1);
    new PacekeeperMetrics(node).bindTo(registry);

    node.decide(Duration.ofMillis(3));
    node.tell(new ClusterEvent.ConnectionRestored("node1"));
    node.tell(new ClusterEvent.NodeFenced("node2", "i2", "its lease"));
    node.tell(new ClusterEvent.FencingAttemptFailed("node2", "ipmi", "reboot", "no answer"));
    node.tell(
        new ClusterEvent.ResourcesMoved(
            List.of("ledger", "mail"), "node2", "node1", MoveCause.NODE_LOST, "node2 was lost"));
    node.tell(
        new ClusterEvent.OperationFailed("node1", "ledger:1", Operation.MONITOR, 1, "no disk"));

    assertThat(registry.get("pacekeeper.decision").timer().totalTime(TimeUnit.MILLISECONDS))
        .isEqualTo(3);
    assertThat(counter("pacekeeper.reconnects")).isOne();
    assertThat(counter("pacekeeper.fencing", "outcome", "success")).isOne();
    assertThat(counter("pacekeeper.fencing", "outcome", "failure")).isOne();
    assertThat(counter("pacekeeper.moves", "cause", "node-lost")).isEqualTo(2);
    assertThat(counter("pacekeeper.moves", "cause", "failure")).isZero();
    assertThat(counter("pacekeeper.resource.failures", "resource", "ledger")).isOne();
  }

  @Test
  void metersGoWithWhatTheyMeasure() {
    node.put("ledger", Role.STARTED, false, 1);
    new PacekeeperMetrics(node).bindTo(registry);
    node.put("mail", Role.STARTED, false, 1);
    operate(Operation.START, Outcome.SUCCESS);
    assertThat(resources()).contains("ledger", "mail");

    node.remove("ledger");
    operate(Operation.STOP, Outcome.SUCCESS);
    assertThat(resources()).containsOnly("mail");

    node.close();
    assertThat(registry.getMeters()).isEmpty();
    operate(Operation.STOP, Outcome.SUCCESS);
    node.put("late", null, false, 1);
    node.decide(Duration.ofMillis(1));
    assertThat(registry.getMeters()).isEmpty();
  }

  @Test
  void aResourceThatBecomesPromotableGetsOtherRoles() {
    node.put("db", null, false, 1);
    new PacekeeperMetrics(node).bindTo(registry);
    node.put("db", Role.PROMOTED, true, 1);

    assertThat(gauge("pacekeeper.resource.active", "resource", "db", "role", "promoted")).isOne();
    assertThat(registry.find("pacekeeper.resource.wanted").tag("role", "started").meters())
        .isEmpty();
  }

  private List<String> resources() {
    return registry.getMeters().stream()
        .map(meter -> meter.getId().getTag("resource"))
        .filter(resource -> resource != null)
        .toList();
  }

  @Test
  void anOperationIsAnObservationThatItsCallbackSees() {
    node.put("ledger", null, false, 1);
    List<Observation.Context> seen = new ArrayList<>();
    ObservationRegistry observations = ObservationRegistry.create();
    observations.observationConfig().observationHandler(new Silent());
    new PacekeeperMetrics(node, observations).bindTo(registry);
    Exception thrown = new IllegalStateException("no disk");

    node.operate(
        "ledger",
        Operation.START,
        Outcome.FAILURE,
        thrown,
        () -> seen.add(observations.getCurrentObservation().getContext()));

    assertThat(observations.getCurrentObservation()).isNull();
    Observation.Context context = seen.get(0);
    assertThat(context.getName()).isEqualTo("pacekeeper.operation");
    assertThat(context.getContextualName()).isEqualTo("start ledger");
    assertThat(context.getError()).isSameAs(thrown);
    assertThat(context.getLowCardinalityKeyValue("outcome").getValue()).isEqualTo("failure");
    assertThat(timer(Operation.START, Outcome.FAILURE).count()).isOne();
  }

  @Test
  void anObservationThatIsTimedByItsRegistryIsNotTimedTwice() {
    node.put("ledger", null, false, 1);
    ObservationRegistry observations = ObservationRegistry.create();
    observations
        .observationConfig()
        .observationHandler(DefaultMeterObservationHandler.builder(registry).build());
    new PacekeeperMetrics(node, observations).bindTo(registry);

    operate(Operation.START, Outcome.SUCCESS);

    assertThat(registry.get("pacekeeper.operation").timers())
        .singleElement()
        .matches(timer -> timer.count() == 1);
    assertThat(timer(Operation.START, Outcome.SUCCESS).count()).isOne();

    node.remove("ledger");
    operate(Operation.STOP, Outcome.SUCCESS);
    assertThat(resources()).as("what is left of a removed resource").isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void startsAreCountedFromZero(boolean observed) {
    node.put("ledger", null, false, 1);
    ObservationRegistry observations = ObservationRegistry.create();
    observations
        .observationConfig()
        .observationHandler(DefaultMeterObservationHandler.builder(registry).build());
    new PacekeeperMetrics(node, observed ? observations : ObservationRegistry.NOOP)
        .bindTo(registry);
    assertThat(counter("pacekeeper.resource.starts", "resource", "ledger")).isZero();

    operate(Operation.START, Outcome.FAILURE);
    operate(Operation.START, Outcome.SUCCESS);
    operate(Operation.MONITOR, Outcome.SUCCESS);

    assertThat(counter("pacekeeper.resource.starts", "resource", "ledger")).isOne();
  }
}
