package io.pacekeeper.programs;

import io.pacekeeper.api.internal.ToolApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * A PostgreSQL server of this JVM's own, in a temporary folder and on a free port, made of the
 * binaries that Debian's package {@code postgresql} installs. The system property {@code
 * postgres.binaries} names another folder of them. It ends with this JVM.
 */
@ToolApi
public final class PostgresServer implements AutoCloseable {
  private static final Path INSTALLATIONS = Path.of("/usr/lib/postgresql");

  /** That of each {@link #newLogin}. */
  public static final String PASSWORD = "open-sesame";

  private static final String SETTINGS =
      """
      listen_addresses = '127.0.0.1'
      unix_socket_directories = ''
      fsync = off
      shared_buffers = 16MB
      deadlock_timeout = 100ms
      wal_keep_size = 256MB
      wal_retrieve_retry_interval = 200ms
      """;

  private final Path binaries = newestBinaries().orElseThrow();
  private final PostgresProcess process = new PostgresProcess();
  private final AtomicInteger logins = new AtomicInteger();

  /** Makes an empty database and starts its server. */
  public PostgresServer() throws IOException, InterruptedException {
    run(
        "initdb",
        "--pgdata=data",
        "--username=postgres",
        "--auth=trust",
        "--encoding=UTF8",
        "--locale=C",
        "--no-sync");
    Files.writeString(
        process.folder.resolve("data/postgresql.conf"), SETTINGS, StandardOpenOption.APPEND);
    Path access = process.folder.resolve("data/pg_hba.conf");
    Files.writeString(
        access, "host all +with_password 127.0.0.1/32 scram-sha-256\n" + Files.readString(access));
    start();
  }

  private PostgresServer(int primary) throws IOException, InterruptedException {
    copy(primary);
  }

  /** Starts a streaming replica of this server. */
  public PostgresServer newReplica() throws IOException, InterruptedException {
    return new PostgresServer(port());
  }

  private void copy(int primary) throws IOException, InterruptedException {
    run(
        "pg_basebackup",
        "--pgdata=data",
        "--host=127.0.0.1",
        "--port=" + primary,
        "--username=postgres",
        "--checkpoint=fast",
        "--write-recovery-conf",
        "--no-sync");
    start();
  }

  /** Runs one of PostgreSQL's programs in the server's folder. */
  public void run(String program, String... arguments) throws IOException, InterruptedException {
    process.run(
        Stream.concat(Stream.of(binaries.resolve(program).toString()), Stream.of(arguments))
            .toArray(String[]::new));
  }

  /** Runs commands of a shell in the server's folder, which has the database in {@code data}. */
  public void shell(String commands) throws IOException, InterruptedException {
    process.run("bash", "-ec", commands);
  }

  public static boolean installed() {
    return newestBinaries().isPresent();
  }

  /** Returns the major version, such as 15. */
  public int version() throws SQLException {
    return Integer.parseInt(query("show server_version_num").get(0)) / 10_000;
  }

  public int port() {
    return process.port;
  }

  public String address() {
    return "127.0.0.1:" + port();
  }

  public String url() {
    return "jdbc:postgresql://" + address() + "/postgres?user=postgres";
  }

  /** Returns a URL with the {@link #PASSWORD}. */
  public String url(String database, String login) {
    return "jdbc:postgresql://%s/%s?user=%s&password=%s"
        .formatted(address(), database, login, PASSWORD);
  }

  /** Creates a login without any right, which needs the {@link #PASSWORD}, and returns its name. */
  public synchronized String newLogin() throws SQLException {
    if (query("select 1 from pg_roles where rolname = 'with_password'").isEmpty()) {
      query("create role with_password");
    }
    String name = "login" + logins.incrementAndGet();
    query("create role %s login password '%s' in role with_password".formatted(name, PASSWORD));
    return name;
  }

  /** Creates a login and a database that it owns, and returns the name of both. */
  public String newDatabase() throws SQLException {
    String name = newLogin();
    query("create database %1$s owner %1$s".formatted(name));
    return name;
  }

  /** Changes a setting that needs no restart. */
  public void set(String name, String value) throws SQLException {
    query("alter system set %s = '%s'".formatted(name, value));
    query("select pg_reload_conf()");
    Awaitility.await().until(() -> query("show " + name).contains(value));
  }

  /** Runs a statement, and returns the first column of its result if it has one. */
  public List<String> query(String sql) throws SQLException {
    return query(url(), sql);
  }

  /** The same for any database and login. */
  public static List<String> query(String url, String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection(url);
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
    process.start(
        "INT",
        () -> !query("select 1").isEmpty(),
        binaries.resolve("postgres").toString(),
        "-D",
        "data",
        "-p",
        Integer.toString(port()));
  }

  /** Ends all sessions and the server, and keeps the data. */
  public void stop() throws IOException, InterruptedException {
    process.stop();
  }

  /** Ends the server at once, so that its next start has to recover. */
  public void crash() throws IOException, InterruptedException {
    run("pg_ctl", "stop", "--pgdata=data", "--mode=immediate");
    stop();
  }

  /** Makes this replica a primary. */
  public void promote() throws SQLException {
    query("select pg_promote()");
  }

  @Override
  public void close() throws IOException {
    process.close();
  }

  static Optional<Path> newestBinaries() {
    String other = System.getProperty("postgres.binaries");
    if (other != null) {
      return Optional.of(Path.of(other));
    } else if (!Files.isDirectory(INSTALLATIONS)) {
      return Optional.empty();
    }
    try (Stream<Path> versions = Files.list(INSTALLATIONS)) {
      return versions
          .map(version -> version.resolve("bin"))
          .filter(binaries -> Files.isExecutable(binaries.resolve("initdb")))
          .max(Comparator.comparingDouble(PostgresServer::versionOf));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** Returns the version, by which the folder around is called: 15, or 9.6. */
  private static double versionOf(Path binaries) {
    return Double.parseDouble(INSTALLATIONS.relativize(binaries).getName(0).toString());
  }
}
