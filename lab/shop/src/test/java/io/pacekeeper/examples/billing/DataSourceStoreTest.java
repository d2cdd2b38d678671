package io.pacekeeper.examples.billing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.postgresql.PostgresCluster;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.spring.NodeCustomizer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.transaction.annotation.Transactional;

/** {@code pacekeeper.store} and {@code exactlyOnce} in a Spring application. */
@Tag("slow")
class DataSourceStoreTest {
  private static final Duration WAIT = Duration.ofSeconds(30);
  private static final String H2 = "spring.datasource.url=jdbc:h2:mem:other";
  private static PostgresServer server;

  private String name;

  /** Its first two attempts end in ways that Spring would commit, or take for a success. */
  @EnableAutoConfiguration
  static class Stumbling {
    private final JdbcTemplate db;

    Stumbling(JdbcTemplate db) {
      this.db = db;
    }

    @Transactional
    @HaJob(value = "billing", fixedRate = "24h", exactlyOnce = true, retries = 2, retryDelay = "0s")
    public void bill(JobRun run) throws IOException {
      db.update("insert into charge values (?)", run.attempt());
      run.activation().checkpoints().save("attempt" + run.attempt(), "saved");
      if (run.attempt() == 1) {
        throw new IOException("checked");
      } else if (run.attempt() == 2) {
        assertThatThrownBy(() -> db.execute("select 1 / 0")).isNotNull();
      }
    }
  }

  /** Charges ten customers each second. Each attempt meets a stop in another of the usual ways. */
  @EnableAutoConfiguration
  static class Varying {
    private final Random ways = new Random(1);
    private final JdbcTemplate db;
    private final AtomicInteger charges = new AtomicInteger();

    Varying(JdbcTemplate db) {
      this.db = db;
    }

    AtomicInteger charges() {
      return charges;
    }

    @Transactional
    @HaJob(
        value = "billing",
        fixedRate = "1s",
        exactlyOnce = true,
        stopTimeout = "100ms",
        retryDelay = "100ms")
    public void bill(JobRun run) {
      int way = ways.nextInt(4);
      for (int customer = 0; customer < 10; customer++) {
        if (way == 0) {
          run.throwIfAskedToEnd();
        } else if (way == 1 && run.isAskedToEnd()) {
          return;
        }
        db.update("insert into period values (?)", run.dueTime().toString());
        charges.incrementAndGet();
        try {
          run.activation().timer().pause(Duration.ofMillis(50));
        } catch (InterruptedException e) {
          if (way == 2) {
            return;
          }
        }
      }
    }
  }

  /** Advice calls it for three tenants, and goes on after a failure. */
  @EnableAutoConfiguration
  static class ForEachTenant {
    private final JdbcTemplate db;

    ForEachTenant(JdbcTemplate db) {
      this.db = db;
    }

    @Transactional
    @HaJob(value = "billing", fixedRate = "24h", exactlyOnce = true, retries = 2, retryDelay = "0s")
    public void bill(JobRun run) {
      db.update("insert into charge values (?)", run.attempt());
    }

    @Bean
    static BeanPostProcessor tenants(Environment settings) {
      MethodInterceptor loop =
          call -> {
            for (int tenant = 0; tenant < 3; tenant++) {
              var _ = catchThrowable(((ProxyMethodInvocation) call).invocableClone()::proceed);
            }
            return null;
          };
      NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor(loop);
      advisor.setMappedName("bill");
      return new BeanPostProcessor() {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
          if (bean instanceof ForEachTenant && bean instanceof Advised proxy) {
            boolean inside = settings.containsProperty("inside-the-transaction");
            proxy.addAdvisor(inside ? proxy.getAdvisors().length : 0, advisor);
          }
          return bean;
        }
      };
    }
  }

  @EnableAutoConfiguration
  static class WithoutTransaction {
    @HaJob(value = "billing", fixedRate = "24h", exactlyOnce = true)
    public void bill() {}
  }

  @EnableAutoConfiguration
  static class Customized {
    final HikariDataSource pool = new HikariDataSource();

    @Bean
    DataSource dataSource(Environment settings) {
      pool.setJdbcUrl(settings.getProperty("spring.datasource.url"));
      pool.setUsername(settings.getProperty("spring.datasource.username"));
      pool.setPassword(PostgresServer.PASSWORD);
      return new LazyConnectionDataSourceProxy(pool);
    }

    @Bean
    NodeCustomizer customizer() {
      return builder -> builder.node("customized").sessionTimeout(Duration.ofSeconds(7));
    }
  }

  @BeforeAll
  static void startServer() throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    server = new PostgresServer();
  }

  @AfterAll
  static void stopServer() throws IOException {
    if (server != null) {
      server.close();
    }
  }

  @BeforeEach
  void createDatabase() throws SQLException {
    name = server.newDatabase();
    sql("create table charge (attempt integer)");
  }

  private List<String> sql(String statement) throws SQLException {
    return PostgresServer.query(server.url(name, name), statement);
  }

  private ConfigurableApplicationContext run(Class<?> application, String... more) {
    return new SpringApplicationBuilder(application)
        .properties(
            "spring.config.name=billing",
            "spring.application.name=billing",
            "spring.main.web-application-type=none",
            "spring.main.banner-mode=off",
            "spring.datasource.url=jdbc:postgresql://" + server.address() + "/" + name,
            "spring.datasource.username=" + name,
            "spring.datasource.password=" + PostgresServer.PASSWORD,
            "pacekeeper.store=datasource",
            "pacekeeper.companion=off",
            "pacekeeper.warmup=false",
            "pacekeeper.startup-delay=0s")
        .properties(more)
        .run();
  }

  @Test
  void onlyTheAttemptThatSucceedsLeavesItsWorkAndItsCheckpoints() throws SQLException {
    try (ConfigurableApplicationContext context = run(Stumbling.class)) {
      await().atMost(WAIT).until(() -> !sql("table charge").isEmpty());

      assertThat(sql("table charge")).containsExactly("3");
      assertThat(context.getBean(HaNode.class).admin().checkpoints("billing").get(0).values())
          .containsKey("attempt3")
          .doesNotContainKeys("attempt1", "attempt2");
    }
  }

  @Test
  void callsForEachTenantInOneTransactionCommitTogether() {
    try (ConfigurableApplicationContext context =
        run(ForEachTenant.class, "inside-the-transaction=true")) {
      await()
          .atMost(WAIT)
          .untilAsserted(() -> assertThat(sql("table charge")).containsExactly("1", "1", "1"));

      assertThat(openTimes(context)).isEmpty();
    }
  }

  @Test
  void aCallAfterTheCommitFailsTheRunAndIsNotRetried() throws SQLException {
    try (ConfigurableApplicationContext context = run(ForEachTenant.class)) {
      context.getBean(HaNode.class).join();
      await()
          .atMost(WAIT)
          .untilAsserted(() ->
              assertThat(context.getBean(HaNode.class).status().warnings())
                  .anyMatch(text -> text.contains("look them up in your own data")));

      assertThat(openTimes(context)).containsExactly(JobLedger.Reason.WITHHELD);
      assertThat(context.getBean(HaNode.class).status().toText())
          .contains("loop inside the method");
      assertThat(sql("table charge")).containsExactly("1");
    }
  }

  private static List<JobLedger.Reason> openTimes(ConfigurableApplicationContext context) {
    return JobLedger.of(context.getBean(HaNode.class).admin().checkpoints("billing").get(0))
        .orElseThrow()
        .open()
        .stream()
        .map(JobLedger.OpenTimes::reason)
        .toList();
  }

  @Test
  void eachDueTimeIsChargedWholeAndOnceHoweverItsRunsEnd() throws SQLException {
    sql("create table period (due text)");
    Random faults = new Random(1);
    for (int jvm = 0; jvm < 2; jvm++) {
      try (ConfigurableApplicationContext context = run(Varying.class, "pacekeeper.node=a")) {
        AtomicInteger charges = context.getBean(Varying.class).charges();
        ClusterAdmin admin = context.getBean(HaNode.class).admin();
        for (int i = 0; i < 6; i++) {
          int until = charges.get() + 1 + faults.nextInt(12);
          await()
              .pollInterval(Duration.ofMillis(10))
              .atMost(WAIT)
              .until(() -> charges.get() >= until);
          if (i == 2) {
            sql(
                "select pg_terminate_backend(pid) from pg_stat_activity where usename = current_user and query like 'insert into period%'");
          } else if (i < 5) {
            admin.disable("billing").applyAndWait(WAIT);
            admin.enable("billing").applyAndWait(WAIT);
          }
        }
      }
    }

    try (PostgresCluster cluster = PostgresCluster.connect(server.url(name, name), "billing")) {
      JobLedger ledger = JobLedger.of(cluster.admin().checkpoints("billing").get(0)).orElseThrow();
      List<Instant> done =
          sql("select distinct due from period").stream().map(Instant::parse).sorted().toList();
      assertThat(sql("select distinct count(*) from period group by due")).containsExactly("10");
      assertThat(
              Stream.iterate(
                  done.get(0), done.get(done.size() - 1)::isAfter, due -> due.plusSeconds(1)))
          .allMatch(
              due ->
                  done.contains(due)
                      != ledger.open().stream()
                          .anyMatch(
                              open -> !due.isBefore(open.first()) && !due.isAfter(open.last())),
              "either done or open");
    }
  }

  @Test
  void theNodeTakesItsCustomizerAndTheCurrentPasswordButNotThePool() throws SQLException {
    try (ConfigurableApplicationContext context = run(Customized.class)) {
      HaNode node = context.getBean(HaNode.class);
      HikariDataSource pool = context.getBean(Customized.class).pool;
      pool.close();
      node.join();
      assertThat(node.name()).isEqualTo("customized");
      assertThat(sql("select timeout from pacekeeper.session")).contains("00:00:07");

      sql("alter role current_user password 'rotated'");
      pool.setPassword("rotated");

      assertThat(node.admin().standby("customized").apply().changed()).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"insert into charge", "COMMIT"})
  @Tag("thorough")
  void aDatabaseThatHangsForAWholeLeaseHaltsNoJvm(String during, @TempDir Path folder)
      throws Exception {
    sql(
        "drop table charge; create table charge (customer bigint, due timestamptz); create table customer as select 1 as id");
    try (TcpProxy network = new TcpProxy(server.address())) {
      network.loseRequestsFrom(during);
      try (ChildJvm jvm =
          ChildJvm.start(
              folder.resolve("log"),
              CommitFaults.class,
              "--spring.config.name=billing",
              "--spring.main.web-application-type=none",
              "--spring.datasource.url="
                  + server.url(name, name).replace(server.address(), network.connectString()),
              "--billing.cron=* * * * * *",
              "--pacekeeper.store=datasource",
              "--pacekeeper.cluster=billing",
              "--pacekeeper.lease=8s",
              "--pacekeeper.warmup=false")) {
        await().atMost(WAIT.multipliedBy(2)).until(network::isBroken);
        await().during(Duration.ofSeconds(10)).atMost(WAIT).until(jvm.process()::isAlive);

        network.heal();

        await().atMost(WAIT).until(() -> sql("table charge").size() > 10);
        assertThat(sql("select extract(epoch from max(due) - min(due)) + 1 = count(*) from charge"))
            .containsExactly("t");
      }
    }
  }

  private ChildJvm launch(Path log, Class<?> application, TcpProxy network, String store)
      throws IOException {
    return ChildJvm.start(
        log,
        application,
        "--spring.config.name=billing",
        "--spring.main.web-application-type=none",
        "--spring.datasource.url="
            + server.url(name, name).replace(server.address(), network.connectString()),
        "--pacekeeper.store=" + store,
        "--pacekeeper.cluster=billing",
        "--pacekeeper.lease=8s",
        "--pacekeeper.startup-delay=0s",
        "--pacekeeper.warmup=false");
  }

  /** Its stop needs no database, but its advice does. */
  @EnableAutoConfiguration
  @Transactional
  @HaResource("ledger")
  public static class Ledger {
    @Start
    public void start() {
      System.out.println("LEDGER open");
    }

    @Stop
    public void stop() {
      System.out.println("LEDGER closed");
    }

    public static void main(String[] args) {
      SpringApplication.run(Ledger.class, args);
    }
  }

  @Test
  void aTransactionalServiceStopsWithoutItsDatabaseAndStartsAgain(@TempDir Path folder)
      throws Exception {
    Path log = folder.resolve("log");
    Callable<List<String>> calls =
        () -> Files.readAllLines(log).stream().filter(line -> line.startsWith("LEDGER")).toList();
    try (TcpProxy network = new TcpProxy(server.address());
        ChildJvm jvm = launch(log, Ledger.class, network, "datasource")) {
      await().atMost(WAIT.multipliedBy(2)).until(calls, all -> all.size() == 1);

      network.refuse();
      await().during(Duration.ofSeconds(10)).atMost(WAIT).until(jvm.process()::isAlive);
      network.heal();

      await().atMost(WAIT).until(calls, all -> all.size() >= 3);
      assertThat(calls.call()).containsExactly("LEDGER open", "LEDGER closed", "LEDGER open");
      assertThat(log).content().contains("runs without its advice");
    }
  }

  @HaResource("ledger")
  public static class Exiting extends Ledger {
    @Override
    public void start() {
      System.exit(3);
    }

    public static void main(String[] args) {
      SpringApplication.run(Exiting.class, args);
    }
  }

  @Test
  @Tag("thorough")
  void aStartThatExitsInsideItsAdviceEndsTheJvmWithItsStatus(@TempDir Path folder)
      throws Exception {
    try (TcpProxy network = new TcpProxy(server.address());
        ChildJvm jvm = launch(folder.resolve("log"), Exiting.class, network, "datasource")) {
      assertThat(jvm.process().onExit()).succeedsWithin(WAIT.multipliedBy(3));
      assertThat(jvm.process().exitValue()).isEqualTo(3);
    }
  }

  @EnableAutoConfiguration
  public static class Report {
    private final JdbcTemplate db;

    Report(JdbcTemplate db) {
      this.db = db;
    }

    @Transactional
    @HaJob(value = "report", fixedRate = "24h", stopTimeout = "0s")
    public void write() {
      db.execute("select pg_sleep(60)");
    }

    public static void main(String[] args) {
      SpringApplication.run(Report.class, args);
    }
  }

  @Test
  void anApplicationClosesWithoutAHaltAlthoughTheConnectionOfARunWasDropped(@TempDir Path folder)
      throws Exception {
    Path log = folder.resolve("log");
    try (TcpProxy network = new TcpProxy(server.address())) {
      network.loseRequestsFrom("pg_sleep");
      // Only the pool goes through the proxy, so the node keeps its lease.
      try (ChildJvm jvm = launch(log, Report.class, network, server.url(name, name))) {
        await().atMost(WAIT.multipliedBy(2)).until(network::isBroken);

        jvm.process().destroy();

        assertThat(jvm.process().onExit()).succeedsWithin(WAIT.multipliedBy(2));
        assertThat(jvm.process().exitValue()).as("the status after SIGTERM").isEqualTo(143);
        assertThat(log).content().contains("has closed the connection");
      }
    }
  }

  @Test
  void whatCannotWorkIsRefusedAtTheStart() {
    assertRefused(
        "billing has exactlyOnce",
        Stumbling.class,
        "pacekeeper.store=zookeeper",
        "pacekeeper.servers=" + server.address());
    assertRefused(
        "has exactlyOnce, but its transactions are in jdbc:h2",
        Stumbling.class,
        H2,
        "pacekeeper.store=" + server.url());
    assertRefused("give it a plain @Transactional", WithoutTransaction.class);
    assertRefused("the DataSource is for jdbc:h2", Stumbling.class, H2);
    assertRefused("are both set", Stumbling.class, "pacekeeper.servers=" + server.address());
    assertRefused("PostgreSQL has no chroot", Stumbling.class, "pacekeeper.chroot=/other");
  }

  @EnableAutoConfiguration
  static class CutOff {
    private final JdbcTemplate db;

    CutOff(JdbcTemplate db) {
      this.db = db;
    }

    @Transactional
    @HaJob(value = "billing", fixedRate = "24h", exactlyOnce = true, retryDelay = "0s")
    public void bill(JobRun run) {
      db.update("insert into charge values (?)", run.attempt());
      if (run.attempt() == 1) {
        db.execute("select pg_terminate_backend(pg_backend_pid())");
      }
    }
  }

  @Test
  void aRunThatLosesItsConnectionInItsWorkIsRepeated() throws SQLException {
    try (ConfigurableApplicationContext context = run(CutOff.class)) {
      HaNode node = context.getBean(HaNode.class);
      var saved =
          await()
              .atMost(WAIT)
              .ignoreExceptions()
              .until(
                  () -> node.admin().checkpoints("billing").get(0).values(),
                  values -> values.get("job.result").equals("SUCCEEDED"));
      assertThat(sql("table charge")).as("%s", saved).containsExactly("2");
    }
  }

  private void assertRefused(String text, Class<?> application, String... properties) {
    assertThatThrownBy(() -> run(application, properties).close()).hasStackTraceContaining(text);
  }
}
