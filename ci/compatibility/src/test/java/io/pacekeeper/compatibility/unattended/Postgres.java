package io.pacekeeper.compatibility.unattended;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A server of Debian's package {@code postgresql} that can be stopped and started again. */
final class Postgres implements AutoCloseable {
  private static final Path INSTALLATIONS = Path.of("/usr/lib/postgresql");
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final boolean ROOT = System.getProperty("user.name").equals("root");

  private final Path binaries;
  private final Path folder;
  private final int port = Child.freePort();
  private Child server;

  /** Makes a database in an empty folder, or has the test skipped where none is installed. */
  Postgres(Path folder) throws IOException, InterruptedException {
    Optional<Path> installed = installed();
    assumeTrue(installed.isPresent(), "PostgreSQL is not installed: apt-get install postgresql");
    this.binaries = installed.get();
    this.folder = folder;
    if (ROOT) {
      Files.setOwner(
          folder,
          folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("postgres"));
    }
    Process initdb =
        new ProcessBuilder(
                command("initdb", "--username=postgres", "--auth=trust", "--locale=C", "--no-sync"))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log().toFile())
            .start();
    assertThat(initdb.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    assertThat(initdb.exitValue()).as(Files.readString(log())).isZero();
  }

  String url() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres";
  }

  void start() throws IOException, SQLException {
    DriverManager.getDriver(url()); // Fails at once without one.
    List<String> command =
        command(
            "postgres",
            "--port=" + port,
            "--listen_addresses=127.0.0.1",
            "--unix_socket_directories=",
            "--fsync=off",
            "--shared_buffers=16MB");
    server = new Child(command, "INT", log());
    await()
        .atMost(TIMEOUT)
        .ignoreExceptionsInstanceOf(SQLException.class)
        .until(() -> !query("select 1").isEmpty());
  }

  /** Ends all sessions and the server. */
  void stop() throws IOException, InterruptedException {
    Child running = server;
    server = null;
    if (running != null) {
      try (running) {
        running.signal();
        running.awaitEnd();
      }
    }
  }

  /** Runs a statement, and returns the first column of its result if it has one. */
  List<String> query(String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection(url());
        Statement statement = connection.createStatement()) {
      if (statement.execute(sql)) {
        try (ResultSet rows = statement.getResultSet()) {
          while (rows.next()) {
            values.add(rows.getString(1));
          }
        }
      }
    }
    return values;
  }

  @Override
  public void close() throws IOException, InterruptedException {
    stop();
  }

  private Path log() {
    return folder.resolve("log");
  }

  /** The server refuses to be root. */
  private List<String> command(String program, String... arguments) {
    List<String> command = new ArrayList<>();
    if (ROOT) {
      command.addAll(
          List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups", "--"));
    }
    command.addAll(List.of(binaries.resolve(program).toString(), "-D", "data"));
    command.addAll(List.of(arguments));
    return command;
  }

  private static Optional<Path> installed() throws IOException {
    if (!Files.isDirectory(INSTALLATIONS)) {
      return Optional.empty();
    }
    try (Stream<Path> versions = Files.list(INSTALLATIONS)) {
      return versions
          .map(version -> version.resolve("bin"))
          .filter(binaries -> Files.isExecutable(binaries.resolve("initdb")))
          .max(Comparator.naturalOrder());
    }
  }
}
