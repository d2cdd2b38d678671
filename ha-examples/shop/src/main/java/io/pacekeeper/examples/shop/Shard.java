package io.pacekeeper.examples.shop;

import io.pacekeeper.api.Activation;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.springframework.jdbc.core.simple.JdbcClient;

/** One active shard. Nobody else writes for its tenants, so it can keep their state in memory. */
final class Shard {
  private static final int MAX_REMEMBERED = 1_000;
  private static final int WAIT_SECONDS = 2;

  private final Activation activation;
  private final FencedDatabase database;
  private final String node;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<String, Long> lastNumbers = new HashMap<>();

  Shard(Activation activation, FencedDatabase database, String node) {
    this.activation = activation;
    this.database = database;
    this.node = node;
  }

  /** Returns the order after its commit; nothing if the shard is too busy, or is not the owner. */
  Optional<Order> place(String tenant, String id, String item)
      throws SQLException, InterruptedException {
    if (!lock.tryLock(WAIT_SECONDS, TimeUnit.SECONDS)) {
      return Optional.empty();
    }
    try {
      if (!activation.owns(tenant)) {
        return Optional.empty();
      }
      return Optional.of(
          database.transaction(
              db -> find(db, tenant, id).orElseGet(() -> insert(db, tenant, id, item))));
    } catch (SQLException | RuntimeException e) {
      // Only the database knows whether the commit has happened.
      lastNumbers.remove(tenant);
      throw e;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Waits for the order in progress. A database that hangs must not fail the stop, which would halt
   * the JVM: the next owner's claim waits for that transaction, or has it refused.
   */
  void awaitIdle() throws InterruptedException {
    if (lock.tryLock(WAIT_SECONDS, TimeUnit.SECONDS)) {
      lock.unlock();
    }
  }

  private static Optional<Order> find(JdbcClient db, String tenant, String id) {
    return db.sql("select * from orders where tenant = ? and id = ?")
        .params(tenant, id)
        .query(Order.class)
        .optional();
  }

  private Order insert(JdbcClient db, String tenant, String id, String item) {
    long number = nextNumber(db, tenant);
    db.sql("insert into orders (tenant, id, number, item, node, token) values (?, ?, ?, ?, ?, ?)")
        .params(tenant, id, number, item, node, activation.fencingToken())
        .update();
    // In the same transaction, so that there is no order without its message.
    db.sql("insert into outbox (tenant, number, item) values (?, ?, ?)")
        .params(tenant, number, item)
        .update();
    return new Order(tenant, id, number, item, node);
  }

  private long nextNumber(JdbcClient db, String tenant) {
    Long last = lastNumbers.get(tenant);
    if (last == null) {
      last =
          db.sql("select coalesce(max(number), 0) from orders where tenant = ?")
              .param(tenant)
              .query(Long.class)
              .single();
      if (lastNumbers.size() >= MAX_REMEMBERED) {
        lastNumbers.clear();
      }
    }
    lastNumbers.put(tenant, last + 1);
    return last + 1;
  }
}
