package io.pacekeeper.examples.billing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.programs.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** The manual's settings for a managed database, in two instances of a Spring application. */
@Tag("thorough")
class ManagedDatabaseTest {
  private static final Duration WAIT = Duration.ofMinutes(1);

  /** This outlasts the default lease. */
  private static final Duration OUTAGE = Duration.ofSeconds(30);

  private final AtomicInteger starts = new AtomicInteger();
  private final AtomicInteger stops = new AtomicInteger();
  private final List<Instant> runs = new CopyOnWriteArrayList<>();

  @EnableAutoConfiguration
  static class Application {}

  @Test
  void aSlowSwitchoverStopsNoServiceAndWithholdsNoRun() throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    try (PostgresServer primary = new PostgresServer()) {
      String name = primary.newDatabase();
      try (PostgresServer replica = primary.newReplica()) {
        String url =
            primary
                    .url(name, name)
                    .replace(primary.address(), primary.address() + "," + replica.address())
                + "&targetServerType=primary";
        try (var one = start("one", url);
            var two = start("two", url)) {
          await().atMost(WAIT).until(() -> starts.get() == 1 && !runs.isEmpty());

          primary.stop();
          await().during(OUTAGE).atMost(WAIT).untilAsserted(() -> assertThat(stops).hasValue(0));
          replica.promote();
          Instant promoted = Instant.now();

          await().atMost(WAIT).until(() -> runs.stream().anyMatch(promoted::isBefore));
          HaNode node = two.getBean(HaNode.class);
          await().atMost(WAIT).until(() -> node.status().health() == ClusterStatus.Health.HEALTHY);
          assertThat(stops).hasValue(0);
          assertThat(starts).hasValue(1);
          List<Instant> due = List.copyOf(runs);
          assertThat(due)
              .isEqualTo(
                  Stream.iterate(due.get(0), time -> time.plusSeconds(5))
                      .limit(due.size())
                      .toList());
        }
      }
    }
  }

  private ConfigurableApplicationContext start(String node, String url) throws IOException {
    Resource ledger =
        Resource.whileOpen(
                "ledger",
                activation -> {
                  starts.incrementAndGet();
                  return stops::incrementAndGet;
                })
            .build();
    Resource report =
        Job.fixedRate("report", Duration.ofSeconds(5), run -> runs.add(run.dueTime()))
            .catchUp(100)
            .build();
    ConfigurableApplicationContext instance =
        new SpringApplicationBuilder(Application.class)
            .initializers(context -> {
              context.getBeanFactory().registerSingleton("ledger", ledger);
              context.getBeanFactory().registerSingleton("report", report);
            })
            .properties(settingsOfTheManual())
            .properties(
                "spring.config.name=none",
                "spring.application.name=shop",
                "spring.main.web-application-type=none",
                "spring.sql.init.mode=never",
                "spring.datasource.url=" + url,
                "pacekeeper.node=" + node)
            .run();
    instance.getBean(HaNode.class).join();
    return instance;
  }

  private static String[] settingsOfTheManual() throws IOException {
    String section =
        Files.readString(Path.of("../../docs/postgresql.md")).split("## A managed database", 2)[1];
    return section.split("```(properties)?\n", 3)[1].lines().toArray(String[]::new);
  }
}
