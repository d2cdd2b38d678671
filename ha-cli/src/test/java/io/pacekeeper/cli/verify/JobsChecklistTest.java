package io.pacekeeper.cli.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.programs.Ensemble;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** On a cluster that follows the checklist for jobs, {@code pk verify} exits with 0. */
class JobsChecklistTest {
  private static final Duration WAIT = Duration.ofMinutes(1);

  @TempDir private Path folder;

  /** A job with what the checklist asks for, and every other default. */
  public static class Reports {
    @HaJob(
        value = "report",
        cron = "0 0 3 * * *",
        zone = "UTC",
        timeout = "1h",
        catchUp = 7,
        repeatInterrupted = true)
    public void write() {}
  }

  @Test
  void itHasTenBoxesAtMostAndTheStoresAddNone() throws IOException {
    String checklist = between("production.md", "\n## Every cluster\n", "\n## ");

    assertThat(checklist.lines().filter(line -> line.startsWith("- [ ]"))).hasSizeBetween(1, 10);
    assertThat(checklist).contains("`zone`", "`timeout`", "`catchUp`", "`pk verify`");
    assertThat(page("postgresql.md") + page("zookeeper.md")).doesNotContain("- [ ]");
  }

  @Test
  @Tag("slow")
  @EnabledOnOs(value = OS.LINUX, disabledReason = "companions need Linux")
  void itIsEnoughOnPostgresql() throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    try (PostgresServer server = new PostgresServer()) {
      String name = server.newDatabase();
      String url = server.url(name, name);
      server.set("fsync", "on"); // PostgreSQL's default, which our test server turns off.

      assertVerified(() -> PostgresNode.builder(url), Map.of("PACEKEEPER_STORE", url));
    }
  }

  @Test
  @Tag("thorough")
  @EnabledOnOs(value = OS.LINUX, disabledReason = "companions need Linux")
  void itIsEnoughOnZooKeeperWithTheSettingsOfTheManual() throws Exception {
    try (Ensemble ensemble = new Ensemble(folder, 3, List.of(), this::serverOfTheManual)) {
      String servers = ensemble.connectString();

      assertVerified(
          () -> ZooKeeperNode.builder(servers).credentials("shop", "secret".toCharArray()),
          Map.of("PACEKEEPER_STORE", servers, "PACEKEEPER_CREDENTIALS", "shop:secret"));
    }
  }

  /** Gives a server the manual's settings and host names, but keeps its folder and ports. */
  private List<String> serverOfTheManual(String configuration) {
    try {
      Path file = Path.of(configuration);
      Files.writeString(
          file,
          Files.readString(file).replaceAll("server\\.(\\d)=[\\d.]+", "server.$1=zk$1")
              + between("zookeeper.md", "```properties\n", "```")
                  .replaceAll("(?m)^(dataDir|clientPort|server\\.).*", ""));
      Path hosts = Files.writeString(Path.of(file + ".hosts"), "127.0.0.1 zk1 zk2 zk3\n");
      return ChildJvm.command(
          List.of("-Xmx128m", "-XX:TieredStopAtLevel=1", "-Djdk.net.hosts.file=" + hosts),
          "org.apache.zookeeper.server.quorum.QuorumPeerMain",
          configuration);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void assertVerified(
      Supplier<NodeBuilder<?>> store, Map<String, String> environment) {
    try (HaNode one = join(store.get(), "one");
        HaNode two = join(store.get(), "two")) {
      await().atMost(WAIT).until(() -> one.isActive("report") || two.isActive("report"));

      PkCall verify =
          await("both companions")
              .atMost(WAIT)
              .pollInterval(Duration.ofMillis(500))
              .until(
                  () -> PkCall.pk(environment, "verify"),
                  run -> run.out().contains("companions (one, two): guarded"));

      assertThat(verify.status()).as(verify.out()).isZero();
      assertThat(verify.out()).contains("stop-timeouts (report)", "of an interrupt");
      assertThat(verify.out()).containsSubsequence("jobs (report)", "a timeout", "a zone");
    }
  }

  private static HaNode join(NodeBuilder<?> builder, String name) {
    Job.annotated(new Reports()).forEach(builder::resource);
    return builder.cluster("shop").node(name).join();
  }

  private static String between(String page, String start, String end) throws IOException {
    return page(page).split(start, 2)[1].split(end, 2)[0];
  }

  private static String page(String name) throws IOException {
    return Files.readString(Path.of("../docs", name));
  }
}
