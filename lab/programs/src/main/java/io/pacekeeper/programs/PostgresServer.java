package io.pacekeeper.programs;

import io.pacekeeper.api.ToolApi;
import io.pacekeeper.api.process.ProgramRun;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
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
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL server of this JVM's own, in a temporary folder and on a free port, made of the
 * binaries that Debian's package {@code postgresql} installs. It ends with this JVM, however that
 * ends: its shell waits for the end of its input, which is a pipe from here.
 */
@ToolApi
public final class PostgresServer implements AutoCloseable {
  private static final Path INSTALLATIONS = Path.of("/usr/lib/postgresql");
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /**
   * Starts the server and stops it when there is no more input. It names the job, not its id, which
   * may be that of another process if the server has died.
   */
  private static final String UNTIL_THE_END_OF_INPUT =
      """
      exec 3<&0; "$@" & read -r _ <&3
      kill -INT %1
      for _ in {1..1500}; do [ -n "$(jobs -pr)" ] || break; sleep 0.1; done
      kill -KILL %1 2>/dev/null
      wait $!""";

  private final Path binaries = newestBinaries().orElseThrow();
  private final int port = freePort();
  private final Path folder = Files.createTempDirectory("pacekeeper-postgres");
  private @Nullable Process running;

  /** Makes an empty database and starts its server. */
  public PostgresServer() throws IOException, InterruptedException {
    if (isRoot()) {
      // The server refuses to be root.
      Files.setOwner(
          folder,
          folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("postgres"));
    }
    initialize();
    start();
  }

  public static boolean installed() {
    return newestBinaries().isPresent();
  }

  public String url() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres";
  }

  /** Runs a statement, and returns the first column of its result if it has one. */
  public List<String> query(String sql) throws SQLException {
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

  /** Starts a stopped server, and waits until it answers. */
  public void start() throws IOException {
    Process process = serve();
    running = process;
    Awaitility.await()
        .atMost(TIMEOUT)
        .ignoreExceptionsInstanceOf(SQLException.class)
        .failFast("the server has ended, see " + folder, () -> !process.isAlive())
        .until(() -> !query("select 1").isEmpty());
  }

  /** Ends all sessions and the server, and keeps the data. */
  public void stop() throws IOException, InterruptedException {
    if (running != null) {
      running.getOutputStream().close();
      if (!running.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        running.descendants().forEach(ProcessHandle::destroyForcibly);
        running.destroyForcibly();
      }
      running = null;
    }
  }

  @Override
  public void close() throws IOException {
    try {
      stop();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while PostgreSQL stopped", e);
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    }
  }

  private static Optional<Path> newestBinaries() {
    if (!Files.isDirectory(INSTALLATIONS)) {
      return Optional.empty();
    }
    try (Stream<Path> versions = Files.list(INSTALLATIONS)) {
      return versions
          .map(version -> version.resolve("bin"))
          .filter(binaries -> Files.isExecutable(binaries.resolve("initdb")))
          .max(Comparator.comparingDouble(PostgresServer::version));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** Returns the version, by which the folder around is called: 15, or 9.6. */
  private static double version(Path binaries) {
    return Double.parseDouble(INSTALLATIONS.relativize(binaries).getName(0).toString());
  }

  private void initialize() throws IOException, InterruptedException {
    ProcessBuilder initdb =
        new ProcessBuilder(
                asItsUser(
                    binaries.resolve("initdb").toString(),
                    "--pgdata=data",
                    "--username=postgres",
                    "--auth=trust",
                    "--encoding=UTF8",
                    "--locale=C",
                    "--no-sync"))
            .directory(folder.toFile())
            .redirectErrorStream(true);
    ProgramRun run = ProgramRun.of(initdb, "", TIMEOUT);
    if (run.status() != 0) {
      throw new IOException("initdb failed or did not end: " + run.out());
    }
  }

  private Process serve() throws IOException {
    List<String> command =
        new ArrayList<>(List.of("bash", "-c", UNTIL_THE_END_OF_INPUT, "postgres"));
    command.addAll(
        asItsUser(
            binaries.resolve("postgres").toString(),
            "-D",
            "data",
            "-p",
            Integer.toString(port),
            "-c",
            "listen_addresses=127.0.0.1",
            "-c",
            "unix_socket_directories=",
            "-c",
            "fsync=off",
            "-c",
            "shared_buffers=16MB",
            "-c",
            "deadlock_timeout=100ms"));
    return new ProcessBuilder(command)
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("log").toFile())
        .start();
  }

  private static List<String> asItsUser(String... command) {
    List<String> whole = new ArrayList<>();
    if (isRoot()) {
      whole.addAll(
          List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups", "--"));
    }
    whole.addAll(List.of(command));
    return whole;
  }

  private static boolean isRoot() {
    return System.getProperty("user.name").equals("root");
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
