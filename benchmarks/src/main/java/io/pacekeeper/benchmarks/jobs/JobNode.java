package io.pacekeeper.benchmarks.jobs;

import io.pacekeeper.jobs.Job;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/** One JVM with jobs. It ends in order when it gets a line, or when its input ends. */
public final class JobNode {
  /** How long each library waits for a silent node. */
  static final Duration PATIENCE = Duration.ofSeconds(10);

  static final int MANY = 1000;
  private static final int WORK_MILLIS = 300;

  /** What the JVM runs: one job every second, or many once a minute. */
  enum Setup {
    PACEKEEPER,
    SHEDLOCK,
    DB_SCHEDULER,
    SPREAD,
    AT_ONCE
  }

  private JobNode() {}

  /** Takes the setup, the node's name, the journal and the ZooKeeper servers. */
  public static void main(String[] args) throws Exception {
    Setup setup = Setup.valueOf(args[0]);
    String name = args[1];
    Journal journal = new Journal(Path.of(args[2]));
    ZooKeeperNode.Builder node =
        ZooKeeperNode.builder(args[3]).cluster(setup.name()).node(name).lease(PATIENCE);
    Consumer<Instant> tick = due -> journal.work(name, "tick", due, WORK_MILLIS);
    AutoCloseable running =
        switch (setup) {
          case SHEDLOCK -> Peers.shedLock(tick);
          case DB_SCHEDULER -> Peers.dbScheduler(tick);
          case PACEKEEPER ->
              node.resource(
                      Job.cron("tick", "* * * * * *", run -> tick.accept(run.dueTime()))
                          .catchUp(1000)
                          .build())
                  .join();
          case SPREAD, AT_ONCE -> {
            for (int i = 0; i < MANY; i++) {
              String id = "job" + i;
              String cron = (setup == Setup.SPREAD ? i % 60 : 0) + " * * * * *";
              node.resource(
                  Job.cron(id, cron, run -> journal.work(name, id, run.dueTime(), 0)).build());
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
