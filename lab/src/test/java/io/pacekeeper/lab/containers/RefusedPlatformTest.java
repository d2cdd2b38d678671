package io.pacekeeper.lab.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Companion;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** An application does not start where its node could never run anything. */
@Tag("slow")
class RefusedPlatformTest {
  @TempDir Path folder;

  /** Builds a node, which connects to nothing. */
  static final class Application {
    private Application() {}

    public static void main(String[] args) {
      ZooKeeperNode.builder("127.0.0.1:1")
          .cluster("shop")
          .node("one")
          .companion(Companion.REQUIRED)
          .build()
          .close();
    }
  }

  private ChildJvm.Ended run(List<String> by, String... flags) throws Exception {
    List<String> command = new ArrayList<>(by);
    command.addAll(ChildJvm.command(List.of(flags), Application.class.getName()));
    return ChildJvm.run(folder.resolve("output"), new ProcessBuilder(command));
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "containers need Linux")
  void processOneCannotRequireACompanion() throws Exception {
    Container.assumePossible();

    ChildJvm.Ended ended = run(Container.UNSHARE, "-XX:-UsePerfData");

    assertThat(ended.status()).isOne();
    assertThat(ended.output()).contains("requires a companion", "process 1", "pk-guard");
  }

  @Test
  void aNativeImageIsRefused() throws Exception {
    ChildJvm.Ended ended = run(List.of(), "-Dorg.graalvm.nativeimage.imagecode=runtime");

    assertThat(ended.status()).isOne();
    assertThat(ended.output()).contains("GraalVM native image: run the application on a JVM");
  }
}
