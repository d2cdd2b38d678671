package io.pacekeeper.programs;

import io.pacekeeper.api.internal.ToolApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Debian's Patroni on etcd, with a primary and an asynchronous replica. */
@ToolApi
public final class Patroni implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String SETTINGS =
      """
      scope: shop
      name: db%1$s
      restapi: {listen: '127.0.0.1:%2$s', connect_address: '127.0.0.1:%2$s'}
      etcd3: {host: '127.0.0.1:%3$s'}
      bootstrap:
        dcs: {ttl: 20, loop_wait: 2, retry_timeout: 5}
        initdb: [no-sync, {auth: trust}, {encoding: UTF8}, {locale: C}]
      postgresql:
        listen: 127.0.0.1:%1$s
        connect_address: 127.0.0.1:%1$s
        data_dir: %4$s/data
        pgpass: %4$s/pgpass
        bin_dir: %5$s
        authentication: {superuser: {username: postgres}, replication: {username: postgres}}
        parameters: {unix_socket_directories: '', fsync: 'off', shared_buffers: 16MB}
        basebackup: {checkpoint: fast}
      watchdog: {mode: 'off'}
      """;

  private final PostgresProcess etcd = new PostgresProcess();
  private final List<PostgresProcess> members =
      List.of(new PostgresProcess(), new PostgresProcess());

  public Patroni() throws IOException {
    String clients = "http://127.0.0.1:" + etcd.port;
    etcd.start(
        "TERM",
        () -> true, // Patroni waits for it.
        "etcd",
        "--listen-client-urls=" + clients,
        "--advertise-client-urls=" + clients,
        "--listen-peer-urls=http://127.0.0.1:" + Ports.reserve());
    for (PostgresProcess member : members) {
      Files.writeString(
          member.folder.resolve("patroni.yml"),
          SETTINGS.formatted(
              member.port,
              Ports.reserve(),
              etcd.port,
              member.folder,
              PostgresServer.newestBinaries().orElseThrow()));
      start(member);
    }
    awaitReplica();
  }

  public static boolean installed() {
    return Stream.of("/usr/bin/patroni", "/usr/bin/etcd")
            .map(Path::of)
            .allMatch(Files::isExecutable)
        && PostgresServer.installed();
  }

  /** Returns a URL that leads to the primary. */
  public String url() {
    return "jdbc:postgresql://127.0.0.1:%s,127.0.0.1:%s/postgres?user=postgres&targetServerType=primary"
        .formatted(members.get(0).port, members.get(1).port);
  }

  private static void start(PostgresProcess member) throws IOException {
    String url = "jdbc:postgresql://127.0.0.1:" + member.port + "/postgres?user=postgres";
    member.start(
        "TERM", () -> !PostgresServer.query(url, "select 1").isEmpty(), "patroni", "patroni.yml");
  }

  private PostgresProcess primary() throws SQLException {
    int port = Integer.parseInt(PostgresServer.query(url(), "show port").get(0));
    return members.stream().filter(member -> member.port == port).findAny().orElseThrow();
  }

  private void awaitReplica() {
    // Patroni has to have seen it, too.
    Awaitility.await()
        .atMost(TIMEOUT)
        .during(Duration.ofSeconds(5))
        .ignoreExceptions()
        .until(() ->
            PostgresServer.query(url(), "select state from pg_stat_replication")
                .contains("streaming"));
  }

  /** Runs {@code patronictl switchover}, and waits until the old primary follows the new one. */
  public void switchOver() throws IOException, InterruptedException, SQLException {
    primary().run("patronictl", "-c", "patroni.yml", "switchover", "--force");
    awaitReplica();
  }

  /** Stops and starts the primary's Patroni, and with it the server. */
  public void restart() throws IOException, InterruptedException, SQLException {
    PostgresProcess primary = primary();
    primary.stop();
    start(primary);
    awaitReplica();
  }

  /** Keeps further commits from the replica. */
  public void stopReplication() throws IOException, InterruptedException, SQLException {
    primary()
        .run(
            "kill",
            "-STOP",
            PostgresServer.query(url(), "select pid from pg_stat_replication").get(0));
  }

  /** Kills the primary's Patroni and server. */
  public void killPrimary() throws IOException, SQLException {
    PostgresProcess primary = primary();
    String id = Files.readAllLines(primary.folder.resolve("data/postmaster.pid")).get(0);
    ProcessHandle server = ProcessHandle.of(Long.parseLong(id)).orElseThrow();
    Stream.of(primary.processes(), List.of(server), server.children().toList())
        .flatMap(List::stream)
        .forEach(ProcessHandle::destroyForcibly);
  }

  @Override
  public void close() throws IOException {
    for (PostgresProcess member : members) {
      member.close();
    }
    etcd.close();
  }
}
