package io.pacekeeper.zookeeper.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.internal.process.ProgramExecution;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each server needs a new JVM, because a class is initialized only once. */
@Tag("slow")
class ServerClassesTest {
  private static final int HANDLED = 42;

  @ParameterizedTest
  @ValueSource(strings = {"standalone", "embedded"})
  void theApplicationKeepsItsHandlerOfUncaughtExceptions(String server, @TempDir Path folder)
      throws Exception {
    ProcessBuilder jvm =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Application.class.getName(),
            server,
            folder.toString());

    assertThat(ProgramExecution.of(jvm, "", Duration.ofMinutes(1)).status()).isEqualTo(HANDLED);
  }

  static final class Application {
    private Application() {}

    public static void main(String[] args) {
      RuntimeException planted = new IllegalStateException();
      Thread.setDefaultUncaughtExceptionHandler(
          (thread, e) -> System.exit(e.equals(planted) ? HANDLED : 2));
      if (args[0].equals("standalone")) {
        ZooKeeperNode.standalone(Path.of(args[1])).join().close();
      } else {
        try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(Path.of(args[1]))) {
          server.start();
        }
      }
      throw planted;
    }
  }
}
