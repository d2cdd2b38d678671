package io.pacekeeper.examples.billing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.status.Diagnosis;
import io.pacekeeper.core.admin.RemoveNode;
import io.pacekeeper.core.admin.Requester;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.runtime.admin.ChangeExecution;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.StoreSettings;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** A release drops a job, and its image runs a migration before the rollout. */
@Tag("thorough")
class OneOffCommandTest {
  private static final Duration WAIT = Duration.ofSeconds(90);

  @EnableAutoConfiguration
  static class Reports {
    @HaJob(value = "report", cron = "@yearly")
    void write() {}
  }

  static class Faxes {
    @HaJob(value = "fax", cron = "@yearly")
    void send() {}
  }

  private static ConfigurableApplicationContext pod(
      String url, String name, boolean enabled, Class<?>... beans) {
    return new SpringApplicationBuilder(beans)
        .properties(
            "spring.config.name=none",
            "spring.main.web-application-type=none",
            "spring.sql.init.mode=never",
            "spring.datasource.url=" + url,
            "pacekeeper.store=datasource",
            "pacekeeper.cluster=shop",
            "pacekeeper.companion=off",
            "pacekeeper.enabled=" + enabled,
            "pacekeeper.node=" + name)
        .run();
  }

  /** Does what pk cluster node delete does. */
  private static void deleteNode(String url, String name) {
    try (ClusterClient client =
        new StoreSettings(url, null, "shop", null, null, Map.of()).connect()) {
      Requester ann = new Requester("ann", "pk", null, "1", ZoneOffset.UTC, null);
      new ChangeExecution(client.store(), ann, WAIT, message -> {})
          .run(new RemoveNode(name, false));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theClusterIsHealthyOrNamesItsRemedy(boolean commandJoins) throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    try (PostgresServer server = new PostgresServer()) {
      String name = server.newDatabase();
      String url = server.url(name, name);
      try (var old = pod(url, "old", true, Reports.class, Faxes.class)) {
        assertThat(old.getBean(HaNode.class).awaitActive("fax", WAIT)).isTrue();
        try (var command = pod(url, "migrate", commandJoins, Reports.class)) {
          if (commandJoins) {
            command.getBean(HaNode.class).join();
          }
        }
      }
      try (var fresh = pod(url, "new", true, Reports.class)) {
        HaNode node = fresh.getBean(HaNode.class);
        assertThat(node.awaitActive("report", WAIT)).isTrue();
        // Whether the cluster takes the new pod for the old one or the command depends on timing.
        ClusterStatus status =
            await()
                .atMost(WAIT)
                .until(
                    node::status,
                    now ->
                        now.health() == ClusterStatus.Health.HEALTHY
                            || now.diagnosis()
                                .map(Diagnosis::remedy)
                                .orElse("")
                                .contains("pk cluster node delete old"));
        if (commandJoins && status.health() != ClusterStatus.Health.HEALTHY) {
          assertThat(status.health()).isEqualTo(ClusterStatus.Health.DEGRADED);
          deleteNode(url, "old");
        }
        await().atMost(WAIT).until(() -> node.status().health() == ClusterStatus.Health.HEALTHY);
      }
    }
  }
}
