package io.pacekeeper.postgresql.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.reflect.Reflection;
import io.pacekeeper.programs.PostgresServer;
import java.lang.reflect.InvocationTargetException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.BaseStatement;

/** Tracing agents make a span of each call of JDBC's methods whose names begin with execute. */
@Tag("slow")
class UntracedRequestsTest {
  private final List<String> traced = new ArrayList<>();

  @Test
  void aRequestCallsNoneOfThem() throws Exception {
    assertThat(insertAndRead(Set.of())).containsExactly("it's {fn ?}");
    assertThat(traced).isEmpty();
  }

  @Test
  void aDriverThatCannotCreateTheQueryGetsTheRequestOnce() throws Exception {
    assertThat(insertAndRead(Set.of("createQuery"))).containsExactly("it's {fn ?}");
    assertThat(traced).containsExactly("execute");
  }

  @Test
  void aDriverThatCannotRunTheQueryGetsTheRequestOnce() throws Exception {
    assertThat(insertAndRead(Set.of("executeWithFlags"))).containsExactly("it's {fn ?}");
    assertThat(traced).containsExactly("execute");
  }

  private List<String> insertAndRead(Set<String> missing) throws Exception {
    assumeTrue(
        PostgresServer.installed(), "PostgreSQL is not installed: apt-get install postgresql");
    Properties simple = new Properties();
    simple.setProperty("preferQueryMode", "simple");
    try (PostgresServer server = new PostgresServer();
        Connection real = DriverManager.getConnection(server.url(), simple)) {
      Connection watched = watched(BaseConnection.class, real, missing);
      return new SqlConnection(watched, server.url(), Map.of(), StoreThreads.DAEMONS)
          .query(
              "create table note (line text); insert into note values ('it''s {fn ?}'); table note",
              Duration.ofMinutes(1),
              row -> row.getString(1));
    }
  }

  /** Returns an object of a driver that lacks some methods, and notes what an agent would trace. */
  private <T> T watched(Class<T> type, Object real, Set<String> missing) {
    return Reflection.newProxy(
        type,
        (proxy, method, arguments) -> {
          String name = method.getName();
          if (missing.contains(name)) {
            throw new NoSuchMethodError(name);
          } else if (name.equals("unwrap")) {
            return proxy;
          } else if (name.startsWith("execute") && method.getDeclaringClass() == Statement.class) {
            traced.add(name);
          }
          try {
            Object result = method.invoke(real, arguments);
            return result instanceof Statement
                ? watched(BaseStatement.class, result, missing)
                : result;
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        });
  }
}
