package io.pacekeeper.examples.billing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.micrometer.core.instrument.MeterRegistry;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.jobs.CurrentRun;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.programs.PostgresServer;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import net.javacrumbs.shedlock.core.LockAssert;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/** Compiles the code of the guide, and follows its steps with the real ShedLock. */
@Tag("slow")
class ShedLockGuideTest {
  private static final Duration WAIT = Duration.ofSeconds(60);
  private static final String NO_STARTER =
      "spring.autoconfigure.exclude=io.pacekeeper.spring.PacekeeperAutoConfiguration";
  private static final String JOBS =
      """
      import io.pacekeeper.api.Resource;
      import io.pacekeeper.jobs.*;
      import java.time.Duration;
      import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
      import org.springframework.beans.factory.annotation.Autowired;
      import org.springframework.context.annotation.Bean;
      import org.springframework.scheduling.annotation.Scheduled;
      public class Jobs {
        @Autowired Runnable report;
        @Autowired Runnable cleanup;
      """;

  @TempDir private Path folder;
  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  private final List<Report> reports = new CopyOnWriteArrayList<>();
  private final AtomicInteger cleanups = new AtomicInteger();
  private String url = "";
  private volatile boolean reportFails;

  private record Report(String instance, Instant time, boolean asJob) {}

  @EnableAutoConfiguration
  @EnableScheduling
  @EnableSchedulerLock(defaultLockAtMostFor = "1m")
  static class Application {
    @Bean
    static LockProvider locks(JdbcTemplate db) {
      db.execute(
          "create table if not exists shedlock (name varchar(64) primary key, lock_until timestamp, locked_at timestamp, locked_by varchar(255))");
      return new JdbcTemplateLockProvider(db);
    }

    @SchedulerLock(name = "import")
    public void importPrices() {
      LockAssert.assertLocked();
    }
  }

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable one : open) {
      one.close();
    }
  }

  private static List<String> inGuide(String pattern) throws IOException {
    return Pattern.compile(pattern, Pattern.DOTALL)
        .matcher(Files.readString(Path.of("../../docs/migrating-from-shedlock.md")))
        .results()
        .map(found -> found.group(1))
        .toList();
  }

  private Class<?> compile(String methods) throws Exception {
    Path release = Files.createTempDirectory(folder, "release");
    Path source = Files.writeString(release.resolve("Jobs.java"), JOBS + methods + "}");
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(
                    null,
                    null,
                    null,
                    "-proc:none",
                    "-cp",
                    System.getProperty("java.class.path"),
                    source.toString()))
        .isZero();
    var loader =
        new URLClassLoader(new URL[] {release.toUri().toURL()}, getClass().getClassLoader());
    open.push(loader);
    return loader.loadClass("Jobs");
  }

  private Class<?> withShedLock() throws Exception {
    return compile(inGuide("// ShedLock(.*?)```").get(0));
  }

  /** Returns the property that each step of the switch sets. */
  private static List<String> steps() throws IOException {
    return inGuide("\n\\d\\. [^`]*`(.*?)`");
  }

  private Class<?> migrated() throws Exception {
    return compile(migratedMethods());
  }

  private static String migratedMethods() throws IOException {
    return String.join("", inGuide("```java\n(?!// ShedLock)(.*?)```"));
  }

  private ConfigurableApplicationContext start(String name, Class<?> jobs, String... settings)
      throws IOException {
    Runnable report =
        () -> {
          JobRun run = CurrentRun.get();
          reports.add(new Report(name, run == null ? Instant.now() : run.dueTime(), run != null));
          if (reportFails) {
            throw new IllegalStateException("no paper");
          }
        };
    ConfigurableApplicationContext instance =
        new SpringApplicationBuilder(
                new DefaultResourceLoader(jobs.getClassLoader()), Application.class, jobs)
            .initializers(context -> {
              context.getBeanFactory().registerSingleton("report", report);
              context
                  .getBeanFactory()
                  .registerSingleton("cleanup", (Runnable) cleanups::incrementAndGet);
            })
            .properties(inGuide("```properties\n(.*?)```").get(0).split("\n"))
            .properties(
                "spring.config.name=none",
                "spring.main.web-application-type=none",
                "spring.sql.init.mode=never",
                "spring.datasource.url=" + url,
                "report.cron=* * * * * *",
                "pacekeeper.companion=off",
                "pacekeeper.node=" + name)
            .properties(settings)
            .run();
    open.push(instance);
    return instance;
  }

  private void startDatabase() throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    PostgresServer server = new PostgresServer();
    open.push(server);
    String name = server.newDatabase();
    url = server.url(name, name);
  }

  private void awaitReportOf(String instance) {
    int before = reports.size();
    await()
        .atMost(WAIT)
        .until(
            () -> reports.stream().skip(before).anyMatch(one -> one.instance().equals(instance)));
  }

  @Test
  @Tag("thorough")
  void theRollingSwitchRepeatsNoWorkAndAdvisesNone() throws Exception {
    startDatabase();
    Class<?> before = withShedLock();
    Class<?> after = migrated();
    List<String> steps = steps();
    var old1 = start("old1", before, NO_STARTER);
    var old2 = start("old2", before, NO_STARTER);

    var idle1 = start("idle1", after, steps.get(0));
    old1.close();
    var idle2 = start("idle2", after, steps.get(0));
    awaitReportOf("old2");
    old2.close();
    assertThat(cleanups).hasValue(0);

    var new1 = start("new1", after, steps.get(1));
    idle1.close();
    awaitReportOf("new1");
    var new2 = start("new2", after, steps.get(1));
    idle2.close();
    HaNode node = new2.getBean(HaNode.class);
    node.join();
    await().atMost(WAIT).until(() -> node.status().health() == ClusterStatus.Health.HEALTHY);
    assertThat(node.status().warnings()).noneMatch(text -> text.contains("pk job run"));
    new1.close();
    awaitReportOf("new2");

    assertThat(reports).allMatch(one -> one.instance().startsWith(one.asJob() ? "new" : "old"));
    assertThat(reports).isSortedAccordingTo(Comparator.comparing(Report::asJob));
    assertThat(reports)
        .filteredOn(Report::asJob)
        .map(Report::time)
        .doesNotHaveDuplicates()
        .allMatch(due -> reports.stream().allMatch(one -> one.asJob() || one.time().isBefore(due)));
    assertThat(cleanups).hasValue(1);
    new2.getBean(Application.class).importPrices();
  }

  /** What a team changes before it switches a second time. */
  enum Renamed {
    NOTHING,
    CLUSTER,
    JOB
  }

  @ParameterizedTest
  @CsvSource({"NOTHING, false", "CLUSTER, false", "JOB, false", "JOB, true"})
  @Tag("thorough")
  void afterTheWayBackANewNameKeepsASecondSwitchFromRepeatingARun(
      Renamed renamed, boolean keepsItsNodes) throws Exception {
    startDatabase();
    Class<?> after = migrated();
    // A team with other work in its cluster turns only the job off.
    String stepOne = keepsItsNodes ? "report.cron=-" : steps().get(0);
    String stepTwo = steps().get(1);
    var first = start("first", after, stepTwo);
    awaitReportOf("first");

    var idle = start("idle", after, stepOne);
    first.close();
    var back = start("back", withShedLock(), NO_STARTER);
    idle.close();
    awaitReportOf("back");
    back.close();
    assertThat(reports).allMatch(one -> one.instance().equals(one.asJob() ? "first" : "back"));

    // From here on the job is due once a day, at the time of ShedLock's last run.
    int done = reports.size();
    String daily =
        DateTimeFormatter.ofPattern("'report.cron='s m H * * *", Locale.ROOT)
            .format(reports.get(done - 1).time().atZone(ZoneId.systemDefault()));
    String job =
        renamed == Renamed.JOB ? inGuide("a new id [^|]*@HaJob\\(\"(.*?)\"").get(0) : "report";
    String cluster =
        inGuide(
                renamed == Renamed.CLUSTER
                    ? "a new cluster name[^`]*`(.*?)`"
                    : "(pacekeeper.cluster=\\w+)")
            .get(0);
    Class<?> again = compile(migratedMethods().replace("\"report\"", '"' + job + '"'));
    var idleAgain = start("idle", again, stepOne, cluster);
    HaNode node = start("second", again, stepTwo, cluster, daily).getBean(HaNode.class);
    idleAgain.close();
    awaitNextRunTomorrow(node, job);

    assertThat(reports).hasSize(renamed == Renamed.NOTHING ? done + 1 : done);
  }

  private static void awaitNextRunTomorrow(HaNode node, String job) throws InterruptedException {
    assertThat(node.awaitActive(job, WAIT)).isTrue();
    Instant later = Instant.now().plus(Duration.ofHours(1));
    await()
        .atMost(WAIT)
        .until(() ->
            node.admin().checkpoints(job).stream()
                .flatMap(saved -> JobStatus.of(saved.values()).stream())
                .anyMatch(status -> status.nextDue().isAfter(later) && !status.isRunning()));
  }

  @Test
  void aFailingJobMovesFromSpringsMeterToTheOneThatTheGuideNames() throws Exception {
    startDatabase();
    reportFails = true;
    String springs = inGuide("alerts on the metric `(.*?)`").get(0);
    String ours = inGuide("alert on `(.*?)`").get(0);
    String result = inGuide("the tag `result=(.*?)`").get(0);
    try (var old = start("old", withShedLock(), NO_STARTER)) {
      MeterRegistry before = old.getBean(MeterRegistry.class);
      await()
          .atMost(WAIT)
          .until(() -> before.find(springs).tag("outcome", "ERROR").timer() != null);
    }

    var instance = start("new", migrated());

    MeterRegistry after = instance.getBean(MeterRegistry.class);
    await()
        .atMost(WAIT)
        .until(() -> after.find(ours).tags("result", result, "resource", "report").timer() != null);
    assertThat(after.find(springs).meters()).isEmpty();
    assertThat(instance.getBean(ScheduledTaskHolder.class).getScheduledTasks()).isEmpty();
  }

  @Test
  void theSettingForTheTracingAgentNamesTheAnnotation() throws IOException {
    assertThat(inGuide("external-annotations.include=(.*?)`"))
        .containsExactly(HaJob.class.getName());
  }

  @Test
  void aTriggerTakesThePlaceOfADirectCall() throws Exception {
    startDatabase();
    HaNode node = start("new", migrated(), "report.cron=@yearly").getBean(HaNode.class);
    assertThat(node.awaitActive("report", WAIT)).isTrue();
    await().atMost(WAIT).until(() -> node.status().health() == ClusterStatus.Health.HEALTHY);

    node.admin().runJob(inGuide("runJob\\(\"(.*?)\"").get(0)).apply();

    await()
        .atMost(WAIT)
        .untilAsserted(() -> assertThat(reports).singleElement().matches(Report::asJob));
  }

  @Test
  void aTestOnH2IsToldWhatTheGuideSaysAndThenStarts() throws Exception {
    url = "jdbc:h2:mem:guide";
    Class<?> jobs = migrated();
    String remedy = inGuide("`([^`]*)` for tests on H2").get(0);

    assertThatThrownBy(() -> start("test", jobs))
        .rootCause()
        .hasMessageContainingAll(remedy, "@AutoConfigureTestNode");
    assertThat(start("test", jobs, remedy).getBean(ScheduledTaskHolder.class).getScheduledTasks())
        .isEmpty();
  }
}
