package io.pacekeeper.benchmarks.jobs;

import io.pacekeeper.api.Companion;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** One JVM with jobs. It ends in order when it gets a line, or when its input ends. */
public final class JobNode {
  /** How long each library waits for a silent node. */
  static final Duration PATIENCE = Duration.ofSeconds(10);

  static final int FEW = 3;
  static final int MANY = 1000;
  private static final int WORK_MILLIS = 300;

  /** What the JVM runs: one job every second, many once a minute, or some that are not due. */
  enum Setup {
    PACEKEEPER,
    POSTGRESQL,
    SHEDLOCK,
    DB_SCHEDULER,
    SPREAD,
    AT_ONCE,
    POSTGRESQL_SPREAD,
    POSTGRESQL_AT_ONCE,
    SHEDLOCK_AT_ONCE,
    DB_SCHEDULER_AT_ONCE,
    POSTGRESQL_IDLE_FEW,
    POSTGRESQL_IDLE_MANY;

    /** Returns whether it is Pacekeeper with its cluster in PostgreSQL. */
    boolean isOnPostgres() {
      return name().startsWith(POSTGRESQL.name());
    }

    boolean isSpread() {
      return this == SPREAD || this == POSTGRESQL_SPREAD;
    }

    boolean isIdle() {
      return this == POSTGRESQL_IDLE_FEW || this == POSTGRESQL_IDLE_MANY;
    }

    int jobs() {
      return switch (this) {
        case PACEKEEPER, POSTGRESQL, SHEDLOCK, DB_SCHEDULER -> 1;
        case POSTGRESQL_IDLE_FEW -> FEW;
        default -> MANY;
      };
    }
  }

  private JobNode() {}

  /** Takes the setup, the node's name, the journal and the store's address. */
  public static void main(String[] args) throws Exception {
    Setup setup = Setup.valueOf(args[0]);
    String name = args[1];
    Journal journal = new Journal(Path.of(args[2]));
    NodeBuilder<?> node =
        setup.isOnPostgres() ? PostgresNode.builder(args[3]) : ZooKeeperNode.builder(args[3]);
    node.cluster(setup.name()).node(name);
    if (!setup.isIdle()) {
      node.lease(PATIENCE);
    }
    Consumer<Instant> tick = due -> journal.work(name, "tick", due, WORK_MILLIS);
    List<String> many = IntStream.range(0, MANY).mapToObj(i -> "job" + i).toList();
    BiConsumer<String, Instant> briefRun = (job, due) -> journal.work(name, job, due, 0);
    AutoCloseable running =
        switch (setup) {
          case SHEDLOCK -> Peers.shedLock(tick);
          case DB_SCHEDULER -> Peers.dbScheduler(tick);
          case SHEDLOCK_AT_ONCE -> CrowdedPeers.shedLock(many, briefRun);
          case DB_SCHEDULER_AT_ONCE -> CrowdedPeers.dbScheduler(many, briefRun);
          case PACEKEEPER, POSTGRESQL ->
              node.resource(
                      Job.cron("tick", "* * * * * *", run -> tick.accept(run.dueTime()))
                          .catchUp(1000)
                          .build())
                  .join();
          case POSTGRESQL_IDLE_FEW, POSTGRESQL_IDLE_MANY -> {
            String inHalfAYear =
                "0 0 0 1 %s *"
                    .formatted(YearMonth.now(ZoneOffset.UTC).plusMonths(6).getMonthValue());
            for (int i = 0; i < setup.jobs(); i++) {
              node.resource(Job.cron("job" + i, inHalfAYear, run -> {}).build());
            }
            yield node.companion(Companion.REQUIRED).clusterProperty("min-members", "3").join();
          }
          case SPREAD, AT_ONCE, POSTGRESQL_SPREAD, POSTGRESQL_AT_ONCE -> {
            for (int i = 0; i < MANY; i++) {
              String id = many.get(i);
              String cron = (setup.isSpread() ? i % 60 : 0) + " * * * * *";
              node.resource(Job.cron(id, cron, run -> briefRun.accept(id, run.dueTime())).build());
            }
            yield node.clusterProperty("min-members", "3").join();
          }
        };
    System.out.println("ready");
    System.in.read();
    running.close();
    System.exit(0);
  }
}
