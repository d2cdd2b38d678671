package io.pacekeeper.lab.processes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.examples.EmbeddedEnsemble;
import io.pacekeeper.programs.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Scanner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Needs a JVM of its own, because ZooKeeper sets its handler only once, in a static block. */
@Tag("slow")
class EmbeddedEnsembleHandlerTest {
  private static final String HANDLED = "the application has handled: ";

  /** Runs the example, and lets a thread die when its standard input ends. */
  static final class Application {
    public static void main(String[] args) throws Exception {
      Thread.setDefaultUncaughtExceptionHandler(
          (thread, e) -> System.out.println(HANDLED + e.getMessage()));
      new Thread(
              () -> {
                var _ = new Scanner(System.in, UTF_8).hasNext();
                throw new IllegalStateException("a bug");
              })
          .start();
      EmbeddedEnsemble.main(args);
    }
  }

  @Test
  void theApplicationKeepsItsHandlerOfUncaughtExceptions(@TempDir Path folder) throws Exception {
    Path log = folder.resolve("log");
    List<String> command =
        ChildJvm.command(
            List.of("-Xmx256m"),
            Application.class.getName(),
            new ServerPorts().all(),
            "1",
            folder.toString(),
            Files.writeString(folder.resolve("shop.secret"), "shop:secret\n").toString());
    Process jvm =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      await().atMost(Duration.ofMinutes(1)).until(() -> Files.readString(log).contains("node1"));

      jvm.getOutputStream().close();

      await().atMost(Duration.ofMinutes(1)).until(() -> Files.readString(log).contains("a bug"));
      assertThat(log).content().contains(HANDLED + "a bug");
    } finally {
      jvm.descendants().forEach(ProcessHandle::destroyForcibly);
      ChildJvm.awaitEnd(jvm.destroyForcibly());
    }
  }
}
