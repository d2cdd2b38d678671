package io.pacekeeper.programs;

import io.pacekeeper.api.internal.ToolApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Debian's PgBouncer in front of a server, with transaction pooling. */
@ToolApi
public final class PgBouncer implements AutoCloseable {
  private static final Path PROGRAM = Path.of("/usr/sbin/pgbouncer");

  private final PostgresProcess process = new PostgresProcess();

  public PgBouncer(PostgresServer server) throws IOException {
    Files.writeString(process.folder.resolve("users"), "\"postgres\" \"\"\n");
    Files.writeString(
        process.folder.resolve("pgbouncer.ini"),
        """
        [databases]
        * = host=127.0.0.1 port=%s
        [pgbouncer]
        listen_addr = 127.0.0.1
        listen_port = %s
        unix_socket_dir =
        auth_type = trust
        auth_file = users
        pool_mode = transaction
        server_round_robin = 1
        server_login_retry = 1
        ignore_startup_parameters = extra_float_digits
        """
            .formatted(server.port(), process.port));
    String url = "jdbc:postgresql://" + address() + "/postgres?user=postgres";
    process.start(
        "KILL",
        () -> !PostgresServer.query(url, "select 1").isEmpty(),
        PROGRAM.toString(),
        "pgbouncer.ini");
  }

  public static boolean installed() {
    return Files.isExecutable(PROGRAM) && PostgresServer.installed();
  }

  /** Returns its host and port. It admits the login {@code postgres}. */
  public String address() {
    return "127.0.0.1:" + process.port;
  }

  @Override
  public void close() throws IOException {
    process.close();
  }
}
