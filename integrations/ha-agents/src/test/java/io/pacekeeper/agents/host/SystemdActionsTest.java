package io.pacekeeper.agents.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.agents.SystemdUnit;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.controller.AgentResult.Found;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.runtime.external.AgentFailure;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A script stands in for systemctl. */
class SystemdActionsTest {
  @TempDir Path folder;
  private ScriptedHost host;

  @BeforeEach
  void open() {
    host = new ScriptedHost(folder);
  }

  @AfterEach
  void close() {
    host.close();
  }

  @ParameterizedTest
  @CsvSource({
    "loaded,active,STARTED",
    "loaded,inactive,STOPPED",
    "loaded,failed,STOPPED",
    "not-found,inactive,MISSING",
    "masked,inactive,MISSING",
    "not-found,active,STARTED"
  })
  void aProbeReadsTheStateOfTheUnit(String load, String active, Found found) throws Exception {
    assertThat(host.run(unit(load, active, ""), new Callback.Probe())).isEqualTo(found);
  }

  @ParameterizedTest
  @CsvSource({"START,inactive,''", "STOP,active,''", "STOP,deactivating,''", "STOP,inactive,17"})
  void theStateDecidesAndNotTheExitStatus(Operation operation, String active, String job) {
    assertThatThrownBy(() -> host.run(unit("loaded", active, job), operation))
        .isInstanceOf(AgentFailure.class);
  }

  @Test
  void aUnitIsStartedAndStopped() throws Exception {
    host.run(unit("loaded", "active", ""), Operation.START);
    host.run(unit("loaded", "inactive", ""), Operation.STOP);

    assertThat(host.lines("calls")).containsExactly("start", "show", "stop", "show");
  }

  private Resource.Builder unit(String load, String active, String job) throws IOException {
    host.install(
        "systemd:web",
        "echo LoadState=%s; echo ActiveState=%s; echo Job=%s".formatted(load, active, job));
    return Resource.of("web", SystemdUnit.of("web.service"));
  }
}
