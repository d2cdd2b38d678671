package io.pacekeeper.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.jobs.Job;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ExitingJobTest {
  static final class Application {
    private Application() {}

    public static void main(String[] args) {
      ZooKeeperNode.standalone(Path.of(args[0]))
          .resource(Job.fixedDelay("job", Duration.ofHours(1), run -> System.exit(7)).build())
          .join()
          .whenClosed()
          .toCompletableFuture()
          .join();
    }
  }

  @Test
  void aRunThatCallsExitEndsTheJvmWithItsStatus(@TempDir Path folder) throws Exception {
    try (ChildJvm jvm =
        ChildJvm.start(
            folder.resolve("output"), Application.class, folder.resolve("state").toString())) {
      assertThat(jvm.process().waitFor(1, TimeUnit.MINUTES)).isTrue();
      assertThat(jvm.process().exitValue()).as(jvm.output()).isEqualTo(7);
    }
  }
}
