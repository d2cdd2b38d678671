package io.pacekeeper.spring.adapter;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;

/**
 * A container's transaction manager. A container begins a transaction before it has a message, so
 * only one with a call of the listener stays inside the gate, until it has ended.
 */
final class GatedTransactions implements PlatformTransactionManager {
  private final PlatformTransactionManager transactions;
  private final Gate gate;
  private final Set<Thread> inside = ConcurrentHashMap.newKeySet();

  GatedTransactions(PlatformTransactionManager transactions, Gate gate) {
    this.transactions = transactions;
    this.gate = gate;
  }

  /** Call this inside the gate, in a transaction. */
  void stayInside() {
    if (inside.add(Thread.currentThread())) {
      gate.enter();
    }
  }

  @Override
  public TransactionStatus getTransaction(@Nullable TransactionDefinition definition) {
    return transactions.getTransaction(definition);
  }

  @Override
  public void commit(TransactionStatus status) {
    end(() -> transactions.commit(status));
  }

  @Override
  public void rollback(TransactionStatus status) {
    end(() -> transactions.rollback(status));
  }

  private void end(Runnable how) {
    try {
      how.run();
    } finally {
      if (inside.remove(Thread.currentThread())) {
        gate.leave();
      }
    }
  }
}
