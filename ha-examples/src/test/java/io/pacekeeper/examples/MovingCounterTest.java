package io.pacekeeper.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MovingCounterTest {
  @Test
  void aClientSeesEveryNumberOnceWhileTheCounterMoves(@TempDir Path folder) {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder)) {
      zooKeeper.start();
      try (HaNode first = join(zooKeeper, "node1");
          HaNode second = join(zooKeeper, "node2")) {
        List<Long> numbers = new CopyOnWriteArrayList<>();
        for (int move = 0; move < 3; move++) {
          await()
              .atMost(Duration.ofSeconds(30))
              .until(() -> first.isActive("counter") || second.isActive("counter"));
          HaNode from = first.isActive("counter") ? first : second;
          HaNode to = from.equals(first) ? second : first;
          numbers.add(MovingCounter.next(first));
          from.release("counter");
          await()
              .atMost(Duration.ofSeconds(30))
              .pollInterval(Duration.ofMillis(1))
              .until(() -> numbers.add(MovingCounter.next(first)) && to.isActive("counter"));
        }
        numbers.add(MovingCounter.next(first));
        assertThat(numbers).isEqualTo(LongStream.rangeClosed(1, numbers.size()).boxed().toList());
      }
    }
  }

  private static HaNode join(EmbeddedZooKeeper zooKeeper, String name) {
    return ZooKeeperNode.builder(zooKeeper.connectString())
        .cluster("shop")
        .node(name)
        .companion(Companion.OFF)
        .resource(new MovingCounter())
        .join();
  }
}
