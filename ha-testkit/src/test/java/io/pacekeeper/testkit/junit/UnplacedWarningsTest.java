package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.status.Warning;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** A wanted resource that is left without a node is a warning in the log. */
class UnplacedWarningsTest {
  private static final Duration LONG = Duration.ofMinutes(2);
  private static final Duration PLANNED = Duration.ofMinutes(10);

  private final TestCluster cluster = TestCluster.inMemory(2);
  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final Logger logger =
      (Logger) LoggerFactory.getLogger("io.pacekeeper.runtime.UnplacedWarnings");
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent line) {
          lines.add(line.getFormattedMessage());
        }
      };

  @BeforeEach
  void listen() {
    appender.start();
    logger.setLevel(Level.INFO);
    logger.addAppender(appender);
  }

  @AfterEach
  void close() {
    logger.detachAppender(appender);
    logger.setLevel(null);
    cluster.close();
  }

  @Test
  void aForgottenBanAndALostDcGiveOneWarningWithTheCauseAndALineAtTheEnd() {
    start(List.of(service("ledger"), service("api").after("ledger")));
    String dc = cluster.node("node1").status().dc().node();
    cluster.admin().ban("ledger", dc.equals("node1") ? "node2" : "node1").apply();
    cluster.advance(LONG);

    cluster.crash(dc);
    cluster.advance(LONG);
    cluster.admin().disable("api").apply();
    cluster.advance(LONG);

    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("ledger is not active", "banned", "run pk resource clear ledger");
    cluster.admin().clear("ledger").apply();
    cluster.advance(LONG);
    await().until(() -> lines.contains("ledger is active again"));
    assertThat(warnings).hasSize(1);
  }

  @Test
  void eachOutageHasItsWarning() {
    start(List.of(service("ledger").shards(4)));

    for (int outage = 1; outage <= 2; outage++) {
      cluster.nodes().forEach(node -> cluster.admin().standby(node).apply());
      cluster.advance(LONG);
      assertThat(warnings).hasSize(outage).allMatch(text -> text.contains("standby"));
      cluster.nodes().forEach(node -> cluster.admin().endStandby(node).apply());
      cluster.advance(LONG);
    }
  }

  @Test
  void manyResourcesShareALine() {
    start(IntStream.range(0, 20).mapToObj(number -> service("service" + number)).toList());

    cluster.nodes().forEach(node -> cluster.admin().standby(node).apply());
    cluster.advance(LONG);

    assertThat(warnings).hasSize(11).filteredOn(text -> text.startsWith("more ")).hasSize(1);
  }

  @Test
  void aRestartOfItsOnlyNodeAndAWantedStopAreNoWarning() {
    start(List.of(service("ledger"), service("api").after("ledger")));
    cluster.admin().ban("ledger", "node2").apply();
    cluster.advance(LONG);

    cluster.node("node1").close();
    cluster.advance(Duration.ofSeconds(20));
    cluster.restart("node1");
    cluster.advance(LONG);
    cluster.admin().disable("ledger").apply();
    cluster.advance(LONG);

    assertThat(warnings).isEmpty();
  }

  @Test
  void aServiceWithoutAPrimaryIsAWarning() {
    ResourceAgent unfit =
        new ResourceAgent() {
          @Override
          public void start(Activation activation) {
            activation.promotionScore(-Score.INFINITY);
          }

          @Override
          public void stop() {}
        };

    start(List.of(Resource.of("db", () -> unfit).promotable(clone -> {})));

    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("db is not promoted", "negative promotion score");
  }

  @Test
  void aResourceThatBecomesWantedIsAWarningFromThenOn() {
    start(List.of(service("ledger")));
    cluster.admin().setProperty("stop-all-resources", "true").apply();
    cluster.nodes().forEach(node -> cluster.admin().ban("ledger", node).apply());
    cluster.advance(LONG);
    assertThat(warnings).isEmpty();

    cluster.admin().setProperty("stop-all-resources", "false").apply();
    cluster.advance(LONG);

    assertThat(warnings).singleElement().asString().contains("banned");
  }

  @Test
  void aRestartInAPlannedMaintenanceIsNoWarning() {
    start(List.of(service("ledger")));
    String home = cluster.awaitActive("ledger");
    cluster.admin().clusterMaintenance().lasting(Duration.ofMinutes(10)).apply();

    cluster.node(home).close();
    cluster.restart(home);
    cluster.advance(LONG);

    assertThat(cluster.activeOn("ledger")).isEmpty();
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ledger", "api", "node"})
  void aRestartWithALongStopIsNoWarning(String restarted) {
    Resource.Builder slow =
        Resource.whileOpen(
                "ledger", activation -> () -> activation.timer().pause(Duration.ofSeconds(50)))
            .stop(Duration.ofSeconds(90), OnFail.FENCE);
    start(List.of(slow, service("api").after("ledger")));

    if (restarted.equals("node")) {
      cluster.node(cluster.awaitActive("ledger")).leave();
    } else {
      cluster.admin().restart(restarted).applyAsync();
    }
    cluster.advance(LONG);

    assertThat(cluster.activeOn("api")).isNotEmpty();
    assertThat(warnings).isEmpty();
  }

  @Test
  void aTimedMaintenanceOfARunningResourceHidesNoOutageOfItsDependents() {
    start(List.of(service("ledger"), service("api").after("ledger")));
    cluster.admin().resourceMaintenance("ledger").lasting(PLANNED).apply();

    cluster.nodes().forEach(node -> cluster.admin().ban("api", node).apply());
    cluster.advance(LONG);

    assertThat(warnings).singleElement().asString().contains("api is not active");
  }

  @Test
  void aTimedStandbyOfAllNodesIsNoWarning() {
    start(List.of(service("ledger")));

    cluster.nodes().forEach(node -> cluster.admin().standby(node).lasting(PLANNED).apply());
    cluster.advance(LONG);

    assertThat(cluster.activeOn("ledger")).isEmpty();
    assertThat(warnings).isEmpty();
  }

  @Test
  void aTimedStandbyDoesNotHideOneWithoutALimit() {
    start(List.of(service("ledger")));

    for (String node : cluster.nodes()) {
      cluster.admin().standby(node).apply();
      cluster.admin().standby(node).ownedBy("patching").lasting(PLANNED).apply();
    }
    cluster.advance(LONG);

    assertThat(warnings).singleElement().asString().contains("ledger is not active");
  }

  @Test
  void aResourceThatStaysDownAfterATimedStandbyIsAWarning() {
    start(List.of(service("ledger")));
    cluster.nodes().forEach(node -> cluster.admin().standby(node).lasting(PLANNED).apply());
    cluster.nodes().forEach(node -> cluster.admin().ban("ledger", node).apply());

    cluster.advance(PLANNED.plus(LONG));

    assertThat(warnings).singleElement().asString().contains("banned");
  }

  @Test
  void theLossOfTheNodeThatStandsInDuringATimedStandbyIsAWarning() {
    start(List.of(service("ledger")));
    cluster.admin().standby("node1").lasting(PLANNED).apply();
    cluster.advance(LONG);

    cluster.crash("node2");
    cluster.advance(LONG);

    assertThat(warnings).singleElement().asString().contains("ledger is not active");
  }

  @Test
  void aRestartInATimedMaintenanceOfAResourceIsNoWarningForItOrItsDependents() {
    start(List.of(service("ledger"), service("api").after("ledger"), service("mail")));
    String home = cluster.awaitActive("ledger");
    cluster.admin().resourceMaintenance("ledger").lasting(PLANNED).apply();

    cluster.node(home).close();
    cluster.restart(home);
    cluster.nodes().forEach(node -> cluster.admin().ban("mail", node).apply());
    cluster.advance(LONG);

    assertThat(cluster.activeOn("ledger")).isEmpty();
    assertThat(warnings).singleElement().asString().contains("mail is not active");
  }

  private static Resource.Builder service(String id) {
    return Resource.whileOpen(id, activation -> () -> {});
  }

  private void start(List<Resource.Builder> services) {
    cluster.start(node -> {
      services.forEach(service -> node.resource(service.build()));
      node.listener(event -> {
        if (event instanceof ClusterEvent.Warned warned && warned.kind() == Warning.Kind.RESOURCE) {
          warnings.add(warned.warning());
        }
      });
    });
    cluster.advance(LONG);
  }
}
