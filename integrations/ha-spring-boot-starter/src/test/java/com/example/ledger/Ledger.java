package com.example.ledger;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.jdbc.FencedJdbc;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;

/** Books something every 50 ms, on the node on which the cluster keeps it active. */
@Service
@HaResource("ledger")
public class Ledger {
  private final JdbcTemplate database;
  private final TransactionTemplate transactions;
  private final HaNode node;
  private @Nullable ScheduledExecutorService bookings;

  public Ledger(JdbcTemplate database, TransactionTemplate transactions, HaNode node) {
    this.database = database;
    this.transactions = transactions;
    this.node = node;
  }

  @Start
  public void start(Activation activation) {
    // From now on, the database refuses what an older activation writes.
    database.execute(
        (ConnectionCallback<Void>)
            connection -> {
              FencedJdbc.of(activation).claim(connection);
              return null;
            });
    // Not @Scheduled, which would run on every instance of the application.
    bookings = Executors.newSingleThreadScheduledExecutor();
    var _ = bookings.scheduleWithFixedDelay(() -> book(activation), 0, 50, TimeUnit.MILLISECONDS);
  }

  /** Returns when the last booking has ended; the timeout of the stop limits the wait. */
  @Stop
  public void stop() throws InterruptedException {
    if (bookings != null) {
      bookings.shutdown();
      bookings.awaitTermination(Long.MAX_VALUE, TimeUnit.SECONDS);
    }
  }

  private void book(Activation activation) {
    try {
      transactions.executeWithoutResult(status -> {
        database.execute(
            (ConnectionCallback<Void>)
                connection -> {
                  FencedJdbc.of(activation).check(connection);
                  return null;
                });
        database.update("insert into booking (node) values (?)", node.name());
      });
    } catch (RuntimeException e) {
      activation.failed("a booking has failed: " + e);
    }
  }
}
