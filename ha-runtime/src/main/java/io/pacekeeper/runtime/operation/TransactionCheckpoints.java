package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.CheckpointRefusedException;
import io.pacekeeper.api.CheckpointRefusedException.Reason;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.internal.JobHost;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.runtime.operation.SharedTransactions.Locked;
import java.sql.Connection;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The checkpoints of one activation in the transactions of its application. */
final class TransactionCheckpoints implements JobHost.Transactions {

  private final SharedTransactions store;
  private final String instance;
  private final long token;
  private final Supplier<Map<String, String>> confirmed;
  private final BooleanSupplier isActive;
  private final Consumer<String> failure;

  /** What the activation has read or saved last. */
  private volatile @Nullable Locked seen;

  private volatile boolean used;
  private volatile boolean mayBeOpen;

  /**
   * Creates them.
   *
   * @param confirmed returns what the node itself has saved
   * @param isActive returns false when the stop has returned
   * @param failure fails the activation
   */
  TransactionCheckpoints(
      SharedTransactions store,
      String instance,
      long token,
      Supplier<Map<String, String>> confirmed,
      BooleanSupplier isActive,
      Consumer<String> failure) {
    this.failure = failure;
    this.store = store;
    this.instance = instance;
    this.token = token;
    this.confirmed = confirmed;
    this.isActive = isActive;
  }

  Map<String, String> confirmed() {
    return confirmed.get();
  }

  /** Throws after the first save: the node does not learn whether it was committed. */
  void requireUnused() {
    if (used) {
      throw new IllegalStateException(
          instance
              + " has saved checkpoints in a transaction, so only the database knows them: read and save them with checkpoints.in(connection)");
    }
  }

  @Override
  public void fail(Connection transaction) {
    store.fail(transaction);
  }

  @Override
  public Optional<Map<String, String>> settle(Duration timeout) {
    mayBeOpen = false;
    Optional<Map<String, String>> committed = store.settle(instance, token, timeout);
    if (committed.isEmpty()) {
      mayBeOpen = true;
    }
    return committed;
  }

  /**
   * Ends what the activation has left open, if it is over. There may be no successor to do that.
   */
  void endIfOver() {
    if (mayBeOpen && !isActive.getAsBoolean()) {
      mayBeOpen = false;
      store.end(instance, token);
    }
  }

  Checkpoints in(Connection transaction) {
    Objects.requireNonNull(transaction, "transaction");
    return new Checkpoints() {
      @Override
      public Map<String, String> all() {
        Locked found = lock(transaction);
        seen = found;
        return CheckpointsDocument.changed(confirmed.get(), found.values());
      }

      @Override
      public synchronized void save(Map<String, String> values) {
        saveIn(transaction, NodeCheckpoints.checked(values));
      }

      @Override
      public CompletionStage<Void> saveAsync(Map<String, String> values) {
        try {
          save(values);
          return CompletableFuture.completedFuture(null);
        } catch (CheckpointRefusedException e) {
          return CompletableFuture.failedFuture(e);
        }
      }

      @Override
      public Checkpoints in(Connection other) {
        return TransactionCheckpoints.this.in(other);
      }
    };
  }

  private Locked lock(Connection transaction) {
    if (!isActive.getAsBoolean()) {
      throw refusal(transaction, Reason.ENDED, "the activation has ended");
    }
    mayBeOpen = true;
    return store.lock(transaction, instance, token);
  }

  private void saveIn(Connection transaction, Map<String, String> values) {
    Locked found = lock(transaction);
    requireNoLoss(transaction, found);
    Map<String, String> overlay = new HashMap<>(found.values());
    Map<String, String> below = confirmed.get();
    overlay.putAll(values);
    overlay
        .entrySet()
        .removeIf(one -> one.getValue().isEmpty() && !below.containsKey(one.getKey()));
    String excess = CheckpointsDocument.excess(CheckpointsDocument.changed(below, overlay));
    if (excess != null) {
      throw refusal(transaction, Reason.TOO_LARGE, excess);
    }
    used = true;
    store.replace(transaction, instance, token, overlay);
    seen = new Locked(overlay, found.timeline());
  }

  /** A service that keeps its position in memory would skip the work that a promotion has lost. */
  private void requireNoLoss(Connection transaction, Locked found) {
    Locked last = seen;
    if (last != null
        && !last.timeline().equals(found.timeline())
        && !last.values().equals(found.values())
        && store.hasMetPromotion()) {
      String why = "the database has a new primary, which may have lost the last save";
      failure.accept(why);
      throw refusal(transaction, Reason.ENDED, why);
    }
  }

  private CheckpointRefusedException refusal(Connection transaction, Reason reason, String why) {
    fail(transaction);
    return new CheckpointRefusedException(
        reason, "the checkpoints of " + instance + " were not saved: " + why);
  }
}
