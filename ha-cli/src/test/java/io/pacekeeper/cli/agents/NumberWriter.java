package io.pacekeeper.cli.agents;

import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.ResultSet;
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
  private final Set<Integer> late = new HashSet<>();
  private int newestTimeline;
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

  /** Returns the numbers that a primary has confirmed although a later one had confirmed before. */
  synchronized Set<Integer> confirmedByReplacedPrimaries() {
    return Set.copyOf(late);
  }

  private synchronized int newestTimeline() {
    return newestTimeline;
  }

  private synchronized void confirm(int number, int timeline, int newestAtBegin) {
    newestTimeline = Math.max(newestTimeline, timeline);
    if (timeline < newestAtBegin) {
      late.add(number);
    }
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
        int newest = newestTimeline();
        try (Statement statement = connection.createStatement();
            ResultSet file =
                statement.executeQuery(
                    "insert into numbers values (%s) returning pg_walfile_name(pg_current_wal_lsn())"
                        .formatted(number))) {
          file.next();
          confirm(number, Integer.parseInt(file.getString(1), 0, 8, 16), newest);
        }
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
