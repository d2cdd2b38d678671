package io.pacekeeper.programs;

import io.pacekeeper.api.internal.ToolApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Debian's Pgpool-II in front of a primary and a replica. It gives all reads to the replica. */
@ToolApi
public final class Pgpool implements AutoCloseable {
  private static final Path PROGRAM = Path.of("/usr/sbin/pgpool");

  private final PostgresProcess process = new PostgresProcess();

  public Pgpool(PostgresServer primary, PostgresServer replica) throws IOException {
    Files.createFile(process.folder.resolve("pcp.conf"));
    Files.writeString(
        process.folder.resolve("pgpool.conf"),
        """
        listen_addresses = '127.0.0.1'
        port = %2$s
        pcp_listen_addresses = '127.0.0.1'
        pcp_port = %3$s
        socket_dir = '%1$s'
        unix_socket_directories = '%1$s'
        pcp_socket_dir = '%1$s'
        pid_file_name = '%1$s/pid'
        logdir = '%1$s'
        pool_passwd = ''
        backend_clustering_mode = streaming_replication
        failover_on_backend_shutdown = off
        failover_on_backend_error = off
        sr_check_user = postgres
        num_init_children = 10
        backend_hostname0 = '127.0.0.1'
        backend_port0 = %4$s
        backend_weight0 = 0
        backend_hostname1 = '127.0.0.1'
        backend_port1 = %5$s
        backend_weight1 = 1
        """
            .formatted(
                process.folder, process.port, Ports.reserve(), primary.port(), replica.port()));
    process.start(
        "INT",
        () -> !PostgresServer.query(url(), "select 1").isEmpty(),
        PROGRAM.toString(),
        "-n",
        "-f",
        process.folder + "/pgpool.conf",
        "-F",
        process.folder + "/pcp.conf");
  }

  public static boolean installed() {
    return Files.isExecutable(PROGRAM) && PostgresServer.installed();
  }

  public String url() {
    return "jdbc:postgresql://127.0.0.1:" + process.port + "/postgres?user=postgres";
  }

  @Override
  public void close() throws IOException {
    process.close();
  }
}
