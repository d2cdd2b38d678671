package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.junit.jupiter.api.Test;

/** The server that the tests use. CI keeps no files, so a failed start has to explain itself. */
class PostgresServerTest extends OnPostgres {
  @Test
  void aServerThatCannotStartFailsWithItsLog() throws Exception {
    server.stop();
    try (Socket other = new Socket()) {
      // It may bind while the server's connections are in TIME_WAIT, and then excludes the server.
      other.setReuseAddress(true);
      other.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
      other.setReuseAddress(false);

      assertThatThrownBy(server::start).hasMessageContaining("Address already in use");
    }
  }
}
