package io.pacekeeper.benchmarks.outages;

import io.pacekeeper.api.internal.process.ProgramExecution;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** PostgreSQL on two of the hosts: a primary and an asynchronous replica. Nothing is declared. */
final class PostgresServers {
  static final String URL = "jdbc:postgresql://10.213.0.11,10.213.0.12/postgres?user=postgres";

  private final String prefix;
  private final Path folder;

  PostgresServers(String prefix, Path folder) {
    this.prefix = prefix;
    this.folder = folder;
  }

  /** Makes both servers anew. */
  void start() throws IOException, InterruptedException {
    run("z1", "create");
    run("z1", "start");
    run("z2", "copy", "10.213.0.11");
    startReplica();
  }

  void startReplica() throws IOException, InterruptedException {
    run("z2", "start");
  }

  void stopReplica() throws IOException, InterruptedException {
    run("z2", "stop", "fast");
  }

  void stopPrimary(boolean crash) throws IOException, InterruptedException {
    run("z1", "stop", crash ? "immediate" : "fast");
  }

  void promoteReplica() throws IOException, InterruptedException {
    run("z2", "promote");
  }

  private void run(String host, String... arguments) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of("lab/postgres", prefix, folder.toString(), host));
    command.addAll(List.of(arguments));
    ProgramExecution execution =
        ProgramExecution.of(new ProcessBuilder(command), "", Duration.ofMinutes(1));
    if (execution.status() != 0) {
      throw new IOException(command + " failed: " + execution.err());
    }
  }
}
