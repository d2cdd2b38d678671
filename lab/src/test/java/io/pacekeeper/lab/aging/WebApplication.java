package io.pacekeeper.lab.aging;

import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.programs.TcpProxy;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.core.ConditionFactory;

/** The life of a WAR whose node has every default, a service and a job. */
public final class WebApplication {
  private static final ConditionFactory SOON =
      await().atMost(Duration.ofSeconds(60)).pollInSameThread().dontCatchUncaughtExceptions();

  private WebApplication() {}

  /** Starts during an outage of the store, works, and closes. */
  public static void live(String address, String server) throws Exception {
    AtomicBoolean ran = new AtomicBoolean();
    try (TcpProxy link = new TcpProxy(server)) {
      link.refuse();
      // As in production, the address names several servers.
      String servers = link.connectString() + "," + link.connectString();
      try (HaNode node =
          RealStore.node(address.replace(server, servers), "web")
              .resource(
                  Resource.whileRunning("ledger", activation -> new CountDownLatch(1).await())
                      .build())
              .resource(
                  Job.fixedRate("report", Duration.ofSeconds(1), run -> ran.set(true)).build())
              .start()) {
        SOON.until(() -> node.connectionProblem().isPresent());
        link.heal();
        SOON.until(() -> node.isActive("ledger") && ran.get());
        SOON.until(() -> ProcessHandle.current().children().findAny().isPresent());
        node.admin().restart("ledger").applyAndWait(Duration.ofSeconds(60));
      }
    }
    deregisterDrivers();
  }

  /** As the manual asks: PostgreSQL's driver registers itself with the JDK. */
  private static void deregisterDrivers() throws SQLException {
    for (Driver driver : Collections.list(DriverManager.getDrivers())) {
      DriverManager.deregisterDriver(driver);
    }
  }
}
