package io.pacekeeper.spring;

import io.pacekeeper.api.Activation;
import io.pacekeeper.jobs.CurrentRun;
import io.pacekeeper.jobs.JobRun;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Cancels the statements of an interrupted run in its transactions on PostgreSQL. Without a proxy
 * for the data source only the connection is known, and JDBC itself can cancel nothing by that.
 */
final class JobStatements implements TransactionExecutionListener, BeanPostProcessor {
  private static final Logger LOG = LoggerFactory.getLogger(JobStatements.class);

  /** A request that arrives between two statements has no effect. */
  private static final Duration AGAIN = Duration.ofSeconds(1);

  private static final Duration LOOK_AT_LEASE = Duration.ofMillis(100);

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof ConfigurableTransactionManager transactions) {
      List<TransactionExecutionListener> all =
          new ArrayList<>(transactions.getTransactionExecutionListeners());
      all.add(this);
      transactions.setTransactionExecutionListeners(all);
    }
    return bean;
  }

  @Override
  public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
    JobRun run = CurrentRun.get();
    if (run == null
        || failure != null
        || !transaction.isNewTransaction()
        || !TransactionSynchronizationManager.isSynchronizationActive()) {
      return;
    }
    for (Object resource : TransactionSynchronizationManager.getResourceMap().values()) {
      if (resource instanceof ConnectionHolder holder && holder.getConnectionHandle() != null) {
        watch(run, holder);
      }
    }
  }

  private static void watch(JobRun run, ConnectionHolder holder) {
    try {
      TransactionSynchronizationManager.registerSynchronization(
          new Watched(run, holder.getConnection()));
    } catch (RuntimeException e) {
      // An exception here would leave the transaction open.
      LOG.debug("job={} has a connection that cannot be cancelled", run.activation().resource(), e);
    }
  }

  /** It keeps a late request from the commit, and from the next user of the connection. */
  private static final class Watched implements TransactionSynchronization {
    private final JobRun run;
    private final Connection connection;
    private final JobRun.Registration registration;

    // Guarded by this.
    private boolean cancelling;
    private boolean completing;
    private boolean over;

    Watched(JobRun run, Connection connection) {
      this.run = run;
      this.connection = connection;
      // A transaction that begins after the interrupt gets a moment to clean up.
      Duration delay = run.activation().isValid() ? Duration.ZERO : AGAIN;
      this.registration =
          run.onCancel(
              () -> {
                cancelAfter(delay);
                watchLease();
              });
    }

    private void cancelAfter(Duration delay) {
      var unused = run.activation().timer().schedule(delay, this::cancel);
    }

    private void cancel() {
      synchronized (this) {
        if (completing || over) {
          return;
        }
        cancelling = true;
      }
      try {
        if (isOpenToPostgres()) {
          connection.unwrap(PGConnection.class).cancelQuery();
        }
        cancelAfter(AGAIN);
      } catch (SQLException e) {
        LOG.warn("job={} could not cancel its statement", run.activation().resource(), e);
      } finally {
        synchronized (this) {
          cancelling = false;
          notifyAll();
        }
      }
    }

    /**
     * Waits for a request that is under way, which the driver's {@code cancelSignalTimeout} ends.
     */
    private synchronized void awaitCancel() {
      boolean interrupted = false;
      while (cancelling && !over) {
        try {
          wait();
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }

    /**
     * A silent database ends the lease of a cluster in it, and answers no cancel. That must not
     * halt the JVM.
     */
    private synchronized void watchLease() {
      if (over) {
        return;
      }
      Activation own = run.activation();
      Optional<Duration> budget =
          own.untilForcedStop().isZero() ? own.stopTimeLeft() : Optional.empty();
      var unused =
          budget.isPresent()
              ? own.timer().schedule(budget.get().dividedBy(2), this::abort)
              : own.timer().schedule(LOOK_AT_LEASE, this::watchLease);
    }

    private synchronized void abort() {
      try {
        if (!over && isOpenToPostgres()) {
          connection.abort(Runnable::run);
          over = true;
          notifyAll();
        }
      } catch (SQLException e) {
        LOG.warn("job={} could not close its connection", run.activation().resource(), e);
      }
    }

    /** Any other question would make a lazy proxy choose its database, on the wrong thread. */
    private boolean isOpenToPostgres() throws SQLException {
      return !connection.toString().contains("Lazy Connection proxy")
          && connection.isWrapperFor(PGConnection.class);
    }

    /** After a cancelled statement PostgreSQL answers a commit with a rollback, and no error. */
    @Override
    public void beforeCommit(boolean readOnly) {
      awaitCancel();
      try {
        if (!readOnly && !run.activation().isValid() && isOpenToPostgres()) {
          try (Statement probe = connection.createStatement()) {
            probe.execute("select 1");
          }
        }
      } catch (SQLException e) {
        throw new UnexpectedRollbackException(
            "the interrupted run cannot commit, because one of its statements was cancelled or has failed",
            e);
      }
    }

    @Override
    public synchronized void beforeCompletion() {
      completing = true;
      awaitCancel();
    }

    @Override
    public synchronized void afterCompletion(int status) {
      over = true;
      registration.close();
    }
  }
}
