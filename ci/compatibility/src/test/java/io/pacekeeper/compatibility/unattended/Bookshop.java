package io.pacekeeper.compatibility.unattended;

import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.annotation.Clone;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.compatibility.unattended.Journal.Event;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Profile;

/**
 * A Spring Boot application with two releases, which are the profiles {@code first} and {@code
 * second}. The second adds {@code search}, changes {@code report} and removes {@code fax}. It has
 * no version, and sets no option of its node.
 */
@SpringBootConfiguration
@EnableAutoConfiguration
@Import({
  Bookshop.Ledger.class,
  Bookshop.Invoices.class,
  Bookshop.Shards.class,
  Bookshop.Fax.class,
  Bookshop.Search.class,
  Bookshop.FrequentReport.class,
  Bookshop.RareReport.class
})
public class Bookshop {
  static final int SHARDS = 32;
  static final String TABLE =
      "create table booking (id bigserial primary key, service text, node text, token bigint)";

  public static void main(String[] args) {
    SpringApplication.run(Bookshop.class, args);
  }

  private static String node() {
    return System.getProperty("pacekeeper.node");
  }

  /** A service that writes into the journal what happens to it. */
  public abstract static class Service {
    private final Journal journal = new Journal(Path.of(System.getProperty("bookshop.journal")));
    private final Set<String> started = ConcurrentHashMap.newKeySet();

    @Start
    public void start(Activation activation) throws IOException, SQLException {
      started.add(name(activation));
      note(Event.START, activation);
    }

    @Stop
    public void stop(Activation activation) throws IOException, SQLException {
      if (started.remove(name(activation))) {
        note(Event.STOP, activation);
      }
    }

    String name(Activation activation) {
      return activation.resource();
    }

    void note(Event event, Activation activation) throws IOException {
      journal.write(event, name(activation), node(), activation.fencingToken());
    }
  }

  /** A service that needs the database to start, and adds a row whenever it is monitored. */
  public abstract static class Booking extends Service {
    private final Map<String, Connection> connections = new ConcurrentHashMap<>();

    @Start
    @Override
    public void start(Activation activation) throws IOException, SQLException {
      connections.put(name(activation), connect());
      super.start(activation);
    }

    /** The rows are not fenced, because that would hide a second writer. */
    @Monitor(interval = "2s")
    public void book(Activation activation) throws SQLException {
      try (PreparedStatement insert =
          connections
              .get(name(activation))
              .prepareStatement("insert into booking (service, node, token) values (?, ?, ?)")) {
        insert.setString(1, name(activation));
        insert.setString(2, node());
        insert.setLong(3, activation.fencingToken());
        insert.executeUpdate();
      }
    }

    @Stop
    @Override
    public void stop(Activation activation) throws IOException, SQLException {
      Connection connection = connections.remove(name(activation));
      if (connection != null) {
        connection.close();
      }
      super.stop(activation);
    }

    Connection connect() throws SQLException {
      return DriverManager.getConnection(System.getProperty("bookshop.database"));
    }
  }

  /** Without the database, its start fails at once. */
  @HaResource("ledger")
  public static class Ledger extends Booking {}

  /** Without the database, its start times out: it waits 30 s, as Spring Boot's pool does. */
  @HaResource("invoices")
  public static class Invoices extends Booking {
    @Override
    Connection connect() {
      return await()
          .pollInSameThread()
          .dontCatchUncaughtExceptions()
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofSeconds(1))
          .atMost(Duration.ofSeconds(30))
          .ignoreExceptionsInstanceOf(SQLException.class)
          .until(super::connect, Objects::nonNull);
    }
  }

  @HaResource("shard")
  @Clone(max = SHARDS, nodeMax = SHARDS, globallyUnique = true)
  public static class Shards extends Booking {
    @Override
    String name(Activation activation) {
      return "shard:" + activation.instance();
    }
  }

  @Profile("first")
  @HaResource("fax")
  public static class Fax extends Service {}

  @Profile("second")
  @HaResource("search")
  public static class Search extends Service {}

  @Profile("first")
  @HaResource("report")
  public static class FrequentReport extends Service {
    @Monitor(interval = "1s")
    public void check(Activation activation) throws IOException {
      note(Event.MONITOR, activation);
    }
  }

  @Profile("second")
  @HaResource("report")
  public static class RareReport extends Service {
    @Monitor(interval = "5s")
    public void check(Activation activation) throws IOException {
      note(Event.MONITOR, activation);
    }
  }
}
