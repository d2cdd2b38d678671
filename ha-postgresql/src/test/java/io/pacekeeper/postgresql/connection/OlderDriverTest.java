package io.pacekeeper.postgresql.connection;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.reflect.Reflection;
import io.pacekeeper.programs.PostgresServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class OlderDriverTest {
  @Test
  void aConnectionIsClosedAlthoughItsDriverMayNotAbortIt() throws Exception {
    assumeTrue(
        PostgresServer.installed(), "PostgreSQL is not installed: apt-get install postgresql");
    try (PostgresServer server = new PostgresServer();
        Connection real = DriverManager.getConnection(server.url())) {
      Connection older =
          Reflection.newProxy(
              Connection.class,
              (proxy, method, arguments) -> {
                if (method.getName().equals("abort")) {
                  throw new SecurityException("as the driver 42.7.5 does on Java 25");
                }
                return method.invoke(real, arguments);
              });

      new SqlConnection(older, server.url(), Map.of(), StoreThreads.DAEMONS).close();

      await().until(real::isClosed);
    }
  }
}
