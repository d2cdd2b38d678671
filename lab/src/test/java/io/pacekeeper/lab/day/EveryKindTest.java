package io.pacekeeper.lab.day;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Lists;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.ResourceListener;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.jdbc.FencedJdbc;
import io.pacekeeper.jdbc.StaleTokenException;
import io.pacekeeper.micrometer.PacekeeperMetrics;
import io.pacekeeper.testkit.junit.TestCluster;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Everything that takes a resource works for each kind of resource, or is refused by its name. */
@Tag("slow")
class EveryKindTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  enum Kind {
    SINGLE("job", 1),
    GROUP("jobs", 1),
    CLONE("job", 2),
    PROMOTABLE("job", 2),
    NUMBERED("job", 6);

    /** What callers name. The service, or the group's last member, is {@code job}. */
    final String id;

    final int instances;

    Kind(String id, int instances) {
      this.id = id;
      this.instances = instances;
    }
  }

  private final TestCluster cluster = TestCluster.inMemory(3);
  private final ClusterAdmin admin = cluster.admin();
  private final List<Activation> active = new CopyOnWriteArrayList<>();

  private final List<Activation> triggered = new CopyOnWriteArrayList<>();

  private final class Job implements ResourceAgent {
    private Activation own;

    @Override
    public void start(Activation activation) {
      own = activation;
      active.add(activation);
    }

    @Override
    public void trigger() {
      triggered.add(own);
    }

    @Override
    public void promote(Activation activation) {}

    @Override
    public void stop() {
      active.remove(own);
    }
  }

  private List<Resource> resources(Kind kind) {
    Resource pool = Resource.whileOpen("pool", activation -> () -> {}).group("jobs", 1).build();
    return kind == Kind.GROUP ? List.of(pool, job(kind)) : List.of(job(kind));
  }

  private Resource job(Kind kind) {
    Resource.Builder job = Resource.of("job", Job::new);
    return (switch (kind) {
          case SINGLE -> job;
          case GROUP -> job.group("jobs", 2);
          case CLONE -> job.cloned(clone -> clone.max(2));
          case PROMOTABLE -> job.promotable(clone -> clone.max(2));
          case NUMBERED -> job.cloned(clone -> clone.globallyUnique(true).max(6).nodeMax(6));
        })
        .build();
  }

  /** Starts the cluster, and returns a node with an instance: the promoted one, if there is any. */
  private HaNode start(Kind kind) {
    cluster.start(node -> resources(kind).forEach(node::resource));
    awaitAll(kind);
    return cluster.node(cluster.node("node1").locate("job").orElseThrow().node());
  }

  private void awaitAll(Kind kind) {
    cluster.advance(Duration.ofSeconds(5));
    cluster.await(() -> active.size() == kind.instances);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aNewMethodThatTakesANameNeedsARowHere() {
    Set<String> ofResources =
        Set.of(
            "move",
            "switchover",
            "ban",
            "clear",
            "disable",
            "enable",
            "restart",
            "trigger",
            "runJob",
            "cleanup",
            "checkpoints",
            "resetCheckpoints",
            "resourceMaintenance",
            "endResourceMaintenance",
            "remove",
            "isActive",
            "role",
            "activation",
            "awaitActive",
            "release",
            "locate",
            "locateAll",
            "ownerOf",
            "explain",
            "addListener");

    assertThat(
            Stream.of(ClusterAdmin.class, HaNode.class)
                .flatMap(type -> Stream.of(type.getMethods()))
                .filter(method -> List.of(method.getParameterTypes()).contains(String.class))
                .map(Method::getName)
                .filter(name ->
                    !name.matches("(?i)as|attribute|.*(standby|nodeMaintenance|ticket|property)")))
        .hasSameElementsAs(ofResources);
  }

  @ParameterizedTest
  @EnumSource
  void disableAndEnable(Kind kind) {
    start(kind);

    admin.disable(kind.id).applyAndWait(MINUTE);
    assertThat(active).isEmpty();

    admin.enable(kind.id).applyAndWait(MINUTE);
    assertThat(active).hasSize(kind.instances);
  }

  @ParameterizedTest
  @EnumSource
  void checkpointsAndTheirReset(Kind kind) {
    if (kind == Kind.CLONE) {
      assertThatThrownBy(() -> job(kind).withCheckpoints(true))
          .hasMessageContainingAll("job", "token");
      return;
    }
    cluster.start(node -> resources(kind).forEach(one -> node.resource(one.withCheckpoints(true))));
    awaitAll(kind);
    HaNode home = cluster.node(cluster.node("node1").locate("job").orElseThrow().node());
    home.activation("job").orElseThrow().checkpoints().save("offset", "1");

    assertThat(admin.checkpoints(kind.id))
        .filteredOn(one -> one.values().containsKey("offset"))
        .hasSize(1);
    assertThatThrownBy(admin.resetCheckpoints(kind.id)::apply).hasMessageContaining("disable");
    admin.disable(kind.id).applyAndWait(MINUTE);
    admin.resetCheckpoints(kind.id).apply();
    assertThat(admin.checkpoints()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void trigger(Kind kind) {
    start(kind);
    if (kind == Kind.GROUP) {
      assertThatThrownBy(admin.trigger("jobs")::apply).hasMessageContaining("jobs is a group");
      assertThatThrownBy(admin.trigger("pool")::apply).hasMessageContaining("nothing to trigger");
    }

    admin.trigger("job").apply();

    assertThat(triggered).containsExactlyInAnyOrderElementsOf(active);
  }

  @ParameterizedTest
  @EnumSource
  void runJobRefusesWhatIsNoJob(Kind kind) {
    start(kind);

    assertThatThrownBy(admin.runJob(kind.id)::apply).hasMessageFindingMatch("is no job|is a group");
    assertThat(triggered).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void restart(Kind kind) {
    start(kind);
    List<Activation> before = List.copyOf(active);

    admin.restart(kind.id).applyAndWait(MINUTE);

    assertThat(active).hasSize(kind.instances).doesNotContainAnyElementsOf(before);
  }

  @ParameterizedTest
  @EnumSource
  void banAndClear(Kind kind) {
    HaNode home = start(kind);

    admin.ban(kind.id, home.name()).applyAndWait(MINUTE);
    awaitAll(kind);
    assertThat(home.isActive("job")).isFalse();
    assertThat(home.explain("job").node(home.name()).score()).isNegative();

    admin.clear(kind.id, home.name()).applyAndWait(MINUTE);
    assertThat(home.explain("job").toText()).doesNotContain("cli-ban");
  }

  @ParameterizedTest
  @EnumSource
  void move(Kind kind) {
    HaNode home = start(kind);
    Change away = admin.move(kind.id);
    Change back = admin.move(kind.id, home.name());

    if (kind.instances > 1) {
      assertThatThrownBy(away::apply).hasMessageContainingAll("job", "clone");
      assertThatThrownBy(back::apply).hasMessageContainingAll("job", "clone");
    } else {
      away.applyAndWait(MINUTE);
      assertThat(cluster.activeOn("job")).hasSize(1).doesNotContain(home.name());
      back.applyAndWait(MINUTE);
      assertThat(cluster.activeOn("job")).containsExactly(home.name());
    }
  }

  @ParameterizedTest
  @EnumSource
  void switchover(Kind kind) {
    HaNode home = start(kind);
    Change away = admin.switchover(kind.id);

    if (kind == Kind.PROMOTABLE) {
      away.apply();
      assertThat(home.role("job")).contains(Role.UNPROMOTED);
    } else {
      assertThatThrownBy(away::apply).hasMessageContaining(kind.id + " is not promotable");
    }
  }

  @ParameterizedTest
  @EnumSource
  void cleanup(Kind kind) {
    HaNode home = start(kind);
    active.forEach(one -> one.failed("it broke"));
    awaitAll(kind);
    assertThat(home.status().failures()).hasSize(kind.instances);

    admin.cleanup(kind.id).applyAndWait(MINUTE);

    assertThat(home.status().failures()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void maintenance(Kind kind) {
    HaNode home = start(kind);
    List<Activation> before = List.copyOf(active);

    admin.resourceMaintenance(kind.id).apply();
    admin.standby(home.name()).apply();
    awaitAll(kind);
    assertThat(active).isEqualTo(before);

    admin.endResourceMaintenance(kind.id).apply();
    awaitAll(kind);
    assertThat(home.isActive("job")).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void aNodeTellsWhatIsActiveOnIt(Kind kind) throws InterruptedException {
    HaNode home = start(kind);

    assertThat(home.isActive(kind.id)).isTrue();
    assertThat(home.awaitActive(kind.id, MINUTE)).isTrue();
    assertThat(home.role(kind.id)).contains(kind == Kind.PROMOTABLE ? Role.PROMOTED : Role.STARTED);
    assertThat(home.activation(kind.id).orElseThrow().declaredInstances())
        .isEqualTo(kind == Kind.NUMBERED ? OptionalInt.of(6) : OptionalInt.empty());
  }

  @ParameterizedTest
  @EnumSource
  void locateAndExplain(Kind kind) {
    HaNode home = start(kind);

    assertThat(home.explain(kind.id).assignedTo()).contains(home.name());
    assertThat(home.locateAll(kind.id)).hasSize(kind.instances);
  }

  @ParameterizedTest
  @EnumSource
  void ownerOf(Kind kind) {
    HaNode home = start(kind);

    if (kind.instances > 2) {
      assertThat(home.ownerOf(kind.id, "acme")).isPresent();
      assertThat(active).filteredOn(one -> one.owns("acme")).hasSize(1);
    } else {
      assertThatThrownBy(() -> home.ownerOf(kind.id, "acme"))
          .hasMessageContaining(kind.id + " has no shards");
      assertThatThrownBy(() -> active.get(0).owns("acme")).hasMessageContaining("has no shards");
    }
  }

  @ParameterizedTest
  @EnumSource
  void release(Kind kind) {
    HaNode home = start(kind);

    home.release(kind.id);
    awaitAll(kind);

    assertThat(home.role("job"))
        .isEqualTo(kind == Kind.PROMOTABLE ? Optional.of(Role.UNPROMOTED) : Optional.empty());
  }

  @ParameterizedTest
  @EnumSource
  void removeAndAdd(Kind kind) {
    HaNode home = start(kind);

    home.remove(kind.id);
    awaitAll(kind);
    assertThat(cluster.activeOn("job")).doesNotContain(home.name());

    resources(kind).forEach(home::add);
    awaitAll(kind);
    cluster.nodes().stream()
        .filter(name -> !name.equals(home.name()))
        .forEach(name -> admin.standby(name).applyAndWait(MINUTE));
    assertThat(home.isActive("job")).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void aListenerHearsOfEachInstance(Kind kind) {
    start(kind);
    AtomicInteger heard = new AtomicInteger();
    ResourceListener listener =
        new ResourceListener() {
          @Override
          public void started(Activation activation) {
            heard.incrementAndGet();
          }

          @Override
          public void stopped(Activation activation) {
            heard.decrementAndGet();
          }
        };

    cluster.nodes().forEach(name -> cluster.node(name).addListener(kind.id, listener));
    cluster.await(() -> heard.get() == kind.instances);

    admin.disable(kind.id).apply();
    cluster.await(() -> heard.get() == 0);
  }

  @ParameterizedTest
  @EnumSource
  void meters(Kind kind) {
    start(kind);
    MeterRegistry registry = new SimpleMeterRegistry();
    cluster.nodes().forEach(name -> new PacekeeperMetrics(cluster.node(name)).bindTo(registry));

    active.get(0).failed("it broke");
    awaitAll(kind);

    assertThat(gauges(registry, "active").sum()).isEqualTo(kind.instances);
    assertThat(gauges(registry, "wanted"))
        .containsOnly(kind == Kind.PROMOTABLE ? 1.0 : kind.instances);
    assertThat(gauges(registry, "blocked")).containsOnly(0.0);
    assertThat(gauges(registry, "start.time")).anyMatch(seconds -> seconds > 0);
    cluster.await(() -> gauges(registry, "missing").sum() == 0);
    assertThat(
            registry.get("pacekeeper.resource.failures").tag("resource", "job").counters().stream()
                .mapToDouble(Counter::count)
                .sum())
        .isOne();
    assertThat(
            registry
                .get("pacekeeper.operation")
                .tags("resource", "job", "operation", "start")
                .timers())
        .anyMatch(timer -> timer.count() == 1);
  }

  private static DoubleStream gauges(MeterRegistry registry, String name) {
    return registry.get("pacekeeper.resource." + name).tag("resource", "job").gauges().stream()
        .mapToDouble(Gauge::value);
  }

  @ParameterizedTest
  @EnumSource
  void fencedJdbc(Kind kind) throws SQLException {
    Activation failing = start(kind).activation("job").orElseThrow();
    if (kind == Kind.CLONE) {
      assertThatThrownBy(() -> FencedJdbc.of(failing)).hasMessageContainingAll("job", "token");
      return;
    }
    try (Connection connection = DriverManager.getConnection("jdbc:h2:mem:");
        Statement statement = connection.createStatement()) {
      statement.execute(FencedJdbc.ddl());
      FencedJdbc.of(failing).claim(connection);

      failing.failed("it broke");
      awaitAll(kind);

      HaNode next = cluster.node(cluster.node("node1").locate("job").orElseThrow().node());
      List<Activation> writers =
          kind == Kind.PROMOTABLE
              ? List.of(next.activation("job").orElseThrow())
              : Lists.reverse(List.copyOf(active));
      for (Activation writer : writers) {
        FencedJdbc.of(writer).claim(connection);
      }
      assertThatThrownBy(() -> FencedJdbc.of(failing).claim(connection))
          .isInstanceOf(StaleTokenException.class);
    }
  }
}
