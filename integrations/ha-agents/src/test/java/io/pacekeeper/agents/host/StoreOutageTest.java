package io.pacekeeper.agents.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.controller.AgentResult.Found;
import io.pacekeeper.core.controller.AgentResult.Recovery;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.runtime.companion.ProcessStat;
import io.pacekeeper.runtime.external.AgentFailure;
import java.io.IOException;
import java.nio.file.DirectoryStream;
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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Agents that use the tools while the store is away, and after their node has joined again. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "agents need Linux")
class StoreOutageTest {
  /** Like pgsql, it takes a failed read for a standby that has no score. */
  private static final String DROP_STANDBY =
      "[ -z \"$(crm_master -N Node2 -Gq)\" ] || crm_master -N Node2 -v -INFINITY; touch alone";

  @TempDir Path folder;
  private ScriptedHost host;
  private ScriptedStore store;

  @BeforeEach
  void open() {
    host = new ScriptedHost(folder);
    store = host.store;
  }

  @AfterEach
  void close() {
    host.close();
  }

  @ParameterizedTest
  @CsvSource({"-v 5,false", "-D,false", "-v 5,true"})
  void aLateScoreDoesNotReplaceALowerOne(String change, boolean duringTheWrite) throws Exception {
    monitor("crm_master -v 100");
    demoteWithoutStore("crm_master " + change);
    if (duringTheWrite) {
      store.beforeCommit = this::ruleOut;
    } else {
      ruleOut();
    }

    assertThat(storedScore()).as("the score that the primary has set").isEqualTo("-INFINITY");
  }

  @Test
  void aScoreThatAnOlderReleaseHasKeptInAFileDoesNotReplaceALowerOne() throws Exception {
    monitor("true");
    host.close();
    Path root = folder.resolve("node1");
    try (DirectoryStream<Path> boots = Files.newDirectoryStream(root, "boot-*")) {
      Files.writeString(boots.iterator().next().resolve("attributes/master-web"), "100");
    }
    Files.writeString(root.resolve("attributes/zone"), "east");
    open();
    ruleOut();

    assertThat(storedScore()).isEqualTo("-INFINITY");
    assertThat(store.attributes("node1")).containsEntry("zone", "east");
  }

  @Test
  void aScoreThatAPrimaryGetsBackDoesNotReplaceALowerOne() throws Exception {
    host.run(db("crm_master -v 10"), Operation.PROMOTE);
    joinAgain(true);
    store.beforeCommit = this::ruleOut;

    host.run(db("exit 8"), new Callback.Probe());

    assertThat(storedScore()).isEqualTo("-INFINITY");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLateScoreDoesNotReachTheNextIncarnation(boolean restarts) throws Exception {
    monitor("crm_master -v 100");
    demoteWithoutStore("crm_master -v 5");
    joinAgain(restarts);

    host.run(db(""), new Callback.Probe());

    assertThat(host.score).as("the score of a replica that was away").hasValue(-1);
    assertThat(storedScore()).isNull();
  }

  @Test
  void aPrimaryDoesNotGoOnAloneBeforeItsStandbyIsRuledOut() throws Exception {
    monitor("crm_master -N Node2 -v 100");
    store.away = true;

    monitor(DROP_STANDBY);

    assertThat(folder.resolve("alone")).as("the primary confirms writes alone").doesNotExist();
  }

  @Test
  void inOtherActionsACallWaitsForTheStore() throws Exception {
    monitor("crm_master -N Node2 -v 100");
    store.failingReads.set(3);

    host.run(db(DROP_STANDBY), Operation.START);

    assertThat(store.attributes("Node2")).containsEntry("master-db", "-INFINITY");
  }

  @Test
  void anActionOfADeadJvmEndsBeforeItsCallsCanFail() throws Exception {
    monitor("");
    host.close();
    Process orphan = new ProcessBuilder("sleep", "300").start();
    try {
      try (AgentFolder files = AgentFolder.open(folder.resolve("node1"), host.timeout)) {
        String pid = Long.toString(orphan.pid());
        Files.writeString(files.pidFile("db"), pid + " " + ProcessStat.read(pid).startTicks());
      }

      host.run(Resource.of("other", host.install("ocf:test:Other", "")), Operation.STOP);

      assertThat(orphan.onExit()).succeedsWithin(Duration.ofSeconds(10));
    } finally {
      orphan.destroyForcibly();
    }
  }

  /** The first is the way of pgsql, the second that of ethmonitor. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "until crm_mon -1; do sleep 1; done",
        "attrd_updater -n link -v 1 || exit",
        "[ $(crm_node -q) = 1 ] || exit"
      })
  void aMonitorThatNeedsTheStoreHasNoResult(String script) throws Exception {
    store.away = true;
    host.timeout = Duration.ofSeconds(5);

    monitor(script);

    assertThatThrownBy(() -> monitor("exit 7")).hasMessage("not running");
  }

  @Test
  void aDamagedDocumentOrARefusedWriteHidesNoFailure() {
    store.damage(DocumentKey.node("Node2"));
    assertThatThrownBy(() -> monitor("attrd_updater -N Node2 -n a -v 1 || exit 7"))
        .hasMessageContaining("not running");

    store.beforeCommit =
        () -> {
          throw new IllegalStateException("too large");
        };
    assertThatThrownBy(() -> monitor("attrd_updater -n a -v 1 || exit"))
        .hasMessageContaining("too large");
  }

  @Test
  void aProbeIsRepeatedAfterAShortBreak() throws Exception {
    store.failingReads.set(2);

    assertThat(host.run(db("crm_mon -1 || exit 7"), new Callback.Probe())).isEqualTo(Found.STARTED);
  }

  @Test
  void afterALongOneItCannotTellAndAsksForNoStop() throws Exception {
    host.run(db("crm_master -v 10"), Operation.PROMOTE);
    joinAgain(true);
    store.away = true;
    host.timeout = Duration.ofSeconds(5);
    Resource.Builder primary = db("crm_mon -1 || exit; exit 8");

    assertThatThrownBy(() -> host.run(primary, new Callback.Probe()))
        .isInstanceOfSatisfying(
            AgentFailure.class,
            failure -> {
              assertThat(failure.result().found()).isEqualTo(Found.UNKNOWN);
              assertThat(failure.result().recovery()).isNotEqualTo(Recovery.HERE);
            });

    store.away = false;
    host.run(primary, new Callback.Probe());
    assertThat(host.score).hasValue(10);
  }

  @ParameterizedTest
  @CsvSource({"false,false,STARTED", "true,false,STOPPED", "false,true,STOPPED"})
  void whatKeptRunningGetsItsAttributesBackUnlessItIsPromotable(
      boolean promotable, boolean stopped, Found found) throws Exception {
    String script =
        "case $1 in start) attrd_updater -n on -U 1;; monitor) attrd_updater -n on -Q || exit 7;; esac";
    Resource.Builder flag = promotable ? db(script) : plain(script);
    host.run(flag, Operation.START);
    if (stopped) {
      host.run(flag, Operation.STOP);
    }
    joinAgain(true);

    assertThat(host.run(flag, new Callback.Probe())).isEqualTo(found);
  }

  private void demoteWithoutStore(String script) throws Exception {
    store.away = true;
    host.run(db(script), Operation.DEMOTE);
  }

  private void ruleOut() {
    store.put(
        DocumentKey.node("node1"),
        NodeDocument.EMPTY.withTransients(
            new NodeDocument.Transients(store.incarnation, Map.of("master-db", "-INFINITY"))));
  }

  private void joinAgain(boolean restarts) {
    if (restarts) {
      host.close(); // The next operation reads the folder as a new JVM does.
    }
    store.incarnation = "second";
    store.join("node1", "second", Map.of());
  }

  private String storedScore() throws Exception {
    store.away = false;
    monitor("crm_mon -1");
    return store.attributes("node1").get("master-db");
  }

  private void monitor(String script) throws Exception {
    host.run(db(script), Operation.MONITOR);
  }

  private Resource.Builder db(String script) throws IOException {
    return plain(script).promotable(clone -> {});
  }

  private Resource.Builder plain(String script) throws IOException {
    return Resource.of("db", host.install("ocf:test:Agent", script + "\nexit 0"));
  }
}
