package io.pacekeeper.spring;

import io.pacekeeper.jobs.CurrentRun;
import io.pacekeeper.jobs.JobMethod;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.runtime.annotation.AnnotatedMethod;
import java.sql.Connection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Completes the runs of a job with {@code exactlyOnce} in the transaction of its method. */
final class JobCompletion {
  private JobCompletion() {}

  /** Refuses a method that will have no transaction to write in. */
  static void check(JobMethod job, Class<?> type, ListableBeanFactory beans, boolean ofATest) {
    JobTransaction transaction = JobTransaction.of(job, type, beans).orElse(null);
    if (transaction == null || transaction.readOnly()) {
      throw new IllegalArgumentException(
          job
              + " has exactlyOnce, but begins no transaction that can write: give it a plain @Transactional");
    }
    Optional<String> other =
        transaction.source().flatMap(source -> new DataSourceLogin(source).otherKind());
    if (other.isPresent() && !ofATest) {
      throw new IllegalArgumentException(
          "%s has exactlyOnce, but its transactions are in %s: use the PostgreSQL that holds the cluster, or leave the option out"
              .formatted(job, other.get()));
    }
  }

  /**
   * Calls the method, with the completion before its body.
   *
   * @param completes false for the node of a test, whose store is not the database
   */
  static void call(
      AdvisedBean bean,
      AnnotatedMethod method,
      @Nullable Object[] arguments,
      AdvisedBean.Body body,
      boolean completes)
      throws Throwable {
    JobRun run = Objects.requireNonNull(CurrentRun.get());
    AtomicReference<@Nullable Throwable> thrown = new AtomicReference<>();
    Completed completed = new Completed();
    AdvisedBean.Body completing =
        given -> {
          thrown.set(null);
          Connection connection = connection(method);
          try {
            if (completes) {
              completed.in(connection, run);
            }
            return body.run(given);
          } catch (Throwable e) {
            thrown.set(e);
            // Spring would commit a part of the work on a checked exception, with the completion.
            TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
            throw e;
          }
        };
    try {
      ProvenCall.run(bean, method, arguments, completing);
    } catch (RuntimeException e) {
      // Without a connection the rollback fails, too, and Spring throws only that.
      throw Objects.requireNonNullElse(thrown.get(), e);
    }
  }

  /**
   * Tracks the transaction in which the run's completion was recorded. Spring advice can call the
   * job's method several times. This class records the completion only once in each transaction,
   * and refuses any call after the commit.
   */
  private static final class Completed implements TransactionSynchronization {
    private volatile @Nullable Connection open;
    private volatile boolean committed;

    void in(Connection connection, JobRun run) {
      if (committed) {
        throw CurrentRun.refuseFurtherCall(run);
      } else if (!connection.equals(open)) {
        run.complete(connection);
        open = connection;
        TransactionSynchronizationManager.registerSynchronization(this);
      }
    }

    @Override
    public void afterCompletion(int status) {
      open = null;
      committed = status == STATUS_COMMITTED;
    }
  }

  private static Connection connection(AnnotatedMethod job) {
    List<ConnectionHolder> holders =
        TransactionSynchronizationManager.getResourceMap().values().stream()
            .filter(ConnectionHolder.class::isInstance)
            .map(ConnectionHolder.class::cast)
            .toList();
    if (!TransactionSynchronizationManager.isActualTransactionActive() || holders.size() != 1) {
      throw new IllegalStateException(
          job
              + " with exactlyOnce, but runs in no transaction with one JDBC connection: make it public, and use a transaction manager for JDBC or Hibernate");
    }
    return holders.get(0).getConnection();
  }
}
