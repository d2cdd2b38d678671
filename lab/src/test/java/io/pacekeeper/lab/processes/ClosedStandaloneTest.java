package io.pacekeeper.lab.processes;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.internal.process.ProgramExecution;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In a JVM of its own, because the fault would be a halt. */
@Tag("thorough")
class ClosedStandaloneTest {
  static final class Application {
    public static void main(String[] arguments) {
      Path folder = Path.of(arguments[0]);
      CompletableFuture<Boolean> begun = new CompletableFuture<>();
      CompletableFuture<Boolean> answer = new CompletableFuture<>();
      Job deaf =
          Job.fixedRate(
                  "report",
                  Duration.ofDays(1),
                  run -> {
                    begun.complete(true);
                    answer.join();
                  })
              .stopTimeout(Duration.ZERO);
      try (HaNode node =
          ZooKeeperNode.standalone(folder)
              .lease(ofSeconds(8))
              .drainTimeout(ofSeconds(1))
              .resource(deaf.build())
              .join()) {
        begun.join();
      }

      assertThatThrownBy(() -> ZooKeeperNode.standalone(folder).join())
          .isInstanceOf(HaException.class);
      answer.complete(true);

      try (HaNode next =
          await()
              .atMost(ofSeconds(30))
              .ignoreException(HaException.class)
              .until(() -> ZooKeeperNode.standalone(folder).join(), Objects::nonNull)) {
        System.out.println(
            "the run has "
                + JobStatus.of(next.admin().checkpoints("report").get(0).values())
                    .orElseThrow()
                    .last()
                    .result());
      }
    }
  }

  @Test
  void closeReturnsAndTheFolderStaysLockedUntilTheRunHasEnded(@TempDir Path folder)
      throws Exception {
    ProcessBuilder jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Application.class.getName(),
                folder.toString())
            .redirectErrorStream(true);

    ProgramExecution execution = ProgramExecution.of(jvm, "", ofMinutes(2));

    assertThat(execution.status()).as(execution.out()).isZero();
    assertThat(execution.out()).contains("the run has SUCCEEDED");
  }
}
