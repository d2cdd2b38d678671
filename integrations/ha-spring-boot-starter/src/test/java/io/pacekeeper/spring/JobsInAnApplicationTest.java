package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.annotation.Demote;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Promotable;
import io.pacekeeper.api.annotation.Promote;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** Jobs share the start, the pool and the transactions of a real application. */
@Tag("slow")
class JobsInAnApplicationTest {
  private static final Duration A_WHILE = Duration.ofMillis(500);

  @TempDir private Path folder;

  @EnableScheduling
  @EnableTransactionManagement
  @Import(PacekeeperAutoConfiguration.class)
  static class Application {
    @Bean
    HikariDataSource pool(@Value("${pool:4}") int size) {
      HikariDataSource pool = new HikariDataSource();
      pool.setJdbcUrl("jdbc:h2:mem:");
      pool.setMaximumPoolSize(size);
      return pool;
    }

    @Bean
    PlatformTransactionManager transactions(DataSource pool) {
      return new DataSourceTransactionManager(pool);
    }
  }

  private ConfigurableApplicationContext start(Class<?> jobs, String... settings) {
    return new SpringApplicationBuilder(Application.class, jobs)
        .web(WebApplicationType.NONE)
        .properties("pacekeeper.standalone-folder=" + folder)
        .properties(settings)
        .run();
  }

  static class Prices implements CommandLineRunner {
    final List<Boolean> found = new CopyOnWriteArrayList<>();
    private final HaNode node;
    private volatile boolean loaded;

    Prices(HaNode node) {
      this.node = node;
    }

    @Override
    public void run(String... arguments) throws InterruptedException {
      assertThat(node.awaitActive("offers", Contexts.WAIT)).isTrue();
      await().during(A_WHILE).until(found::isEmpty);
      loaded = true;
    }

    @Scheduled(fixedRate = 86_400_000)
    @HaJob("offers")
    void writeOffers() {
      found.add(loaded);
    }

    @Bean
    Resource inCode() {
      return Job.fixedRate("code", Duration.ofDays(1), run -> writeOffers()).build();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void runsWaitForTheRunnersButTheJoinDoesNot(boolean lazy) {
    try (var context = start(Prices.class, "spring.main.lazy-initialization=" + lazy)) {
      await()
          .atMost(JobLimits.LONGEST_WAIT.dividedBy(2))
          .untilAsserted(
              () -> assertThat(context.getBean(Prices.class).found).containsExactly(true, true));
    }
  }

  static class Pager {
    final List<ClusterEvent.JobFailed> heard = new CopyOnWriteArrayList<>();

    @HaJob(value = "offers", fixedRate = "24h")
    void writeOffers() {
      throw new IllegalStateException("no prices");
    }

    @EventListener
    void page(ClusterEvent.JobFailed failed) {
      heard.add(failed);
    }
  }

  @Test
  void aListenerHearsOfAFailedRun() {
    try (var context = start(Pager.class)) {
      await()
          .atMost(Contexts.WAIT)
          .untilAsserted(() ->
              assertThat(context.getBean(Pager.class).heard)
                  .extracting(ClusterEvent.JobFailed::error)
                  .containsExactly("java.lang.IllegalStateException: no prices"));
    }
  }

  @HaResource("ledger")
  public static class SynchronizedLedger {
    final List<String> events = new CopyOnWriteArrayList<>();

    @Start
    public synchronized void start() {
      events.add("start");
    }

    @Stop
    public synchronized void stop() {
      events.add("stop");
    }

    @HaJob(value = "statement", fixedRate = "24h")
    public synchronized void write(JobRun run) throws InterruptedException {
      events.add("run");
      run.activation().timer().pause(Duration.ofHours(1));
    }
  }

  @Test
  void theStopOfAFailedServiceGetsTheLockThatItsJobHolds() {
    try (var context = start(SynchronizedLedger.class)) {
      List<String> events = context.getBean(SynchronizedLedger.class).events;
      await().atMost(Contexts.WAIT).until(() -> events.contains("run"));

      context.getBean(HaNode.class).activation("ledger").orElseThrow().failed("planted");

      await()
          .atMost(Contexts.WAIT)
          .untilAsserted(() -> assertThat(events).containsExactly("start", "run", "stop", "start"));
    }
  }

  @HaResource("poller")
  public static class Poller {
    final AtomicInteger starts = new AtomicInteger();

    @Start
    public void start(Activation activation) {
      boolean first = starts.incrementAndGet() == 1;
      var _ = activation.timer().schedule(Duration.ZERO, () -> assertThat(first).isFalse());
    }

    @Stop
    public void stop() {}
  }

  @Test
  void aBeanWhoseTimerTaskThrowsIsRestarted() {
    try (var context = start(Poller.class)) {
      await().atMost(Contexts.WAIT).until(() -> context.getBean(Poller.class).starts.get() == 2);
    }
  }

  @HaResource("store")
  @Promotable
  public static class Store {
    volatile boolean promoted;
    volatile boolean checkedAsPrimary;

    @Start
    public void start() {}

    @Stop
    public void stop() {}

    @Promote
    public void promote() {
      promoted = true;
    }

    @Demote
    public void demote() {}

    @Monitor(interval = "100ms")
    public void check() {
      checkedAsPrimary = promoted;
    }
  }

  @Test
  void thePlainMonitorOfABeanChecksItsPrimary() {
    try (var context = start(Store.class)) {
      await().atMost(Contexts.WAIT).until(() -> context.getBean(Store.class).checkedAsPrimary);
    }
  }

  @Test
  void aRunnerThatNeverReturnsHoldsRunsOnlyForAWhile() {
    try (var context = new GenericApplicationContext()) {
      JobLimits limits = new JobLimits(context, Map.of(), A_WHILE);
      context.registerBean("springApplicationArguments", Object.class);
      context.addApplicationListener(limits);
      context.refresh();

      assertThat(limits.ready()).succeedsWithin(Contexts.WAIT).isEqualTo(false);
    }
  }

  @Test
  void aListenerThatHoldsUpTheRefreshHoldsRunsOnlyForAWhile() {
    try (var context = new GenericApplicationContext()) {
      JobLimits limits = new JobLimits(context, Map.of(), A_WHILE);
      context.addApplicationListener(
          event -> assertThat(limits.ready()).succeedsWithin(Contexts.WAIT));
      context.addApplicationListener(limits);
      context.refresh();

      assertThat(limits.ready()).isCompletedWithValue(false);
    }
  }

  @Test
  void aTimerThatEndsEarlyHoldsRunsNoLonger() {
    try (var context = new GenericApplicationContext()) {
      Set<Thread> others = Thread.getAllStackTraces().keySet();
      var ready = new JobLimits(context, Map.of(), Duration.ofDays(1)).ready();

      Thread.getAllStackTraces().keySet().stream()
          .filter(thread -> thread.getName().equals("pacekeeper-ready") && !others.contains(thread))
          .forEach(Thread::interrupt);

      assertThat(ready).succeedsWithin(Contexts.WAIT).isEqualTo(false);
    }
  }

  static class LongRuns {
    private final Semaphore ends = new Semaphore(0);

    public Semaphore ends() {
      return ends;
    }

    @Transactional
    @HaJob(value = "orders", fixedRate = "24h")
    public void orders() throws InterruptedException {
      ends.acquire();
    }

    @Transactional
    @HaJob(value = "invoices", fixedRate = "24h")
    public void invoices() throws InterruptedException {
      ends.acquire();
    }

    @Transactional
    @HaJob(value = "stock", fixedRate = "24h")
    public void stock() throws InterruptedException {
      ends.acquire();
    }

    @HaJob(value = "mail", fixedRate = "24h")
    public void mail() throws InterruptedException {
      ends.acquire();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "pool=4, 3",
    "pool=1, 2",
    "pacekeeper.job-threads=9, 4",
    "pacekeeper.job-threads=1, 1"
  })
  void transactionalRunsLeaveTwoConnectionsUnlessTheThreadsAreSet(String setting, int atOnce) {
    try (var context = start(LongRuns.class, setting)) {
      Semaphore ends = context.getBean(LongRuns.class).ends();
      try {
        await().atMost(Contexts.WAIT).during(A_WHILE).until(() -> ends.getQueueLength() == atOnce);
      } finally {
        ends.release(4);
      }
      await().atMost(Contexts.WAIT).until(() -> ends.availablePermits() == 0);
    }
  }

  static class Careless {
    private static final ThreadLocal<String> TENANT = new InheritableThreadLocal<>();

    final List<Boolean> clean = new CopyOnWriteArrayList<>();
    private final PlatformTransactionManager transactions;

    Careless(PlatformTransactionManager transactions) {
      this.transactions = transactions;
    }

    @HaJob(value = "import", fixedDelay = "250")
    void run() {
      clean.add(transactions.getTransaction(null).isNewTransaction() && TENANT.get() == null);
      TENANT.set("north");
    }
  }

  @Test
  void whatARunLeavesOnItsThreadReachesNoOtherRunAndCostsNoConnection() {
    try (var context = start(Careless.class, "pool=2")) {
      List<Boolean> clean = context.getBean(Careless.class).clean;

      await().atMost(Contexts.WAIT).until(() -> clean.size() > 5);

      assertThat(clean).containsOnly(true);
    }
  }
}
