package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.programs.PostgresServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A real JVM is killed, and its companion reports that to the database. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "companions need Linux")
class PostgresCompanionTest extends OnPostgres {
  /**
   * A node whose lease outlasts the test. Arguments: a file with the URL, and the folder of the
   * log.
   */
  public static void main(String[] arguments) throws Exception {
    node(Files.readString(Path.of(arguments[0])), "victim")
        .companion(Companion.REQUIRED)
        .companionLog(Path.of(arguments[1]))
        .lease(Duration.ofSeconds(60))
        .resource(service("ledger", new ArrayList<>()))
        .join();
    new CountDownLatch(1).await();
  }

  @Test
  void itUsesThePlanAndShowsNoPassword(@TempDir Path folder) throws Exception {
    Path logs = folder.resolve("logs");
    ChildJvm victim =
        closing(
            ChildJvm.start(
                folder.resolve("out"),
                PostgresCompanionTest.class,
                Files.writeString(folder.resolve("url"), url).toString(),
                logs.toString()));
    soon().ignoreExceptions().until(() -> !sql("select 1 from pacekeeper.saved").isEmpty());
    List<Activation> activations = new CopyOnWriteArrayList<>();
    HaNode survivor =
        closing(node(url, "survivor").resource(service("ledger", activations)).join());
    soon()
        .until(() ->
            !sql("select 1 from pacekeeper.document where kind = 'plan' and name = 'victim' and modified > all (select modified from pacekeeper.document where kind not in ('plan', 'lease', 'history'))")
                .isEmpty());
    soon().ignoreExceptions().until(() -> log(logs).contains("ready to write"));
    String command =
        Files.readString(
            Path.of(
                "/proc/" + victim.process().children().findAny().orElseThrow().pid() + "/cmdline"));

    victim.process().destroyForcibly();

    nth(0, activations);
    assertThat(soon().until(() -> log(logs), text -> text.contains("confirmed dead")))
        .contains("its succession plan is in use");
    assertThat(command).contains(CompanionMain.class.getName());
    assertThat(Path.of("../pk-guard")).content().contains(CompanionMain.class.getName());
    assertThat(command + log(logs) + victim.output() + survivor.status())
        .doesNotContain(PostgresServer.PASSWORD);
  }

  /** A node whose user and password are the lines of a file. Its host is in a zone of its own. */
  static final class Rotating {
    public static void main(String[] arguments) throws Exception {
      TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
      node(arguments[0], "victim")
          .properties(() -> login(Path.of(arguments[1])))
          .companion(Companion.REQUIRED)
          .lease(Duration.ofSeconds(8))
          .join();
      new CountDownLatch(1).await();
    }

    private static Map<String, String> login(Path file) {
      try {
        List<String> lines = Files.readAllLines(file);
        return Map.of("user", lines.get(0), "password", lines.get(1));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Test
  void itFollowsTheLoginOfItsNodeInAnyTimeZone(@TempDir Path folder) throws Exception {
    Path login = Files.write(folder.resolve("login"), List.of(name, PostgresServer.PASSWORD));
    ChildJvm victim =
        closing(
            ChildJvm.startBy(
                List.of("env", "TZ=IST"),
                folder.resolve("out"),
                Rotating.class,
                url.replaceFirst("\\?.*", ""),
                login.toString()));
    String sessions = "select login from pacekeeper.session";
    soon().ignoreExceptions().until(() -> sql(sessions).equals(List.of(name, name)));
    String next = server.newLogin();
    server.query("alter role %2$s password 'rotated'; grant %1$s to %2$s".formatted(name, next));

    Files.write(login, List.of(next, "rotated"));

    soon().until(() -> sql(sessions).equals(List.of(next, next)));
    assertThat(victim.output()).doesNotContain("rotated");
  }

  private static String log(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return Files.readString(files.findAny().orElseThrow());
    }
  }
}
