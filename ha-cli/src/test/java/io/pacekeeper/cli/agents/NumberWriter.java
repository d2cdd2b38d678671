package io.pacekeeper.cli.agents;

import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A client of PostgreSQL that keeps writing numbers, and remembers which were confirmed. */
final class NumberWriter implements AutoCloseable {
  /** A shorter time between two confirmations is no pause. */
  private static final Duration PAUSE = Duration.ofMillis(500);

  private final ScheduledExecutorService threads;
  private final List<Session> sessions = new ArrayList<>();
  private final AtomicInteger numbers = new AtomicInteger();
  private final Set<Integer> confirmed = new HashSet<>();
  private long lastConfirmed = System.nanoTime();
  private Duration pauses = Duration.ZERO;

  /** Tries each address on a thread of its own, so that a lost host delays no other. */
  NumberWriter(List<String> addresses) {
    threads = Executors.newScheduledThreadPool(addresses.size());
    for (String address : addresses) {
      Session session = new Session(address);
      sessions.add(session);
      var _ = threads.scheduleWithFixedDelay(session::write, 0, 50, TimeUnit.MILLISECONDS);
    }
  }

  synchronized Set<Integer> confirmed() {
    return Set.copyOf(confirmed);
  }

  /** Returns the sum of all pauses that have ended. */
  synchronized Duration pauses() {
    return pauses;
  }

  private synchronized void confirm(int number) {
    long now = System.nanoTime();
    if (now - lastConfirmed > PAUSE.toNanos()) {
      pauses = pauses.plusNanos(now - lastConfirmed);
    }
    lastConfirmed = now;
    confirmed.add(number);
  }

  @Override
  public void close() {
    threads.shutdownNow();
    await().atMost(HostLab.TIMEOUT).until(threads::isTerminated);
    sessions.forEach(Session::disconnect);
  }

  private final class Session {
    private static final String READ_ONLY = "25006";

    private final String address;
    private @Nullable Connection connection;

    Session(String address) {
      this.address = address;
    }

    void write() {
      int number = numbers.incrementAndGet();
      try {
        if (connection == null) {
          connection = PostgresCluster.connect(address, 2);
        }
        try (Statement statement = connection.createStatement()) {
          statement.execute("insert into numbers values (" + number + ")");
        }
        confirm(number);
      } catch (SQLException unconfirmed) {
        if (!READ_ONLY.equals(unconfirmed.getSQLState())) {
          disconnect();
        }
      }
    }

    void disconnect() {
      try {
        if (connection != null) {
          connection.close();
        }
      } catch (SQLException broken) {
        // Its server is gone.
      }
      connection = null;
    }
  }
}
