package io.pacekeeper.lab.containers;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Process 1 ends only when it is thawed, and its threads wake up together with the timer's signal.
 * This test counts in how many of 100 thaws one of them still writes. Half of the pauses are by
 * SIGSTOP, and half by the cgroup freezer.
 */
@Tag("thorough")
@Isolated
@EnabledOnOs(value = OS.LINUX, disabledReason = "containers need Linux")
class ThawTest {
  private static final int THAWS = 100;
  private static final int WRITERS = 50;
  private static final Duration LEASE = ofSeconds(2);
  private static final String WRITE = "WRITE\n";

  @TempDir Path folder;

  @Test
  @Timeout(1_200)
  void hardlyAnyThawLetsAWriteThrough() throws Exception {
    Container.assumePossible();
    Container.assumeFreezer();
    int late = 0;
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      zooKeeper.start();
      for (int thaw = 0; thaw < THAWS; thaw++) {
        late += writesLate(zooKeeper.connectString(), thaw) ? 1 : 0;
      }
    }
    System.out.println("RESULT thaws=" + THAWS + " with_late_writes=" + late);
    // Linux does not promise zero. With the watchdog thread alone, nearly every thaw is late.
    assertThat(late).isLessThanOrEqualTo(2);
  }

  private boolean writesLate(String store, int thaw) throws Exception {
    List<String> command =
        ChildJvm.command(List.of(), Writers.class.getName(), store, "shop" + thaw);
    try (Container container = new Container(command, "", folder.resolve("output" + thaw))) {
      Trial.within(ofMinutes(1))
          .failFast(container::hasEnded)
          .until(() -> container.output().contains(WRITE));
      if (thaw % 2 == 0) {
        container.pause();
      } else {
        container.freeze();
      }
      Trial.pass(LEASE);
      long before = container.written();

      container.resume();

      assertThat(container.awaitEnd()).isEqualTo(47);
      return container.outputAfter(before).contains(WRITE);
    }
  }

  /** Its service has many threads, each of which writes every millisecond. */
  static final class Writers {
    private Writers() {}

    public static void main(String[] args) {
      ZooKeeperNode.builder(args[0])
          .cluster(args[1])
          .node("one")
          .lease(LEASE)
          .startupDelay(Duration.ZERO)
          .warmup(false)
          .resource(Resource.whileOpen("ledger", _ -> startWriters()).build())
          .join()
          .whenClosed()
          .toCompletableFuture()
          .join();
    }

    private static AutoCloseable startWriters() {
      for (int i = 0; i < WRITERS; i++) {
        Thread.ofPlatform().daemon().start(Writers::write);
      }
      return () -> Thread.currentThread().join();
    }

    private static void write() {
      FileOutputStream out = new FileOutputStream(FileDescriptor.out);
      byte[] line = WRITE.getBytes(US_ASCII);
      try {
        while (true) {
          out.write(line);
          LockSupport.parkNanos(1_000_000);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
