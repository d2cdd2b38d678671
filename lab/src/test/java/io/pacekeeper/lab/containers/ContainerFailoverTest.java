package io.pacekeeper.lab.containers;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.pacekeeper.api.ClusterStatus.NodeDetails;
import io.pacekeeper.lab.containers.Trial.Event;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Makes a table of docs/benchmarks.md. The rows that wait do so side by side, the longest first.
 * When they have nothing left to do but wait, the timed crashes happen one at a time. Only those
 * crashes are therefore measured on an idle machine. Each row has one trial, so a range in the
 * table comes from different stores and layouts, and not from repetitions.
 *
 * <p>{@code -Dpacekeeper.rows=REGEX} chooses rows by a part of their names, which are like {@code
 * postgresql-init_guard-crash-report}: the store, the layout, the event, and what the job waits
 * for.
 *
 * <p>The test needs root, PostgreSQL, {@code tini} and a static {@code busybox}. It takes about 15
 * minutes, because some rows wait for a grace period. With {@code pk-guard}, it allows a second for
 * a crash. The node in the container is the DC. Its standby runs in the JVM of the test, so the
 * standby's code is cold only in the first rows.
 *
 * <p>The recipe for an image without a shell runs with Jib's arguments, as {@code nobody}, in a
 * read-only root folder that has only a JRE and its libraries. No test builds an image, or runs the
 * launcher of a buildpack.
 */
@Tag("thorough")
@Isolated
@EnabledOnOs(value = OS.LINUX, disabledReason = "containers need Linux")
class ContainerFailoverTest {
  private static final Pattern CHOSEN = Pattern.compile(System.getProperty("pacekeeper.rows", ""));

  /** What the job waits for, and its bounds in seconds from the event. */
  private enum Wait {
    GRACE(660, 730),
    SHORTER_GRACE(120, 145),
    PROOF(5, 100),
    KILL(15, 22),
    /** Only the service is awaited. The row shows that nothing overlaps. */
    END(0, 30),
    REPORT(0, 1);

    final Duration least;
    final Duration most;

    Wait(int least, int most) {
      this.least = ofSeconds(least);
      this.most = ofSeconds(most);
    }
  }

  private record Row(String store, Layout layout, Event event, Wait awaited) {
    String name() {
      return (store + "-" + layout + "-" + event + "-" + awaited).toLowerCase(Locale.ROOT);
    }
  }

  /**
   * A pause ends in a kill, and from then on is a crash. A restart depends only on the proof. Of
   * SIGTERM it matters only whether it arrives: process 1 ignores it if that is a plain shell.
   */
  private static Stream<Row> rows(String store) {
    return Stream.of(
        new Row(store, Layout.SHELL, Event.TERM, Wait.GRACE),
        new Row(store, Layout.PROCESS_1, Event.CRASH, Wait.GRACE),
        new Row(store, Layout.INIT, Event.CRASH, Wait.GRACE),
        new Row(store, Layout.SHELL, Event.CRASH, Wait.GRACE),
        new Row(store, Layout.PROCESS_1, Event.PAUSE, Wait.GRACE),
        new Row(store, Layout.INIT, Event.PAUSE, Wait.GRACE),
        new Row(store, Layout.PROCESS_1, Event.TERM, Wait.SHORTER_GRACE),
        new Row(store, Layout.INIT_GUARD, Event.TERM, Wait.SHORTER_GRACE),
        new Row(store, Layout.GUARD_SHELL, Event.TERM, Wait.SHORTER_GRACE),
        new Row(store, Layout.RECIPE, Event.TERM, Wait.SHORTER_GRACE),
        new Row(store, Layout.PROCESS_1, Event.RESTART_5, Wait.PROOF),
        new Row(store, Layout.PROCESS_1, Event.RESTART_40, Wait.PROOF),
        new Row(store, Layout.BARE, Event.RESTART_5, Wait.PROOF),
        new Row(store, Layout.BARE, Event.PAUSE, Wait.END),
        new Row(store, Layout.RECIPE, Event.RESTART_5, Wait.PROOF),
        new Row(store, Layout.RECIPE, Event.RESTART_40, Wait.PROOF),
        new Row(store, Layout.GUARD, Event.PAUSE, Wait.KILL),
        new Row(store, Layout.RECIPE, Event.PAUSE, Wait.KILL),
        new Row(store, Layout.GUARD, Event.CRASH, Wait.REPORT),
        new Row(store, Layout.INIT_GUARD, Event.CRASH, Wait.REPORT),
        new Row(store, Layout.SHELL_GUARD, Event.CRASH, Wait.REPORT),
        new Row(store, Layout.GUARD_SHELL, Event.CRASH, Wait.REPORT),
        new Row(store, Layout.RECIPE, Event.CRASH, Wait.REPORT));
  }

  /** The other pauses in each layout. The rows above have SIGSTOP. */
  private static Stream<Row> pauses(String store) {
    return Stream.of(Event.FREEZE, Event.SAFEPOINT, Event.FULL_HEAP)
        .flatMap(event ->
            Stream.of(Layout.PROCESS_1, Layout.INIT, Layout.GUARD)
                .map(layout -> new Row(store, layout, event, Wait.END)));
  }

  @TempDir Path folder;

  private final List<String> failures = new CopyOnWriteArrayList<>();

  /** Too many starts at once would cost the nodes their leases. */
  private final Semaphore starts = new Semaphore(3);

  /** A JVM with a full heap keeps a processor busy. */
  private final Semaphore fullHeaps = new Semaphore(1);

  /** Gets a permit from each row whose event is over. */
  private final Semaphore inflicted = new Semaphore(0);

  @Test
  @Timeout(value = 25, unit = TimeUnit.MINUTES)
  void eachLayoutFailsOverAsTheManualSays() throws Exception {
    Container.assumePossible();
    Container.assumeFreezer();
    assumeThat(PostgresServer.installed()).as("PostgreSQL is installed").isTrue();
    assumeThat(Container.succeeds("command -v tini && box=$(command -v busybox) && ! ldd \"$box\""))
        .as("tini and a static busybox are in the PATH")
        .isTrue();
    assumeThat(Files.getFileStore(folder).type())
        .as("java.io.tmpdir is a volume")
        .isNotEqualTo("overlay");
    List<Row> rows =
        Stream.of("zookeeper", "postgresql")
            .flatMap(store -> Stream.concat(rows(store), pauses(store)))
            .filter(row -> CHOSEN.matcher(row.name()).find())
            .sorted(Comparator.comparing(Row::awaited))
            .toList();
    assertThat(rows).as("the rows that pacekeeper.rows chooses").isNotEmpty();
    BareImage image = new BareImage(folder.resolve("image"));
    image.build();

    ExecutorService threads = Executors.newCachedThreadPool();
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
        PostgresServer postgres = new PostgresServer()) {
      zooKeeper.start();
      String database = postgres.newDatabase();
      List<Future<?>> trials = new ArrayList<>();
      int busy = 0;
      for (Row row : rows) {
        if (row.awaited() == Wait.REPORT) {
          inflicted.acquire(busy);
          busy = 0;
        }
        busy++;
        String store =
            row.store().equals("zookeeper")
                ? zooKeeper.connectString()
                : postgres.url(database, database);
        Path own = folder.resolve(row.name());
        Path volume = Files.createDirectories(own.resolve("volume"));
        List<String> command =
            row.layout() == Layout.RECIPE || row.layout() == Layout.BARE
                ? image.command(row.layout(), volume)
                : Container.command(row.layout(), volume);
        starts.acquire();
        trials.add(
            threads.submit(() -> {
              try (Trial trial =
                  new Trial(Map.of("store", store, "cluster", row.name()), command, own)) {
                run(row, trial);
              }
              return row;
            }));
      }
      for (Future<?> trial : trials) {
        trial.get();
      }
    } finally {
      threads.shutdownNow();
    }
    assertThat(failures).isEmpty();
  }

  @Test
  void aContainerThatRestartsAloneWorksWithinTwoSecondsOfItsJoin() throws Exception {
    Container.assumePossible();
    assumeThat(PostgresServer.installed()).as("PostgreSQL is installed").isTrue();
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
        PostgresServer postgres = new PostgresServer()) {
      zooKeeper.start();
      String database = postgres.newDatabase();
      for (String store : List.of(zooKeeper.connectString(), postgres.url(database, database))) {
        Path pod = Files.createTempDirectory(folder, "pod");
        List<String> command = Container.command(Layout.PROCESS_1, pod);
        try (Trial trial = new Trial(Map.of("store", store, "cluster", "shop"), command, pod)) {
          trial.startAlone();
          trial.inflict(Event.RESTART_5);
          for (String word : List.of(ContainedShop.SERVICE, ContainedShop.JOB)) {
            Duration time = trial.timeFromJoinUntil(word, ofSeconds(30));
            System.out.println("RESULT " + word + " after_join_ms=" + time.toMillis());
            assertThat(time).as(word).isLessThan(ofSeconds(2));
          }
        }
      }
    }
  }

  private void run(Row row, Trial trial) throws IOException, InterruptedException {
    try {
      try {
        prepare(row.layout(), trial);
        inflict(row.event(), trial);
      } finally {
        inflicted.release();
      }
      check(row, trial);
    } catch (AssertionError | RuntimeException e) {
      failures.add(row.name() + ": " + e);
      System.out.println("FAILED " + row.name() + ": " + e + "\n" + trial.logs());
    }
  }

  private void inflict(Event event, Trial trial) throws IOException, InterruptedException {
    int permits = event == Event.FULL_HEAP ? 1 : 0;
    fullHeaps.acquire(permits);
    try {
      trial.inflict(event);
    } finally {
      fullHeaps.release(permits);
    }
  }

  private void prepare(Layout layout, Trial trial) throws IOException {
    try {
      NodeDetails shown = trial.prepare();
      assertThat(shown.guarded()).as("guarded: %s", shown).isEqualTo(layout.has("pk-guard"));
      assertThat(shown.coverage().pauseCovered()).as("pause covered: %s", shown).isTrue();
      if (!layout.has("pk-guard")) {
        assertThat(List.of(String.valueOf(shown.unguarded()), trial.logs()))
            .allMatch(text -> text.contains("pk-guard"));
      }
      assertThat(trial.first().jvm().children())
          .as("companions")
          .hasSize(layout.command().isEmpty() ? 0 : 1);
    } finally {
      starts.release();
    }
  }

  private static void check(Row row, Trial trial) throws IOException, InterruptedException {
    Duration timeout = row.awaited().most.plusSeconds(10);
    Duration service = trial.timeUntil(ContainedShop.SERVICE, timeout);
    Duration job = row.awaited() == Wait.END ? null : trial.timeUntil(ContainedShop.JOB, timeout);
    System.out.printf(
        Locale.ROOT,
        "RESULT %s service_ms=%d job_ms=%s late_lines=%d exit=%d%n",
        row.name(),
        service.toMillis(),
        job == null ? "-" : job.toMillis(),
        trial.lateLines(),
        trial.first().awaitEnd());
    assertThat(trial.lateLines()).as("lines beside the successor").isZero();
    if (job != null) {
      assertThat(job).as("the job").isBetween(row.awaited().least, row.awaited().most);
    }
    Duration limit =
        switch (row.awaited()) {
          case REPORT, KILL, END -> row.awaited().most;
          case SHORTER_GRACE -> ofSeconds(10);
          case GRACE, PROOF -> ofSeconds(row.event() == Event.TERM ? 60 : 30);
        };
    assertThat(service).as("the service").isLessThan(limit);
    if (row.awaited() == Wait.SHORTER_GRACE) {
      assertThat(trial.logs()).contains("it waits for the run of job report");
    }
  }
}
