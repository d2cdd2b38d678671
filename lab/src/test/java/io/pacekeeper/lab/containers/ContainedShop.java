package io.pacekeeper.lab.containers;

import static java.time.Duration.ofMinutes;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.time.Duration;
import java.util.function.Consumer;

/** An application with the defaults, a service, and a daily job whose run does not end. */
final class ContainedShop {
  static final String SERVICE = "SERVICE";
  static final String JOB = "JOB";
  static final String RUN = "RUN";

  private ContainedShop() {}

  public static void main(String[] args) {
    NodeBuilder<?> builder =
        builder(System.getProperty("store"), System.getProperty("cluster")).node("one");
    join(builder, System.out::println).whenClosed().toCompletableFuture().join();
  }

  static NodeBuilder<?> builder(String store, String cluster) {
    return store.startsWith("jdbc:")
        ? PostgresNode.builder(store).cluster(cluster)
        : ZooKeeperNode.builder(store).cluster(cluster);
  }

  /**
   * Joins, and tells the monotonic times at which the service works, and the job starts or runs.
   */
  static HaNode join(NodeBuilder<?> builder, Consumer<String> lines) {
    Consumer<String> note = word -> lines.accept(word + " " + System.nanoTime());
    Resource service =
        Resource.whileOpen(
                "ledger",
                activation -> {
                  Thread writer = background(() -> work(activation, SERVICE, note));
                  return () -> {
                    writer.interrupt();
                    writer.join();
                  };
                })
            .build();
    builder.resource(service);
    builder.resource(
        Job.fixedRate("report", Duration.ofDays(1), run -> work(run.activation(), RUN, note))
            .build());
    HaNode node = builder.join();
    background(() -> {
      if (node.awaitActive("report", ofMinutes(20))) {
        note.accept(JOB);
      }
    });
    return node;
  }

  private static void work(Activation activation, String word, Consumer<String> note)
      throws InterruptedException {
    while (true) {
      note.accept(word);
      activation.timer().pause(Duration.ofMillis(50));
    }
  }

  private interface Task {
    void run() throws InterruptedException;
  }

  private static Thread background(Task task) {
    Thread thread =
        new Thread(() -> {
          try {
            task.run();
          } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
          }
        });
    thread.setDaemon(true);
    thread.start();
    return thread;
  }
}
