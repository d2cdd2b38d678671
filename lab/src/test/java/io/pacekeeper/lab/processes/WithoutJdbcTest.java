package io.pacekeeper.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The API names JDBC, which a small runtime or an application with modules need not have. */
@Tag("slow")
class WithoutJdbcTest {
  public static void main(String[] arguments) throws Exception {
    CompletableFuture<String> saved = new CompletableFuture<>();
    Job job =
        Job.fixedRate(
            "report",
            Duration.ofDays(1),
            run -> {
              run.activation().checkpoints().save("page", "seven");
              saved.complete(run.activation().checkpoints().get("page").orElseThrow());
            });
    try (HaNode node =
        ZooKeeperNode.standalone(Path.of(arguments[0])).resource(job.build()).join()) {
      System.out.println(
          saved.get(20, TimeUnit.SECONDS) + " " + ModuleLayer.boot().findModule("java.sql"));
    }
  }

  @Test
  void aJobKeepsItsCheckpoints(@TempDir Path folder) throws Exception {
    List<String> command =
        ChildJvm.command(
            List.of(
                "-XX:TieredStopAtLevel=1",
                "--limit-modules=java.xml,java.security.jgss,java.security.sasl,jdk.management,jdk.unsupported"),
            WithoutJdbcTest.class.getName(),
            folder.resolve("data").toString());

    assertThat(ChildJvm.run(folder.resolve("out"), new ProcessBuilder(command)).output())
        .contains("seven Optional.empty");
  }
}
