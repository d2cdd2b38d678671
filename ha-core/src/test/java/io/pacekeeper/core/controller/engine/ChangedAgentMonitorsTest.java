package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.controller.engine.TinyHosts.Trouble;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an external agent runs is monitored as the definition in force says. */
class ChangedAgentMonitorsTest {
  private final TinyHosts hosts = new TinyHosts();

  private static Resource.Builder daemon() {
    return Resource.of("daemon", new AgentDefinition("ocf:test:Agent")).stickiness(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMonitorThatIsAddedAfterOrDuringTheProbeRuns(boolean during) {
    hosts.declare(daemon());
    hosts.running.add("daemon@n1");
    if (during) {
      hosts.troubles.put("daemon@n1", Trouble.SLOW);
    }
    hosts.start("n1");

    hosts.declare(daemon().monitor(Duration.ofSeconds(2), Duration.ofSeconds(1)));
    hosts.start("n2");
    hosts.troubles.clear();
    hosts.pass(5);
    assertThat(hosts.calls).isEmpty();

    hosts.troubles.put("daemon@n1", Trouble.STALE);
    hosts.pass(3);
    assertThat(hosts.calls).startsWith("stop daemon@n1");
    assertThat(hosts.state("daemon", "n1").failcount()).isEqualTo(1);
  }
}
