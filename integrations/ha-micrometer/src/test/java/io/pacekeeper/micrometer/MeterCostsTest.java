package io.pacekeeper.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocalStatus;
import io.pacekeeper.api.NodeObserver;
import io.pacekeeper.api.Resource;
import io.pacekeeper.testkit.junit.TestCluster;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A change of one resource makes the meters read neither all resources nor all meters. */
class MeterCostsTest {
  private static final int TENANTS = 20;

  @AutoClose private final TestCluster cluster = TestCluster.inMemory(1);
  private final CountingRegistry registry = new CountingRegistry();

  /** The methods of the node that the meters have called. */
  private final Queue<String> calls = new ConcurrentLinkedQueue<>();

  private static final class CountingRegistry extends SimpleMeterRegistry {
    final AtomicInteger searches = new AtomicInteger();

    @Override
    public List<Meter> getMeters() {
      searches.incrementAndGet();
      return super.getMeters();
    }
  }

  private static Resource.Builder service(String id) {
    return Resource.whileOpen(id, activation -> () -> {});
  }

  private HaNode measuredNode(boolean observed) {
    cluster.start(node -> {});
    HaNode node = cluster.node("node1");
    HaNode counted =
        (HaNode)
            Proxy.newProxyInstance(
                HaNode.class.getClassLoader(),
                new Class<?>[] {HaNode.class},
                (proxy, method, arguments) -> {
                  calls.add(method.getName());
                  return method.invoke(node, arguments);
                });
    ObservationRegistry observations = ObservationRegistry.create();
    observations
        .observationConfig()
        .observationHandler(DefaultMeterObservationHandler.builder(registry).build());
    new PacekeeperMetrics(counted, observed ? observations : ObservationRegistry.NOOP)
        .bindTo(registry);
    calls.clear();
    registry.searches.set(0);
    return node;
  }

  private List<String> measured() {
    return registry.getMeters().stream()
        .map(meter -> meter.getId().getTag("resource"))
        .filter(Objects::nonNull)
        .distinct()
        .toList();
  }

  @Test
  void addingAServiceReadsNoOther() {
    HaNode node = measuredNode(false);

    for (int i = 0; i < TENANTS; i++) {
      node.add(service("tenant" + i).build());
    }

    assertThat(calls).doesNotContain("localStatus");
    assertThat(measured()).hasSize(TENANTS);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void removingAServiceReadsNoOtherAndSearchesNoMeters(boolean observed) {
    HaNode node = measuredNode(observed);
    node.add(service("ledger").build());
    node.add(service("mail").build());
    cluster.await(() -> node.isActive("ledger") && node.isActive("mail"));
    calls.clear();

    node.remove("ledger");
    cluster.advance(Duration.ofSeconds(5));

    assertThat(calls).doesNotContain("localStatus");
    assertThat(registry.searches).hasValue(0);
    assertThat(measured()).containsExactly("mail");
    assertThat(registry.get("pacekeeper.operation").tag("operation", "start").timer().count())
        .isOne();
  }

  @Test
  void aGroupTakesTheMetersOfItsMembersWithIt() {
    HaNode node = measuredNode(false);
    node.add(service("ledger").group("books", 1).build());
    node.add(service("audit").group("books", 2).build());
    node.add(service("mail").build());

    node.remove("books");

    assertThat(measured()).containsExactly("mail");
  }

  @Test
  void aRemovalThatOvertakesTheNewsOfTheAdditionLeavesNoMeters() {
    cluster.start(node -> {});
    HaNode node = cluster.node("node1");
    node.addObserver(
        new NodeObserver() {
          @Override
          public void resourcesChanged() {
            node.localStatus().resources().keySet().forEach(node::remove);
          }
        });
    new PacekeeperMetrics(node).bindTo(registry);

    node.add(service("ledger").build());

    assertThat(measured()).isEmpty();
  }

  @Test
  void theStartOfAShardReadsNoOtherShard() {
    HaNode node = measuredNode(false);
    node.add(service("tenants").shards(TENANTS).build());
    calls.clear();

    cluster.await(() -> registry.get("pacekeeper.resource.starts").counter().count() == TENANTS);

    assertThat(Collections.frequency(calls, "activation")).isOne();
  }

  @Test
  void aStatusThatTakesLongIsNotReadAgainForTheNextGauge() {
    AtomicLong nanos = new AtomicLong();
    FakeNode slow =
        new FakeNode() {
          @Override
          public LocalStatus localStatus() {
            nanos.addAndGet(Duration.ofSeconds(1).toNanos());
            return super.localStatus();
          }
        };
    RecentStatus status = new RecentStatus(slow, nanos::get);

    status.get();
    status.get();

    assertThat(slow.asked).isOne();
  }
}
