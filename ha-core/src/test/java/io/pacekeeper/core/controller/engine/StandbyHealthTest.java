package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The status tells when no standby could take over from the primary on n1. */
@Tag("slow")
class StandbyHealthTest {
  private static final AgentDefinition AGENT = new AgentDefinition("ocf:test:Agent");

  private final TinyHosts hosts = new TinyHosts();

  private static Resource.Builder service(String id) {
    return Resource.whileOpen(id, activation -> () -> {}).promotable(clone -> {});
  }

  private void start(Resource.Builder... resources) {
    hosts.declare(resources);
    hosts.start("n1", "n2", "n3");
  }

  private void report(String id, int score, String... nodes) {
    for (String node : nodes) {
      hosts
          .cluster
          .node(node)
          .tell(new Input.PromotionScoreSet(id, hosts.state(id, node).token(), score));
    }
    hosts.pass(1);
  }

  private void setOnStandbys(Map<String, String> attributes) {
    for (String node : List.of("n2", "n3")) {
      hosts.cluster.write(
          DocumentKey.node(node),
          NodeDocument.EMPTY.withTransients(
              new NodeDocument.Transients(hosts.cluster.lease(node).incarnation(), attributes)));
    }
  }

  private ClusterView after(int seconds) {
    return at(hosts.cluster.now().wall().plusSeconds(seconds));
  }

  private ClusterView at(Instant time) {
    return ClusterView.of(hosts.cluster.store.values(), time);
  }

  @ParameterizedTest
  @CsvSource({"-INFINITY", "-1000", "-1"})
  void anAgentRulesOutAllStandbys(String score) {
    start(Resource.of("db", AGENT).promotable(clone -> {}));

    setOnStandbys(Map.of("master-db", score));

    assertThat(after(60).status().health()).isEqualTo(Health.DEGRADED);
    assertThat(after(60).status().problems())
        .singleElement()
        .asString()
        .contains("no standby of db could take over", score + " on n2", "repair the replication");
    assertThat(after(60).status().warningDetails())
        .extracting(Warning::kind)
        .containsExactly(Warning.Kind.NO_STANDBY);
  }

  @Test
  void anAgentThatSetsNoScoreRulesNobodyOut() {
    start(Resource.of("db", AGENT).promotable(clone -> {}));

    report("db", -1, "n2", "n3");

    assertThat(after(60).status().problems()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "async,STREAMING|ASYNC,HEALTHY",
    "async,DISCONNECT,DEGRADED",
    "sync,STREAMING|ASYNC,DEGRADED"
  })
  void asynchronousPgsqlChoosesAmongThoseThatStream(String mode, String data, Health health) {
    start(Resource.of("db", AGENT.with("rep_mode", mode)).promotable(clone -> {}));

    setOnStandbys(Map.of("master-db", "-INFINITY", "db-data-status", data));

    assertThat(after(60).status().health()).isEqualTo(health);
  }

  @Test
  void oneStandbyOfAJavaServiceIsEnough() {
    start(service("db"));
    report("db", -1, "n2", "n3");
    assertThat(after(60).status().health()).isEqualTo(Health.DEGRADED);

    report("db", 0, "n3");

    assertThat(after(60).status().problems()).isEmpty();
  }

  @Test
  void aStandbyThatMustNotBePromotedIsNotEnough() {
    start(service("db").prefers("n3", -Score.INFINITY, Role.PROMOTED));

    report("db", -1, "n2");

    assertThat(after(60).status().health()).isEqualTo(Health.DEGRADED);
  }

  @Test
  void aGroupNeedsAllItsMembersOnOneNode() {
    start(service("db").group("all", 0), service("index").group("all", 1));
    report("db", -1, "n2");
    assertThat(after(60).status().problems()).isEmpty();

    report("index", -1, "n3");

    assertThat(after(60).status().warnings()).singleElement().asString().contains("db, index");
  }

  @Test
  void numberedInstancesCountToo() {
    start(service("db").promotable(clone -> clone.globallyUnique(true).max(2)));

    report("db:1", -1, "n2");

    assertThat(after(60).status().toText()).contains("no standby of db");
  }

  @Test
  void afterAStartTheyHaveHalfAMinuteAndTwoMonitors() {
    start(
        Resource.whileOpen("db", activation -> () -> {}, opened -> true)
            .promotable(clone -> {})
            .monitor(Duration.ofSeconds(20), Duration.ofSeconds(5)));

    report("db", -1, "n2", "n3");

    Instant due = hosts.state("db", "n3").since().plusSeconds(70);
    assertThat(at(due.minusMillis(1)).status().problems()).isEmpty();
    assertThat(at(due).status().health()).isEqualTo(Health.DEGRADED);
    assertThat(hosts.view().nextWarning()).isEqualTo(due);
    assertThat(at(due).nextWarning()).isNull();
  }

  @Test
  void afterASwitchoverTheStandbysHaveHalfAMinute() {
    start(service("db"));
    hosts.pass(40);

    report("db", -1, "n1", "n3");

    assertThat(hosts.promoted).containsExactly("db@n2");
    assertThat(after(25).status().problems()).isEmpty();
    assertThat(after(35).status().health()).isEqualTo(Health.DEGRADED);
  }

  @Test
  void scoresDoNotCountInMaintenance() {
    start(service("db"));
    report("db", -1, "n2", "n3");

    hosts.override("db", "maintenance", "true");

    assertThat(after(60).status().problems()).isEmpty();
  }
}
