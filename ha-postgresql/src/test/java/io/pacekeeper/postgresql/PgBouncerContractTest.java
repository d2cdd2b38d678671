package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.programs.PgBouncer;
import io.pacekeeper.programs.PostgresServer;
import java.io.IOException;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;

/** The same through PgBouncer's transaction pooling. */
class PgBouncerContractTest extends PostgresLayerContractTest {
  private PgBouncer pooler;

  @BeforeAll
  void startPooler() throws IOException, SQLException {
    assumeTrue(PgBouncer.installed(), "PgBouncer is not installed: apt-get install pgbouncer");
    pooler = new PgBouncer(server);
  }

  @AfterAll
  void stopPooler() throws IOException {
    if (pooler != null) {
      pooler.close();
    }
  }

  @Override
  String address() {
    return pooler.address();
  }

  /** The next client of a pooled connection would get the notifications, and keep them for ever. */
  @AfterEach
  void noPooledConnectionListens() throws SQLException {
    for (int i = 0; i < 5; i++) {
      assertThat(
              PostgresServer.query(
                  "jdbc:postgresql://" + address() + "/postgres?user=postgres",
                  "select pg_listening_channels()"))
          .isEmpty();
    }
  }
}
