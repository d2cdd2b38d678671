package io.pacekeeper.agents.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.controller.AgentResult;
import io.pacekeeper.core.controller.AgentResult.Found;
import io.pacekeeper.core.controller.AgentResult.Recovery;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.runtime.external.AgentFailure;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A probe meets what an earlier JVM has started with other parameters. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "agents need Linux")
class FormerParametersTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"0,OUTDATED,old", "8,OUTDATED_PROMOTED,old", "7,STOPPED,new"})
  void itStopsNothing(int code, Found found, String lastProbed) throws Exception {
    try (ScriptedHost host = new ScriptedHost(folder)) {
      assertThat(probe(host, code)).isEqualTo(found);
      assertThat(host.lines("calls"))
          .endsWith("monitor db " + lastProbed)
          .noneMatch(call -> call.startsWith("stop"));
    }
  }

  @Test
  void aFailureDoesNotBanTheNewParameters() {
    try (ScriptedHost host = new ScriptedHost(folder)) {
      assertThatThrownBy(() -> probe(host, 6))
          .isInstanceOfSatisfying(
              AgentFailure.class,
              e -> assertThat(e.result()).isEqualTo(new AgentResult(Found.FAILED, Recovery.HERE)));
    }
  }

  private static Found probe(ScriptedHost host, int code) throws Exception {
    AgentDefinition agent = host.install("ocf:test:Agent", "[ $1 != monitor ] || exit " + code);
    host.run(Resource.of("db", agent.with("ip", "old")).promotable(clone -> {}), Operation.START);
    host.close();
    return host.run(
        Resource.of("db", agent.with("ip", "new")).promotable(clone -> {}), new Callback.Probe());
  }
}
