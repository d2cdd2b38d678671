package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.programs.TcpProxy;
import java.sql.Connection;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run whose claim a promotion has lost. */
class PromotedRunTest extends OnPostgres {
  @Test
  @Tag("thorough")
  void itsDueTimeCommitsOnce() throws Exception {
    sql("create table charge (due text)");
    PostgresServer replica = closing(server.newReplica());
    String both = through(server.address() + "," + replica.address()) + "&targetServerType=primary";
    AtomicBoolean armed = new AtomicBoolean();
    AtomicBoolean promoted = new AtomicBoolean();
    Job job =
        Job.fixedRate(
                "billing",
                Duration.ofSeconds(25),
                run -> {
                  boolean fails = armed.getAndSet(false);
                  if (fails) {
                    server.crash();
                    replica.start();
                    replica.promote();
                  }
                  try (Connection work = transaction(both)) {
                    run.complete(work);
                    work.createStatement()
                        .execute("insert into charge values ('" + run.dueTime() + "')");
                    work.commit();
                  } finally {
                    promoted.compareAndSet(false, fails);
                  }
                })
            .exactlyOnce(true)
            .catchUp(1000);
    TcpProxy late = closing(new TcpProxy(replica.address()));
    late.refuse(); // The application finds the new primary before its node does.
    HaNode node =
        closing(
            node(through(server.address() + "," + late.connectString()), "a")
                .lease(Duration.ofSeconds(12))
                .resource(job.build())
                .join());
    soon().until(() -> node.isActive("billing"));
    node.admin().setProperty("max-lease", "12s").apply();
    String copy = through(replica.address());
    soon()
        .during(Duration.ofMillis(500))
        .until(() -> !PostgresServer.query(copy, "table charge").isEmpty());
    replica.stop();
    armed.set(true);
    soon().untilTrue(promoted);
    late.heal();
    node.close();
    closing(node(copy, "b").lease(Duration.ofSeconds(12)).resource(job.build()).join());
    soon().until(() -> PostgresServer.query(copy, "table charge").size() > 2);
    assertThat(PostgresServer.query(copy, "table charge")).doesNotHaveDuplicates();
  }
}
