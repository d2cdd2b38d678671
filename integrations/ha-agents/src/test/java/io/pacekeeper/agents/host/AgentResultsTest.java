package io.pacekeeper.agents.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.api.fencing.PowerState;
import io.pacekeeper.core.controller.AgentResult;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.runtime.external.AgentFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each way in which a program or a file can fail. None of these tests needs root, or minds it. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "agents need Linux")
class AgentResultsTest {
  private static final String AGENT = "ocf:test:Agent";
  private static final String FENCE =
      "grep -q metadata && { echo '<resource-agent><parameters><parameter name=\"plug\"/></parameters></resource-agent>'; exit; }; ";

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
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          exit 0     | START PROMOTE DEMOTE MONITOR STOP | running, but not promoted   | HERE
          exit 1     | ''                                | error                       | HERE
          exit 2     | ''                                | invalid parameter           | ELSEWHERE
          exit 3     | MONITOR PRIMARY                   | not implemented             | ELSEWHERE
          exit 4     | ''                                | permission denied           | ELSEWHERE
          exit 5     | ''                                | not installed               | ELSEWHERE
          exit 6     | ''                                | not configured              | NOWHERE
          exit 7     | DEMOTE STOP                       | not running                 | HERE
          exit 8     | PRIMARY                           | promoted, but should not be | HERE
          exit 9     | ''                                | promoted, but failed        | HERE
          exit 190   | START PROMOTE DEMOTE MONITOR STOP | degraded                    | HERE
          exit 191   | PRIMARY                           | degraded                    | HERE
          exit 127   | ''                                | exit status 127             | HERE
          kill -9 $$ | ''                                | exit status 137             | HERE
          """)
  @Tag("slow")
  void eachStatusSatisfiesOnlyItsActions(
      String end, String satisfied, String reason, AgentResult.Recovery recovery) throws Exception {
    Resource.Builder web = web("[ $1 = validate-all ] || " + end);
    List<String> succeeded = new ArrayList<>();

    for (String action : List.of("START", "PROMOTE", "DEMOTE", "MONITOR", "PRIMARY", "STOP")) {
      try {
        if (action.equals("PRIMARY")) {
          host.run(web, Operation.MONITOR, null, Role.PROMOTED);
        } else {
          host.run(web, Operation.valueOf(action));
        }
        succeeded.add(action);
      } catch (AgentFailure e) {
        assertThat(e).as(action).hasMessage(reason);
        assertThat(e.result().recovery()).as(action).isEqualTo(recovery);
      }
    }

    assertThat(String.join(" ", succeeded)).isEqualTo(satisfied);
    assertThat(new ActiveList(list()).get("web") == null).isEqualTo(succeeded.contains("STOP"));
  }

  @ParameterizedTest
  @EnumSource(Operation.class)
  void whatHasTimedOutMayStillBeActive(Operation operation) throws Exception {
    host.run(web(""), Operation.START);
    host.timeout = Duration.ofMillis(50);
    Resource.Builder web = web("sleep 600").stop(host.timeout, OnFail.BLOCK);

    assertThatThrownBy(() -> host.run(web, operation)).hasMessage("timed out");

    assertThat(new ActiveList(list()).get("web")).isNotNull();
  }

  @Test
  void aProbeThatTimesOutProvesNothing() {
    host.timeout = Duration.ofMillis(50);

    assertThatThrownBy(() -> host.run(web("sleep 600"), new Callback.Probe()))
        .isInstanceOfSatisfying(
            AgentFailure.class,
            e -> assertThat(e.result().found()).isEqualTo(AgentResult.Found.UNKNOWN));
  }

  @ParameterizedTest
  @CsvSource({
    "exit 0,SUCCEEDED,ON",
    "exit 1,FAILED,UNKNOWN",
    "exit 2,FAILED,OFF",
    "kill -9 $$,FAILED,UNKNOWN",
    "sleep 600,UNKNOWN,UNKNOWN"
  })
  void aFenceAgentSucceedsOnlyWithZero(String end, FencingResult.Outcome outcome, PowerState power)
      throws Exception {
    FenceProgram device = new FenceProgram(host.catalog, host.install("fence_test", FENCE + end));
    FencingTarget target =
        new FencingTarget("node2", "2", Duration.ofMillis(end.startsWith("sleep") ? 50 : 60_000));

    assertThat(device.off(target).outcome()).isEqualTo(outcome);
    assertThat(device.status(target)).isEqualTo(power);
  }

  @ParameterizedTest
  @ValueSource(strings = {"exit 1", "echo '<resource-agent'", ""})
  void metadataThatCannotBeReadAreRefused(String script) throws Exception {
    web(script);

    assertThatThrownBy(() -> host.catalog.metadata(AGENT))
        .hasMessageStartingWith("the metadata of ocf:test:Agent cannot be read");
  }

  @ParameterizedTest
  @ValueSource(strings = {"missing", "folder", "large", "binary"})
  void noAgentRunsWithoutTheValueOfAFile(String name) throws Exception {
    Files.createDirectory(folder.resolve("folder"));
    Files.writeString(folder.resolve("large"), "x".repeat(16_001));
    Files.writeString(folder.resolve("binary"), "abc\0def");
    AgentDefinition agent =
        host.install(AGENT, "").with("key@file", folder.resolve(name).toString());

    assertThatThrownBy(() -> host.run(Resource.of("web", agent), Operation.START))
        .hasMessageContaining("key cannot be read from");

    assertThat(folder.resolve("calls")).doesNotExist();
  }

  @Test
  void anAgentThatCannotBeRunAnyMoreHasNotStoppedItsResource() throws Exception {
    Resource.Builder web = web("");
    host.run(web, Operation.START);
    Files.setPosixFilePermissions(host.catalog.program(AGENT), Set.of());

    assertThatThrownBy(() -> host.run(web, Operation.STOP)).hasMessageStartingWith("not installed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"active.properties", "processes/web"})
  void theCompanionProvesNothingWithoutItsFiles(String file) throws Exception {
    startAndDamage(file);

    assertThatThrownBy(() -> host.anotherProcess().stopAll(line -> {}))
        .isInstanceOf(IOException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"cluster.properties", "attributes/pingd"})
  void unreadableAttributesKeepNothingFromStopping(String file) throws Exception {
    startAndDamage(file);

    host.anotherProcess().stopAll(line -> {});

    assertThat(host.lines("calls")).endsWith("stop web");
  }

  /** Not even root can read a folder as a file. */
  private void startAndDamage(String file) throws Exception {
    host.run(web(""), Operation.START);
    host.close();
    Files.deleteIfExists(list().resolveSibling(file));
    Files.createDirectory(list().resolveSibling(file));
  }

  private Path list() throws IOException {
    return AgentFolder.list(folder.resolve("node1"));
  }

  private Resource.Builder web(String script) throws IOException {
    return Resource.of("web", host.install(AGENT, script));
  }
}
