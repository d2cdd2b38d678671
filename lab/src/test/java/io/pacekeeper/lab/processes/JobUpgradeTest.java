package io.pacekeeper.lab.processes;

import static io.pacekeeper.lab.processes.EvidenceCluster.patiently;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real JVMs of the release before and of today take one due time over from each other. */
@Tag("thorough")
class JobUpgradeTest {
  private static final String TODAY = System.getProperty("java.class.path");
  private static final int LAST_ATTEMPT = 6;

  /** Runs on both versions. Its arguments are the servers, its name and the journal. */
  static final class Application {
    public static void main(String[] arguments) throws IOException {
      Job job =
          Job.fixedRate(
                  "billing",
                  Duration.ofDays(30),
                  run -> bill(run, arguments[1], Path.of(arguments[2])))
              .repeatInterrupted(true)
              .retries(1)
              .retryDelay(Duration.ZERO)
              .resource(it -> it.avoids("bystander"));
      try (HaNode node =
          ZooKeeperNode.builder(arguments[0])
              .cluster("shop")
              .node(arguments[1])
              .resource(job.build())
              .join()) {
        System.out.println("it is ready");
        System.in.readAllBytes();
      }
    }

    private static void bill(JobRun run, String node, Path journal) throws Exception {
      Checkpoints checkpoints = run.activation().checkpoints();
      String found = checkpoints.all().getOrDefault("key9", "nothing");
      for (int i = 1; i <= 9; i++) {
        checkpoints.save("key" + i, node);
      }
      Files.writeString(
          journal, "%s on %s after %s\n".formatted(run.attempt(), node, found), APPEND);
      if (run.attempt() == 1) {
        throw new IOException("so that there is a count to store");
      }
      while (run.attempt() < LAST_ATTEMPT) {
        if (run.isAskedToEnd()) {
          throw new InterruptedException();
        }
        run.activation().timer().pause(Duration.ofMillis(100));
      }
    }
  }

  private final List<ChildJvm> jvms = new ArrayList<>();

  @TempDir(cleanup = ON_SUCCESS)
  Path folder;

  @Test
  void aRunAndNineCheckpointsPassBothWaysAfterALeaveAndAfterACrash() throws Exception {
    String released = ReleasedLibrary.classPath(ReleasedLibrary.PREVIOUS);
    Files.createFile(journal());
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
        AutoCloseable all = () -> jvms.forEach(ChildJvm::close)) {
      server.start();
      // It keeps the feature set down, so that old nodes can join.
      start(server, released, "bystander");
      Process running = start(server, TODAY, "new1");
      awaitAttempts(2);
      for (String next : List.of("old1", "new2", "old2", "new3")) {
        int attempts = Files.readAllLines(journal()).size();
        Process former = running;
        running = start(server, next.startsWith("old") ? released : TODAY, next);
        if (attempts < 4) {
          former.getOutputStream().close();
          assertThat(ChildJvm.awaitEnd(former)).isZero();
        } else {
          ChildJvm.signal(former, "KILL");
        }
        awaitAttempts(attempts + 1);
      }
    }

    assertThat(Files.readAllLines(journal()))
        .containsExactly(
            "1 on new1 after nothing",
            "2 on new1 after new1",
            "3 on old1 after new1",
            "4 on new2 after old1",
            "5 on old2 after new2",
            "6 on new3 after old2");
  }

  private Path journal() {
    return folder.resolve("journal");
  }

  private void awaitAttempts(int count) {
    patiently()
        .untilAsserted(
            () -> assertThat(Files.readAllLines(journal())).as("see " + folder).hasSize(count));
  }

  private Process start(EmbeddedZooKeeper server, String classPath, String node)
      throws IOException {
    ChildJvm jvm =
        ChildJvm.startOn(
            classPath,
            folder.resolve(node + ".log"),
            Application.class,
            server.connectString(),
            node,
            journal().toString());
    jvms.add(jvm);
    patiently().untilAsserted(() -> assertThat(jvm.output()).contains("it is ready"));
    return jvm.process();
  }
}
