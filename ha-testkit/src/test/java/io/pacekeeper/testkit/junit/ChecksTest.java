package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Resource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What the monitor of {@code whileOpen} notices, with and without a check. */
class ChecksTest {
  @AutoClose private final TestCluster cluster = TestCluster.inMemory(1);
  private final List<Ledger> opened = new CopyOnWriteArrayList<>();
  private final List<String> warnings = new CopyOnWriteArrayList<>();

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
    cluster.start(
        node ->
            node.resource(ledger.build())
                .listener(
                    event -> {
                      if (event instanceof ClusterEvent.Warned warned
                          && warned.warning().contains("monitor")) {
                        warnings.add(warned.warning());
                      }
                    }));
    cluster.awaitActive("ledger");
  }

  private Resource.Builder unchecked(String id) {
    return Resource.whileOpen(id, activation -> new Ledger());
  }

  @Test
  void aCheckAloneHasABrokenObjectReplaced() {
    start(Resource.whileOpen("ledger", activation -> new Ledger(), ledger -> ledger.works));

    opened.get(0).works = false;
    cluster.advance(ofSeconds(30));

    assertThat(opened).extracting(ledger -> ledger.works).containsExactly(false, true);
    assertThat(warnings).isEmpty();
  }

  @Test
  void aMonitorWithoutACheckIsWarnedOfOnceAndLeavesTheHealthAlone() {
    start(unchecked("ledger").monitor(ofSeconds(10), ofSeconds(5)));
    cluster.advance(ofSeconds(30));

    assertThat(warnings)
        .containsExactly(
            "the monitor of ledger checks nothing: give whileOpen a check as its third argument");
    assertThat(cluster.node("node1").status().health().name()).isEqualTo("HEALTHY");
  }

  @Test
  void aServiceThatIsAddedLaterIsWarnedOfToo() {
    start(unchecked("ledger"));

    cluster.node("node1").add(unchecked("mail").monitor(ofSeconds(10), ofSeconds(5)).build());
    cluster.awaitActive("mail");

    assertThat(warnings).singleElement().asString().startsWith("the monitor of mail checks");
  }
}
