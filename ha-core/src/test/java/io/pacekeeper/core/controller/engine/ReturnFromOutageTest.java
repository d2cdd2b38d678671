package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.TinyPeers.monitored;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All sessions have expired during an outage, and the DC n1 is back before n5. */
@Tag("slow")
class ReturnFromOutageTest {
  private final TinyPeers peers =
      new TinyPeers(
          5,
          List.of(
              monitored("db").prefers("n5", 100),
              monitored("app").after("db").prefers("n1", 100),
              monitored("other").prefers("n4", 100)));
  private final Map<String, Long> before = peers.running();

  @Test
  void whatDependsOnALateNodeIsNotRestarted() {
    allButOneReturn();
    peers.pass(10);
    peers.node("n5").beginSession();
    peers.pass(2);

    assertThat(peers.running()).hasSize(3).isEqualTo(before);
  }

  @Test
  void aNodeThatWasLostMeanwhileIsWaitedForOnlyOneLease() {
    allButOneReturn();
    peers.node("n5").kill();
    peers.pass(3.5);

    assertThat(peers.running()).hasSize(3);
  }

  @Test
  void theStatusSaysThatANodeWithoutASessionMayRunOnPromises() {
    peers.cutOff("n5");
    peers.pass(10);

    assertThat(peers.status().warnings()).anyMatch(text -> text.contains("promises"));
  }

  private void allButOneReturn() {
    peers.cutOff("n1", "n2", "n3", "n4", "n5");
    peers.pass(10);
    List.of("n1", "n2", "n3", "n4").forEach(node -> peers.node(node).beginSession());
  }
}
