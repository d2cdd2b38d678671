package io.pacekeeper.spring;

import io.pacekeeper.api.internal.ActivationTimer;
import io.pacekeeper.jobs.CurrentRun;
import io.pacekeeper.jobs.JobRun;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * When a job's run is interrupted, cancels the SQL statements that it is executing on PostgreSQL
 * within Spring transactions. Standard JDBC needs the {@code Statement} object for that, but this
 * listener has only the connection. So it uses the PostgreSQL driver's own API, which can cancel
 * whatever a connection is executing.
 *
 * <p>On any database, it also rolls back a transaction during which the run fails by its timeout.
 */
final class JobStatements implements TransactionExecutionListener, BeanPostProcessor {
  private static final Logger LOG = LoggerFactory.getLogger(JobStatements.class);

  /** How long the end of a transaction waits for the answer to a request to cancel. */
  private static final Duration ANSWER = Duration.ofMillis(500);

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    // Spring Boot gives its own transaction manager each listener that is a bean.
    if (bean instanceof ConfigurableTransactionManager transactions
        && !transactions.getTransactionExecutionListeners().contains(this)) {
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

  /**
   * A transaction cannot commit once a request to cancel was sent. Its state on the server would
   * not tell: a savepoint undoes the error, and the driver's autosave sets one for each statement.
   */
  private static final class Watched implements TransactionSynchronization {
    private final JobRun run;
    private final Connection connection;
    private final JobRun.Registration registration;

    /** A transaction that begins after the timeout may clean up, or record the failure. */
    private final boolean beganInTime;

    // Guarded by this.
    private @Nullable CompletableFuture<Boolean> request;
    private boolean committing;
    private boolean completing;
    private boolean over;

    Watched(JobRun run, Connection connection) {
      this.run = run;
      this.connection = connection;
      this.beganInTime = !CurrentRun.hasTimedOut(run);
      this.registration = CurrentRun.watchStatements(this::cancel, this::abort);
    }

    private synchronized void cancel() throws SQLException {
      if (completing || over || (request != null && !request.isDone()) || !isOpenToPostgres()) {
        return;
      }
      PGConnection driver = connection.unwrap(PGConnection.class);
      CompletableFuture<Boolean> answered = new CompletableFuture<>();
      request = answered;
      var _ =
          ActivationTimer.ofNode(run.activation())
              .schedule(Duration.ZERO, () -> send(driver, answered));
    }

    private void send(PGConnection driver, CompletableFuture<Boolean> answered) {
      try {
        driver.cancelQuery();
      } catch (SQLException closed) {
        LOG.debug("job={} has no statement to cancel", run.activation().resource(), closed);
      } finally {
        answered.complete(true);
      }
    }

    private synchronized void abort() throws SQLException {
      if (!over && isOpenToPostgres()) {
        connection.abort(Runnable::run);
        over = true;
        if (request != null) {
          request.complete(true); // It can hit nothing any more, so the run need not wait for it.
        }
        LOG.warn(
            "job={} has closed the connection of its interrupted run", run.activation().resource());
      }
    }

    /** Any other question would make a lazy proxy choose its database, on the wrong thread. */
    private boolean isOpenToPostgres() throws SQLException {
      return !connection.toString().contains("Lazy Connection proxy")
          && !connection.isClosed()
          && connection.isWrapperFor(PGConnection.class);
    }

    @Override
    public void beforeCommit(boolean readOnly) {
      if (readOnly) {
        return;
      }
      synchronized (this) {
        if (request != null || over) {
          throw cannotCommit(null);
        }
        if (beganInTime && CurrentRun.hasTimedOut(run)) {
          // The code in this transaction may have answered the interrupt by returning.
          CurrentRun.throwIfCutShort(run);
        }
        committing = true;
      }
      try {
        // The run's own action may have cancelled one. A commit would then roll back in silence.
        if (CurrentRun.hasLostPermission(run) && isOpenToPostgres()) {
          try (Statement probe = connection.createStatement()) {
            probe.execute("select 1");
          }
        }
      } catch (SQLException e) {
        throw cannotCommit(e);
      }
    }

    /** After an exception of its own family Spring would not roll back. */
    private static RuntimeException cannotCommit(@Nullable SQLException cause) {
      RuntimeException refusal =
          new CancellationException(
              "the interrupted run cannot commit, because one of its statements was cancelled or has failed");
      refusal.initCause(cause);
      return refusal;
    }

    /** Keeps a late request from the commit, and from the next user of the connection. */
    @Override
    public void beforeCompletion() {
      CompletableFuture<Boolean> sent;
      boolean commits;
      synchronized (this) {
        completing = true;
        sent = request;
        commits = committing;
      }
      if (sent != null && (commits || !isAnswered(sent))) {
        try {
          abort();
        } catch (SQLException e) {
          LOG.warn("job={} could not close its connection", run.activation().resource(), e);
        }
      }
    }

    /** Waits through interrupts, because the run has just got one. */
    private static boolean isAnswered(CompletableFuture<Boolean> sent) {
      long until = System.nanoTime() + ANSWER.toNanos();
      boolean interrupted = false;
      try {
        while (true) {
          try {
            return sent.get(until - System.nanoTime(), TimeUnit.NANOSECONDS);
          } catch (InterruptedException e) {
            interrupted = true;
          }
        }
      } catch (ExecutionException | TimeoutException e) {
        return false;
      } finally {
        if (interrupted) {
          Thread.currentThread().interrupt();
        }
      }
    }

    @Override
    public synchronized void afterCompletion(int status) {
      over = true;
      registration.close();
    }
  }
}
