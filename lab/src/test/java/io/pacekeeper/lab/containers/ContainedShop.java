package io.pacekeeper.lab.containers;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.time.Duration.ofMinutes;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * An application with a service, and a daily job whose run does not end. It keeps every default,
 * unless one of these settings is given besides {@code store} and {@code cluster}:
 *
 * <ul>
 *   <li>{@code lease}, such as {@code PT4S};
 *   <li>{@code peers}, for a peer port;
 *   <li>{@code only}: {@code service}, {@code run}, or {@code idle} for a job whose run returns.
 * </ul>
 */
final class ContainedShop {
  static final String JOINED = "JOINED";
  static final String SERVICE = "SERVICE";
  static final String JOB = "JOB";
  static final String RUN = "RUN";

  private static final long BEAT_NANOS = Duration.ofMillis(20).toNanos();

  private ContainedShop() {}

  public static void main(String[] args) {
    Stalls.await(Path.of(System.getProperty("stalls")));
    join(builder(System::getProperty).node("one"), System::getProperty, System.out::println)
        .whenClosed()
        .toCompletableFuture()
        .join();
  }

  static NodeBuilder<?> builder(UnaryOperator<String> settings) {
    String store = settings.apply("store");
    NodeBuilder<?> builder =
        store.startsWith("jdbc:") ? PostgresNode.builder(store) : ZooKeeperNode.builder(store);
    if (settings.apply("lease") != null) {
      builder.lease(Duration.parse(settings.apply("lease")));
    }
    if (settings.apply("peers") != null) {
      builder.peerPort(0).peerBindAddress("127.0.0.1");
    }
    return builder.cluster(settings.apply("cluster"));
  }

  /**
   * Joins, and tells the monotonic times at which the node joins, the service works, and the job
   * starts or runs.
   */
  static HaNode join(
      NodeBuilder<?> builder, UnaryOperator<String> settings, Consumer<String> lines) {
    Consumer<String> note = word -> lines.accept(word + " " + System.nanoTime());
    String only = settings.apply("only");
    if (only == null || only.equals("service")) {
      builder.resource(Resource.whileRunning("ledger", _ -> work(SERVICE, note)).build());
    }
    if (!"service".equals(only)) {
      builder.resource(
          Job.fixedRate(
                  "report",
                  Duration.ofDays(1),
                  _ -> {
                    note.accept(RUN);
                    if (!"idle".equals(only)) {
                      work(RUN, note);
                    }
                  })
              .build());
    }
    HaNode node = builder.join();
    note.accept(JOINED);
    if (!"service".equals(only)) {
      Thread.ofPlatform().daemon().start(() -> noteJob(node, note));
    }
    return node;
  }

  private static void noteJob(HaNode node, Consumer<String> note) {
    try {
      if (node.awaitActive("report", ofMinutes(20))) {
        note.accept(JOB);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Works until it is interrupted. It never asks for its lease, and survives a full heap. */
  private static void work(String word, Consumer<String> note) throws InterruptedException {
    byte[] withoutTime = (word + " 0\n").getBytes(US_ASCII);
    System.out.write(withoutTime, 0, 0); // Its first call needs the heap.
    while (!Thread.interrupted()) {
      try {
        note.accept(word);
      } catch (OutOfMemoryError e) {
        System.out.write(withoutTime, 0, withoutTime.length);
      }
      LockSupport.parkNanos(BEAT_NANOS);
    }
    throw new InterruptedException();
  }
}
