package io.pacekeeper.spring;

import io.pacekeeper.api.NodeObserver;
import java.sql.Connection;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Rolls back what a run leaves open. Its thread ends, so each such run would cost a connection. */
final class ForgottenTransactions implements NodeObserver {
  private static final Logger LOG = LoggerFactory.getLogger(ForgottenTransactions.class);

  @Override
  public Running runBegins(String job) {
    return (outcome, thrown) -> {
      for (Object resource : TransactionSynchronizationManager.getResourceMap().values()) {
        if (resource instanceof ConnectionHolder holder && holder.getConnectionHandle() != null) {
          rollBack(job, holder);
        }
      }
    };
  }

  private static void rollBack(String job, ConnectionHolder holder) {
    LOG.warn(
        "job={} has left a transaction open, which is rolled back: end it before the run ends",
        job);
    try (Connection connection = holder.getConnection()) {
      connection.rollback();
    } catch (SQLException e) {
      LOG.warn("job={} could not roll back its transaction", job, e);
    }
  }
}
