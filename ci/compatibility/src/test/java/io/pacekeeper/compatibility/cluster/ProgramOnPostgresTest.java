package io.pacekeeper.compatibility.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.programs.PostgresServer;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the part of the last release's program that needs PostgreSQL. */
@Tag("slow")
class ProgramOnPostgresTest {
  private static PostgresServer server;

  @BeforeAll
  static void startServer() throws Exception {
    assumeTrue(
        PostgresServer.installed(), "PostgreSQL is not installed: apt-get install postgresql");
    server = new PostgresServer();
  }

  @AfterAll
  static void stopServer() throws IOException {
    if (server != null) {
      server.close();
    }
  }

  /** It calls by reflection, so that the compiler leaves the program's sources alone. */
  @ParameterizedTest
  @ValueSource(
      strings = {"billExactlyOnce", "saveCheckpointsInTransactions", "followAServiceFromAClient"})
  void theProgramRunsInAnEmptyDatabase(String method) throws Exception {
    String name = server.newDatabase();

    Class.forName("com.example.release0110.Database")
        .getMethod(method, String.class)
        .invoke(null, server.url(name, name));
  }
}
