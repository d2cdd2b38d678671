package io.pacekeeper.agents.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.document.DocumentKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A primary goes on alone only after it has ruled out its standby, whatever ails its node. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "agents need Linux")
class UnansweredCallsTest {
  /** Like pgsql, it skips a standby that is not online, or whose score it cannot read. */
  private static final String DROP_STANDBY =
      """
      if crm_mon --output-as=xml | grep -q '<node name="Node2" .* online="true"'; then
        [ -z "$(crm_master -N Node2 -Gq)" ] || crm_master -N Node2 -v -INFINITY
      fi
      touch alone
      """;

  /** Makes the tools' pauses take no time, and notes a byte for each. */
  private static final String COUNT_PAUSES =
      "mkdir quick; echo 'echo >>pauses' >quick/sleep; chmod +x quick/sleep; PATH=$PWD/quick:$PATH\n";

  @TempDir Path folder;
  private ScriptedHost host;
  private ScriptedStore store;

  @BeforeEach
  void rateTheStandby() throws Exception {
    host = new ScriptedHost(folder);
    store = host.store;
    run("crm_master -N Node2 -v 100", Operation.MONITOR);
  }

  @AfterEach
  void close() {
    host.close();
  }

  @Test
  void aCallOutlastsASilentJvm() throws Exception {
    host.timeout = Duration.ofMinutes(2);
    store.beforeRead =
        () ->
            await()
                .atMost(host.timeout)
                .until(() ->
                    folder.resolve("pauses").toFile().length() > 2100
                        || Files.exists(folder.resolve("alone")));

    run(COUNT_PAUSES + DROP_STANDBY, Operation.MONITOR);

    assertRuledOut();
  }

  @Test
  void aCallIsRepeatedAfterAnErrorOfTheJvm() throws Exception {
    store.beforeRead =
        () -> {
          throw new OutOfMemoryError("planted");
        };

    run(DROP_STANDBY, Operation.MONITOR);

    assertRuledOut();
  }

  @Test
  void aCallThatCannotBeWrittenWaitsUntilTheTimeout() {
    assertTimesOut("PK_CALLS=/proc\n" + DROP_STANDBY, "/proc cannot be written to");
  }

  @Test
  void aCallForADamagedDocumentWaitsUntilTheTimeout() {
    store.damage(DocumentKey.node("Node2"));

    assertTimesOut(DROP_STANDBY, "no JSON");
  }

  @Test
  void theDamagedDocumentOfItsOwnNodeIsNotEmptyAndHoldsUpNoMonitor() throws Exception {
    store.damage(DocumentKey.node("node1"));

    run("crm_master -G -d none; echo $? >status", Operation.MONITOR);

    assertThat(host.lines("status")).containsExactly("102");
  }

  @Test
  void aStandbyIsOnlineForAsLongAsItCanReturnWithItsScore() throws Exception {
    store.delete(DocumentKey.member("Node2"));

    run(DROP_STANDBY, Operation.MONITOR);

    store.join("Node2", "first", Map.of());
    assertRuledOut();
  }

  @ParameterizedTest
  @EnumSource(names = {"DEMOTE", "STOP"})
  void anEndingDoesNotWait(Operation ending) throws Exception {
    run("PK_CALLS=/proc crm_master -D; echo $? >status", ending);

    assertThat(host.lines("status")).containsExactly("102");
  }

  @Test
  void aDaemonDoesNotWaitOnceItsActionHasEnded() throws Exception {
    run("(PK_CALLS=/proc crm_master -D; echo $? >status) >/dev/null 2>&1 &", Operation.START);

    await()
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(host.lines("status")).containsExactly("102"));
  }

  private void assertRuledOut() {
    assertThat(store.attributes("Node2"))
        .as("the standby of a primary that is alone")
        .containsEntry("master-db", "-INFINITY");
  }

  private void assertTimesOut(String script, String reason) {
    host.timeout = Duration.ofSeconds(3);
    assertThatThrownBy(() -> run(script, Operation.MONITOR))
        .hasMessageContainingAll("timed out", reason);
    assertThat(folder.resolve("alone")).doesNotExist();
  }

  private void run(String script, Operation operation) throws Exception {
    host.run(
        Resource.of("db", host.install("ocf:test:Agent", script + "\nexit 0"))
            .promotable(clone -> {}),
        operation);
  }
}
