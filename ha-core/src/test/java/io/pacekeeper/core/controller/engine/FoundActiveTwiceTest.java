package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.MultipleActive;
import io.pacekeeper.api.Resource;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Somebody has started a daemon on two hosts, outside the cluster. */
class FoundActiveTwiceTest {
  private final TinyHosts hosts = new TinyHosts();

  private void findItTwice(MultipleActive response) {
    hosts.declare(
        Resource.of("mail", new AgentDefinition("ocf:test:Agent")).multipleActive(response));
    hosts.running.addAll(List.of("mail@n1", "mail@n2"));
    hosts.start("n1", "n2");
  }

  @Test
  void itIsRestartedOnceByDefault() {
    findItTwice(MultipleActive.STOP_START);

    assertThat(hosts.calls).contains("stop mail@n1", "stop mail@n2");
    assertThat(hosts.running).hasSize(1);
  }

  @Test
  void stopOnlyKeepsItStopped() {
    findItTwice(MultipleActive.STOP_ONLY);

    assertThat(hosts.running).isEmpty();
    assertThat(hosts.view().status().toText()).contains("multiple-active is stop-only");
  }

  @Test
  void blockLeavesItAlone() {
    findItTwice(MultipleActive.BLOCK);

    assertThat(hosts.running).containsExactly("mail@n1", "mail@n2");
    assertThat(hosts.warnings()).anyMatch(one -> one.contains("mail is active on n1, n2"));
  }
}
