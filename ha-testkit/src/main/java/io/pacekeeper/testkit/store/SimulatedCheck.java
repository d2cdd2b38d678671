package io.pacekeeper.testkit.store;

import io.pacekeeper.core.controller.engine.RollbackRecorder;
import io.pacekeeper.core.controller.engine.StoreFailoverCheck;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.runtime.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Carries out a {@link StoreFailoverCheck} for the client of a node, as the layer for PostgreSQL
 * does.
 */
final class SimulatedCheck {
  private static final long LOOK_AGAIN = Duration.ofMillis(100).toNanos();

  private final SimulatedStore store;
  private final SimulatedStore.Fork fork;
  private final StoreClient client;
  private final ClientConnection connection;
  private final String node;
  private final Clock clock;
  private final long attachedNanos;

  SimulatedCheck(
      SimulatedStore store,
      SimulatedStore.Fork fork,
      StoreClient client,
      ClientConnection connection,
      String node,
      Clock clock) {
    this.store = store;
    this.fork = fork;
    this.client = client;
    this.connection = connection;
    this.node = node;
    this.clock = clock;
    this.attachedNanos = clock.now().nanos();
  }

  void begin(long lastSeen, @Nullable String holder) {
    look(new StoreFailoverCheck(node, fork.lastKept, lastSeen, holder));
  }

  private void look(StoreFailoverCheck check) {
    Duration waited = Duration.ofNanos(clock.now().nanos() - attachedNanos);
    Map<DocumentKey, Stored> read = Map.copyOf(store.log().documents());
    if (fork.settled) {
      later(
          0,
          () -> {
            check.addWait(read, waited).ifPresent(this::commit);
            client.admit();
          });
      return;
    }
    StoreFailoverCheck.Next next = check.next(new TreeMap<>(read), waited);
    later(
        next instanceof StoreFailoverCheck.Wait ? LOOK_AGAIN : 0,
        () -> {
          if (next instanceof StoreFailoverCheck.Write write) {
            commit(write.transaction());
          } else if (!fork.settled && !(next instanceof StoreFailoverCheck.Wait)) {
            settle(next instanceof StoreFailoverCheck.RecordLoss, waited);
          }
          later(0, () -> look(check));
        });
  }

  private void settle(boolean lost, Duration waited) {
    store.settle(fork);
    List<Transaction.Step> mark =
        lost
            ? RollbackRecorder.of(node, store.readAll(), true, waited, clock.now().wall())
            : List.of();
    if (!mark.isEmpty()) {
      commit(new Transaction(mark));
    }
  }

  private void commit(Transaction transaction) {
    store.commit(connection.session(), transaction);
  }

  /** Each request takes time, and is lost with the connection. */
  private void later(long nanos, Runnable action) {
    client
        .timeline()
        .after(
            nanos + store.conditions().requestNanos(client.name()),
            () -> {
              if (connection.isHeard() && store.hasQuorum() && client.isChecking(this)) {
                action.run();
              }
            });
  }
}
