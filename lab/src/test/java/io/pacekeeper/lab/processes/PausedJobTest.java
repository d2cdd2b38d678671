package io.pacekeeper.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Companion;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "the companion needs Linux")
class PausedJobTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** Its job has no grace. The first run returns at once, and the second never. */
  static final class Application {
    private Application() {}

    public static void main(String[] args) {
      AtomicInteger runs = new AtomicInteger();
      Job job =
          Job.fixedDelay(
              "job",
              Duration.ofSeconds(20),
              run -> {
                System.out.println("RUN " + runs.incrementAndGet());
                if (runs.get() > 1) {
                  Thread.currentThread().join();
                }
              });
      ZooKeeperNode.builder(args[0])
          .cluster("shop")
          .node("one")
          .companion(Companion.REQUIRED)
          .resource(job.build())
          .join()
          .whenClosed()
          .toCompletableFuture()
          .join();
    }
  }

  @Test
  void theCompanionKillsAPausedJvmOnlyInARun(@TempDir Path folder) throws Exception {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      zooKeeper.start();
      try (ChildJvm jvm =
          ChildJvm.start(folder.resolve("output"), Application.class, zooKeeper.connectString())) {
        await()
            .atMost(TIMEOUT)
            .during(Duration.ofSeconds(3))
            .until(() -> jvm.output().contains("RUN 1"));

        ChildJvm.signal(jvm.process(), "STOP");
        assertThat(jvm.process().waitFor(30, TimeUnit.SECONDS)).as("killed while idle").isFalse();
        ChildJvm.signal(jvm.process(), "CONT");
        await().atMost(TIMEOUT).until(() -> jvm.output().contains("RUN 2"));

        ChildJvm.signal(jvm.process(), "STOP");
        assertThat(jvm.process().waitFor(25, TimeUnit.SECONDS)).as("killed in a run").isTrue();
      }
    }
  }
}
