package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocalStatus.State;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.transaction.annotation.Transactional;

/** A real web application in this JVM. The starters of both versions of Spring Boot run this. */
class SpringNodeTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** What has happened, in order. */
  private static final List<String> LOG = new CopyOnWriteArrayList<>();

  @TempDir Path folder;

  private final ListAppender<ILoggingEvent> logged = new ListAppender<>();

  /** Needs the node, a scheduler until its end, and a proxy. */
  @HaResource("ledger")
  public static class Ledger {
    private final HaNode node;
    private final ThreadPoolTaskScheduler scheduler;

    Ledger(HaNode node, ThreadPoolTaskScheduler scheduler) {
      this.node = node;
      this.scheduler = scheduler;
    }

    @Start
    @Transactional
    public void start() {
      LOG.add("started on " + node.name());
    }

    @Stop
    public void stop() throws Exception {
      scheduler.submit(() -> LOG.add("stopped")).get();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {
    @Bean
    Ledger ledger(HaNode node, ThreadPoolTaskScheduler scheduler) {
      return new Ledger(node, scheduler);
    }

    @Bean
    ThreadPoolTaskScheduler scheduler() {
      return new ThreadPoolTaskScheduler();
    }

    @Bean
    NodeBuilderCustomizer customizer() {
      return builder -> builder.attribute("zone", "west");
    }

    @EventListener
    void on(RoleChanged event) {
      LOG.add(event.resource() + " " + event.role());
    }

    @EventListener
    void on(ClusterEvent.Joined event) {
      LOG.add(event.node() + " joined");
    }
  }

  private static ConfigurableApplicationContext run(String servers, String... more) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "--server.port=0",
                "--pacekeeper.servers=" + servers,
                "--pacekeeper.node=node1",
                "--pacekeeper.companion=off",
                "--pacekeeper.startup-delay=0s",
                "--management.endpoint.health.probes.enabled=true"));
    arguments.addAll(List.of(more));
    return new SpringApplicationBuilder(Application.class).run(arguments.toArray(String[]::new));
  }

  private static HttpResponse<String> get(ConfigurableApplicationContext context, String path)
      throws Exception {
    return send("GET", context, path);
  }

  private static HttpResponse<String> send(
      String method, ConfigurableApplicationContext context, String path) throws Exception {
    URI uri =
        URI.create(
            "http://127.0.0.1:%s/actuator/%s"
                .formatted(context.getEnvironment().getProperty("local.server.port"), path));
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(uri)
                .timeout(TIMEOUT)
                .header(
                    "Accept",
                    path.equals("pacekeeper/ledger") && method.equals("DELETE")
                        ? "text/plain"
                        : "*/*")
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build(),
            HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void aBeanIsAServiceOfTheClusterUntilTheContextCloses() throws Exception {
    LOG.clear();
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder)) {
      server.start();
      server.close();
      try (ConfigurableApplicationContext context =
          run(
              server.connectString(),
              "--pacekeeper.application=books",
              "--pacekeeper.application-version=9")) {
        Logger apache = (Logger) LoggerFactory.getLogger("org.apache.zookeeper");
        ListAppender<ILoggingEvent> client = new ListAppender<>();
        client.start();
        apache.addAppender(client);
        HttpResponse<String> early = get(context, "health");
        assertThat(early.statusCode()).as("without ZooKeeper").isEqualTo(200);
        assertThat(early.body()).contains("\"state\":\"JOINING\"", "\"clusterHealth\":\"UNKNOWN\"");
        assertThat(get(context, "pacekeeper").body()).contains("\"problem\":\"");
        await()
            .atMost(TIMEOUT)
            .untilAsserted(() ->
                assertThat(get(context, "health").body())
                    .contains(
                        "\"connection\":\"it has no connection to ZooKeeper at ",
                        "connection refused"));
        HttpResponse<String> unknown = get(context, "pacekeeper/ledger");
        assertThat(unknown.statusCode()).isEqualTo(503);
        assertThat(unknown.body())
            .contains("{\"problem\":\"node1 cannot read the cluster: ", "connection refused");
        assertThat(get(context, "pacekeeper").body())
            .startsWith("{\"cause\":\"node1 cannot use the store")
            .contains("\"remedy\":\"Check the store");

        server.start();
        assertThat(AopUtils.isCglibProxy(context.getBean(Ledger.class))).isTrue();
        await().atMost(TIMEOUT).until(() -> LOG.contains("ledger " + Role.STARTED));
        assertThat(LOG).contains("node1 joined", "started on node1");
        apache.detachAppender(client);
        assertThat(client.list).as("what ZooKeeper's client logs in an outage").isEmpty();

        assertThat(get(context, "health").body())
            .contains("\"pacekeeper\":{", "\"ledger\":\"STARTED\"", "\"state\":\"ONLINE\"")
            .doesNotContain("\"joining\"");
        await()
            .atMost(TIMEOUT)
            .untilAsserted(() ->
                assertThat(get(context, "health").body())
                    .containsPattern("\"clusterHealth\":\"(HEALTHY|DEGRADED)\"")
                    .contains("\"problems\":["));
        assertThat(applications(server.connectString())).containsExactly("books 9");
        assertThat(get(context, "health/readiness").body()).doesNotContain("pacekeeper");
        assertThat(get(context, "metrics").body()).contains("pacekeeper.node.state");
        assertThat(get(context, "pacekeeper").body())
            .contains("\"cluster\":\"bank\"", "\"health\":\"", "\"zone\":\"west\"")
            .contains("\"problems\":[", "\"event\":\"node1 joined");
        assertThat(get(context, "pacekeeper/ledger").body()).contains("\"assignedTo\":\"node1\"");
        assertThat(get(context, "pacekeeper/other").statusCode()).isEqualTo(404);
        assertThat(send("DELETE", context, "pacekeeper/ledger").statusCode()).isEqualTo(405);
        assertThat(get(context, "pacekeeper-page/").statusCode()).isEqualTo(404);
        itNeedsNeitherActuatorNorMicrometer(server.connectString());
      }
    }
    assertThat(LOG).contains("stopped");
  }

  @Test
  void theEndpointReleasesAServiceAndLeavesIfItMayWrite() throws Exception {
    LOG.clear();
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder)) {
      server.start();
      try (ConfigurableApplicationContext context =
              run(
                  server.connectString(),
                  "--management.endpoint.pacekeeper.access=unrestricted",
                  "--management.pacekeeper.page.enabled=true");
          HaNode other = other(server.connectString())) {
        await().atMost(TIMEOUT).until(() -> LOG.contains("started on node1"));
        other.join();
        assertThat(get(context, "pacekeeper-page/explain?resource=ledger").body())
            .contains("\"assignedTo\":\"node1\"");
        assertThat(send("DELETE", context, "pacekeeper/ledger").statusCode()).isEqualTo(204);
        await().atMost(TIMEOUT).until(() -> other.isActive("ledger"));

        HaNode node = context.getBean(HaNode.class);
        assertThat(send("DELETE", context, "pacekeeper").statusCode()).isEqualTo(204);
        await().atMost(TIMEOUT).until(() -> node.localStatus().state() == State.OFFLINE);
        HttpResponse<String> outside = get(context, "pacekeeper/ledger");
        assertThat(outside.statusCode()).isEqualTo(503);
        assertThat(outside.body()).contains("node1 has left the cluster");
        assertThat(send("POST", context, "pacekeeper").statusCode()).isEqualTo(204);
        await().atMost(TIMEOUT).until(() -> node.localStatus().state() == State.ONLINE);

        HttpResponse<String> unknown = send("DELETE", context, "pacekeeper/other");
        assertThat(unknown.statusCode()).isEqualTo(404);
        assertThat(unknown.body()).contains("node1 has no resource other: it has ledger");
        node.close();
        HttpResponse<String> closed = send("POST", context, "pacekeeper");
        assertThat(closed.statusCode()).isEqualTo(503);
        assertThat(closed.body()).contains("node1 is closed: restart the application");
      }
    }
  }

  @Test
  void theHealthShowsWhyANodeCannotJoinAndTheLogNamesUnknownProperties() {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder)) {
      server.start();
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(PacekeeperAutoConfiguration.class))
          .withPropertyValues(
              "pacekeeper.servers=" + server.connectString(),
              "pacekeeper.cluster=small",
              "pacekeeper.node=node1",
              "pacekeeper.companion=off",
              "pacekeeper.leese=1s",
              "pacekeeper.lease=2m")
          .withInitializer(context -> listen(PacekeeperAutoConfiguration.class))
          .run(context -> {
            NodeHealth health = new NodeHealth(context.getBean(HaNode.class));
            await()
                .atMost(TIMEOUT)
                .untilAsserted(() ->
                    assertThat(String.valueOf(health.details().get("joining")))
                        .startsWith("node1 cannot join: its lease of 120000 ms")
                        .endsWith("shorten the lease or raise max-lease"));
            assertThat(health.status()).isEqualTo("UP");
            assertThat(logged.list)
                .filteredOn(line -> line.getMessage().contains("pacekeeper.leese"))
                .hasSize(1);
          });
    }
  }

  @Test
  void theServersMayHaveAPathButNoChrootBesideIt() {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder)) {
      server.start();
      ApplicationContextRunner application =
          new ApplicationContextRunner()
              .withConfiguration(AutoConfigurations.of(PacekeeperAutoConfiguration.class))
              .withPropertyValues(
                  "pacekeeper.servers=" + server.connectString() + "/prod",
                  "pacekeeper.cluster=small",
                  "pacekeeper.node=node1",
                  "pacekeeper.companion=off");
      ZooKeeperClusterClient.Builder tool =
          ZooKeeperClusterClient.builder(server.connectString()).chroot("/prod/pacekeeper");

      application.run(
          context -> await().atMost(TIMEOUT).until(tool::clusters, List.of("small")::equals));
      application
          .withPropertyValues("pacekeeper.chroot=/pacekeeper")
          .run(context ->
              assertThat(context.getStartupFailure())
                  .hasMessageContaining("have a path, and the chroot /pacekeeper is given too"));
    }
  }

  private void listen(Class<?> source) {
    logged.start();
    ((Logger) LoggerFactory.getLogger(source)).addAppender(logged);
  }

  private static List<String> applications(String servers) {
    try (ZooKeeperClusterClient client =
        ZooKeeperClusterClient.builder(servers).cluster("bank").connect()) {
      return client
          .read(DocumentKey.CONFIG)
          .as(ConfigDocument.class)
          .applications()
          .entrySet()
          .stream()
          .map(one -> one.getKey() + " " + one.getValue().version())
          .toList();
    }
  }

  private static HaNode other(String servers) {
    return ZooKeeperNode.builder(servers)
        .cluster("bank")
        .node("node2")
        .companion(Companion.OFF)
        .resource(Resource.whileOpen("ledger", activation -> () -> {}).build())
        .build();
  }

  private static void itNeedsNeitherActuatorNorMicrometer(String servers) {
    new ApplicationContextRunner()
        .withClassLoader(
            new FilteredClassLoader(
                "io.micrometer",
                "io.pacekeeper.micrometer",
                "org.springframework.boot.actuate",
                "org.springframework.boot.health"))
        .withConfiguration(AutoConfigurations.of(PacekeeperAutoConfiguration.class))
        .withPropertyValues(
            "pacekeeper.servers=" + servers,
            "pacekeeper.cluster=small",
            "pacekeeper.node=node1",
            "pacekeeper.companion=off")
        .run(context -> assertThat(context).hasNotFailed().hasSingleBean(HaNode.class));
  }
}
