package io.pacekeeper.benchmarks.calls;

import io.pacekeeper.jdbc.FencedJdbc;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** A transaction that updates one row of H2 in memory, with and without fencing. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(3)
@Warmup(iterations = 10, time = 1)
@Measurement(iterations = 6, time = 500, timeUnit = TimeUnit.MILLISECONDS)
public class JdbcBenchmark {
  private final FencedJdbc writer = FencedJdbc.of("ledger", 1);
  private Connection connection;

  /** Creates the tables. */
  @Setup
  public void open() throws SQLException {
    connection = DriverManager.getConnection("jdbc:h2:mem:");
    try (Statement statement = connection.createStatement()) {
      statement.execute(FencedJdbc.ddl());
      statement.execute("CREATE TABLE accounts (id INT PRIMARY KEY, balance BIGINT)");
      statement.execute("INSERT INTO accounts VALUES (1, 0)");
    }
    writer.claim(connection);
  }

  /** Drops the database. */
  @TearDown
  public void close() throws SQLException {
    connection.close();
  }

  /** Writes with the check of the token. */
  @Benchmark
  public void fenced() throws SQLException {
    writer.run(connection, JdbcBenchmark::write);
  }

  /** Writes in the same kind of transaction, without the check. */
  @Benchmark
  public void unfenced() throws SQLException {
    connection.setAutoCommit(false);
    write(connection);
    connection.commit();
    connection.setAutoCommit(true);
  }

  private static void write(Connection connection) throws SQLException {
    try (PreparedStatement update =
        connection.prepareStatement("UPDATE accounts SET balance = balance + 1 WHERE id = 1")) {
      update.executeUpdate();
    }
  }
}
