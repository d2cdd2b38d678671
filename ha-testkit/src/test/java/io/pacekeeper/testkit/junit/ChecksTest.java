package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What the monitor of {@code whileOpen} notices. */
class ChecksTest {
  @AutoClose private final TestCluster cluster = TestCluster.inMemory(1);
  private final List<Ledger> opened = new CopyOnWriteArrayList<>();

  private final class Ledger implements AutoCloseable {
    volatile boolean works = true;

    Ledger() {
      opened.add(this);
    }

    @Override
    public void close() {
      works = false;
    }
  }

  private void start(Resource.Builder ledger) {
    cluster.start(node -> node.resource(ledger.build()));
    cluster.awaitActive("ledger");
  }

  @Test
  void aCheckAloneHasABrokenObjectReplaced() {
    start(Resource.whileOpen("ledger", activation -> new Ledger(), ledger -> ledger.works));

    opened.get(0).works = false;
    cluster.advance(ofSeconds(30));

    assertThat(opened).extracting(ledger -> ledger.works).containsExactly(false, true);
  }
}
