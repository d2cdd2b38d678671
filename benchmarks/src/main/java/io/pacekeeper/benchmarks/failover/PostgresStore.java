package io.pacekeeper.benchmarks.failover;

import io.pacekeeper.programs.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A PostgreSQL server that forces every commit to the disk, as the ZooKeeper servers do. */
public record PostgresStore(PostgresServer server) implements Store {
  /** Throws unless a server can run here, on the same disk as ZooKeeper's folder. */
  public static void requireComparable(Path folder) throws IOException {
    if (!PostgresServer.installed()) {
      throw new IllegalArgumentException(
          "PostgreSQL is missing: install Debian's package postgresql, or name the other contenders");
    }
    Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
    if (!Files.getFileStore(temporary)
        .equals(Files.getFileStore(Files.createDirectories(folder)))) {
      throw new IllegalArgumentException(
          "PostgreSQL in %s would use another disk than ZooKeeper in %s: set JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=FOLDER"
              .formatted(temporary, folder));
    }
  }

  public static PostgresStore start() throws IOException, InterruptedException, SQLException {
    PostgresServer server = new PostgresServer();
    // Or the system would write the new database out during the measurement.
    server.run("initdb", "--sync-only", "--pgdata=data");
    server.set("fsync", "on");
    return new PostgresStore(server);
  }

  @Override
  public String connectString() {
    return server.url();
  }

  @Override
  public String dc() throws SQLException {
    return server
        .query(
            "select convert_from(body, 'UTF8')::jsonb ->> 'node' from pacekeeper.document where kind = 'term'")
        .get(0);
  }

  /** Watches for so long, and returns whether nothing but leases was written. */
  public boolean staysQuiet(Duration length) throws SQLException, InterruptedException {
    String writes =
        "select (count(*), max(modified)) from pacekeeper.document where kind <> 'lease'";
    List<String> before = server.query(writes);
    TimeUnit.NANOSECONDS.sleep(length.toNanos());
    return server.query(writes).equals(before);
  }

  /** First waits for the companions, which would go on trying to report the end of their nodes. */
  @Override
  public void clear() throws Exception {
    Waits.await(
        "the connections to end",
        () ->
            server
                .query("select pid from pg_stat_activity where application_name = 'pacekeeper'")
                .isEmpty());
    server.query("drop schema if exists pacekeeper cascade");
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
