package io.pacekeeper.examples.billing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.common.collect.ObjectArrays;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.programs.PostgresServer;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.UserCredentialsDataSourceAdapter;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** The node connects wherever the application's data source does. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DataSourceKindsTest {
  private static final Duration WAIT = Duration.ofSeconds(30);

  private PostgresServer server;
  private String name;

  @EnableAutoConfiguration
  static class Application {
    @HaJob(value = "report", fixedRate = "24h")
    public void report() {}
  }

  @BeforeAll
  void startServer() throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    server = new PostgresServer();
  }

  @AfterAll
  void stopServer() throws IOException {
    if (server != null) {
      server.close();
    }
  }

  @BeforeEach
  void createDatabase() throws SQLException {
    name = server.newDatabase();
  }

  private String url() {
    return "jdbc:postgresql://" + server.address() + "/" + name;
  }

  private HikariDataSource pool(Consumer<HikariDataSource> change) {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(url());
    pool.setUsername(name);
    pool.setPassword(PostgresServer.PASSWORD);
    change.accept(pool);
    return pool;
  }

  /** It shows nothing but the methods of JDBC, as the wrappers of tracing libraries do. */
  private static DataSource wrapped(DataSource inner) {
    return (DataSource)
        Proxy.newProxyInstance(
            DataSourceKindsTest.class.getClassLoader(),
            new Class<?>[] {DataSource.class},
            (proxy, method, arguments) -> method.invoke(inner, arguments));
  }

  private ConfigurableApplicationContext run(DataSource source, String... more) {
    return new SpringApplicationBuilder(Application.class)
        .initializers(context -> context.getBeanFactory().registerSingleton("dataSource", source))
        .properties(
            "spring.config.name=billing",
            "spring.application.name=billing",
            "spring.main.web-application-type=none",
            "spring.main.banner-mode=off",
            "spring.sql.init.mode=never",
            "pacekeeper.store=datasource",
            "pacekeeper.companion=off",
            "pacekeeper.warmup=false",
            "pacekeeper.startup-delay=0s")
        .properties(more)
        .run();
  }

  private ConfigurableApplicationContext runInSouth(String... more) {
    return run(
        pool(pool -> pool.setJdbcUrl(url() + "?currentSchema=south")),
        ObjectArrays.concat("pacekeeper.node=south", more));
  }

  private DataSource ofKind(String kind) {
    return switch (kind) {
      case "a wrapper" -> wrapped(pool(plain -> {}));
      case "a provider" ->
          pool(pool -> {
            pool.setPassword("outdated");
            pool.setCredentialsProvider(() -> Credentials.of(name, PostgresServer.PASSWORD));
          });
      case "an adapter" -> {
        UserCredentialsDataSourceAdapter adapter = new UserCredentialsDataSourceAdapter();
        adapter.setTargetDataSource(new DriverManagerDataSource(url()));
        adapter.setUsername(name);
        adapter.setPassword(PostgresServer.PASSWORD);
        yield adapter;
      }
      case "a wrapping driver" ->
          pool(pool -> pool.setJdbcUrl(url().replace("jdbc:", "jdbc:p6spy:")));
      default ->
          pool(pool -> {
            pool.setJdbcUrl(null);
            pool.setDataSourceClassName(PGSimpleDataSource.class.getName());
            pool.addDataSourceProperty("serverName", "127.0.0.1");
            pool.addDataSourceProperty("portNumber", Integer.toString(server.port()));
            pool.addDataSourceProperty("databaseName", name);
          });
    };
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"a wrapper", "a provider", "an adapter", "a wrapping driver", "a class name"})
  void theNodeFindsTheLoginBehind(String kind) throws SQLException {
    try (ConfigurableApplicationContext context = run(ofKind(kind))) {
      context.getBean(HaNode.class).join();

      assertThat(
              PostgresServer.query(server.url(name, name), "select login from pacekeeper.session"))
          .containsExactly(name);
    }
  }

  @Test
  void aNodeWithItsOwnLoginDoesNotAskTheProvider() {
    DataSource source =
        pool(pool ->
            pool.setCredentialsProvider(() -> {
              throw new IllegalStateException("it is away");
            }));
    try (ConfigurableApplicationContext context =
        run(source, "pacekeeper.user=" + name, "pacekeeper.password=" + PostgresServer.PASSWORD)) {
      HaNode node = context.getBean(HaNode.class);
      node.join();

      assertThat(node.connectionProblem()).isEmpty();
    }
  }

  @Test
  void aDataSourceThatChoosesAmongDatabasesIsRefusedWithThePropertiesToSet() {
    AbstractRoutingDataSource routing =
        new AbstractRoutingDataSource() {
          @Override
          protected Object determineCurrentLookupKey() {
            return "north";
          }
        };
    routing.setTargetDataSources(Map.of("north", pool(plain -> {})));
    routing.initialize();

    assertThatThrownBy(() -> run(wrapped(routing)).close())
        .hasStackTraceContaining("the login in pacekeeper.user and pacekeeper.password");
  }

  @Test
  void aRefusedLoginIsAnErrorInTheLogWithThePropertiesToSet() {
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.list = new CopyOnWriteArrayList<>();
    Logger store = (Logger) LoggerFactory.getLogger("io.pacekeeper.postgresql");
    try (var _ = run(pool(plain -> {}), "pacekeeper.store=" + url() + "?user=" + name)) {
      log.start();
      store.addAppender(log);

      await()
          .atMost(WAIT)
          .untilAsserted(() ->
              assertThat(log.list)
                  .filteredOn(line -> line.getLevel().equals(Level.ERROR))
                  .map(ILoggingEvent::getFormattedMessage)
                  .anyMatch(line -> line.contains("pacekeeper.user and pacekeeper.password")));
    } finally {
      store.detachAppender(log);
    }
  }

  @Test
  void aNodeInAnotherSchemaIsRefusedUntilItsClusterIsNamedAndThenWarnedOf() {
    try (ConfigurableApplicationContext north = run(pool(plain -> {}), "pacekeeper.node=north");
        ConfigurableApplicationContext other =
            run(pool(pool -> pool.setSchema("public")), "pacekeeper.node=other")) {
      HaNode node = north.getBean(HaNode.class);
      node.join();
      other.getBean(HaNode.class).join();
      assertThat(node.status().warnings()).noneMatch(text -> text.contains("schemas"));

      String advised;
      try (ConfigurableApplicationContext refused = runInSouth()) {
        HaNode outside = refused.getBean(HaNode.class);
        await().atMost(WAIT).until(() -> outside.joinProblem().orElse("").contains("schema south"));
        advised = outside.joinProblem().orElseThrow().replaceFirst(".* set (\\S+);.*", "$1");
      }
      try (ConfigurableApplicationContext apart = runInSouth("pacekeeper.cluster=south")) {
        apart.getBean(HaNode.class).join();
      }
      assertThat(node.status().nodes()).hasSize(2);

      try (ConfigurableApplicationContext south = runInSouth(advised)) {
        south.getBean(HaNode.class).join();

        await()
            .atMost(WAIT)
            .untilAsserted(() ->
                assertThat(node.status().warnings())
                    .anyMatch(text -> text.contains("north uses public, south uses south")));
      }
    }
  }
}
