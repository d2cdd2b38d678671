package io.pacekeeper.agents.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableSortedSet;
import io.pacekeeper.api.Notification;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.document.CloneTransition;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrdersDocument.Planned;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ReportDocument.Probe;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.status.UnsupportedCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What pgsqlms, mariadb and galera need of their host. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "agents need Linux")
class DatabaseAgentsTest {
  private static final String ASK_NOTIFY =
      "crm_resource --resource web --meta --get-parameter notify";
  private static final String NOTE_ACTION =
      "echo $1 $OCF_RESKEY_CRM_meta_notify_operation $OCF_RESKEY_CRM_meta_notify_start_uname >>actions";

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

  @Test
  void anAgentReadsItsMetaAttributesWithoutTheStoreAndInTheCompanion() throws Exception {
    assertThat(run(ASK_NOTIFY, Operation.START)).containsExactly("true");

    host.store.away = true;
    assertThat(run(ASK_NOTIFY, Operation.MONITOR)).containsExactly("true");

    web("echo $1 $(" + ASK_NOTIFY + ")");
    stopAsCompanion();
    assertThat(host.lines("out")).containsExactly("stop true");
  }

  @Test
  void aLastingScoreReplacesATransientOneAndOutlivesTheNode() throws Exception {
    assertThat(
            run("crm_master -v 1; crm_master -l forever -v 1001; crm_master -Gq", Operation.START))
        .isEmpty();

    host.store.incarnation = "second";
    host.store.join("node1", "second", Map.of());

    assertThat(run("crm_master --lifetime forever --quiet --get-value", Operation.MONITOR))
        .containsExactly("1001");
    assertThat(host.attributes).isEmpty();
  }

  @Test
  void anAgentCanDeleteTheScoreThatItSetBeforeAnUpgrade() throws Exception {
    // Older releases have stored a lasting score as a transient one.
    run("crm_master -l reboot -v 100", Operation.START);

    run("crm_master -l forever -D", Operation.MONITOR);

    assertThat(host.score).hasNegativeValue();
    assertThat(run("crm_master -l reboot -Gq", Operation.MONITOR)).isEmpty();
  }

  @Test
  void aLastingScoreCanRuleAPromotionOut() throws Exception {
    run("crm_master -l forever -v -INFINITY", Operation.START);

    assertThatThrownBy(() -> run("", Operation.PROMOTE)).hasMessageContaining("-INFINITY");
  }

  @Test
  void cloneMaxCountsTheHostsWithTheAgentEvenIfTheyAreAway() throws Exception {
    ConfigDocument.Application made =
        new ConfigDocument.Application(
            1, new TreeMap<>(Map.of("web", web("").build().definition())), FencingDefinition.NONE);
    host.store.put(
        DocumentKey.CONFIG,
        ConfigDocument.EMPTY.withApplications(
            new TreeMap<>(Map.of(ConfigDocument.ADMINISTRATOR, made))));
    joinWith("node1", Probe.INSTALLED);
    joinWith("without", Probe.MISSING);
    joinWith("away", Probe.INSTALLED);
    host.store.revoke("away");
    host.store.delete(DocumentKey.member("away"));

    assertThat(run("echo $OCF_RESKEY_CRM_meta_clone_max", Operation.START)).containsExactly("2");
  }

  private void joinWith(String node, Probe result) {
    host.store.join(node, "first", Map.of());
    host.store.put(
        DocumentKey.report(node),
        new ReportDocument(
            "first",
            OrderNumber.NONE,
            /* leaving= */ false,
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeSet<>(),
            new ReportDocument.Probes(node, true, new TreeMap<>(Map.of("web", result))),
            /* confirmed= */ null,
            ImmutableSortedSet.of()));
  }

  @ParameterizedTest
  @CsvSource({"PROMOTING,Promoting", "PROMOTED,Promoted", "DEMOTING,Demoting"})
  void onlyAPrimaryThatServesIsShownAsPromoted(PromotionState.Stage stage, String role)
      throws Exception {
    host.store.join(
        "Node2",
        "first",
        Map.of(
            "web",
            new ResourceState(
                ResourceState.Phase.STARTED, 1, 0, null, null, new PromotionState(stage, 2, 1))));

    assertThat(run("crm_mon -1X | grep -o 'role=[^ ]*'", Operation.MONITOR))
        .containsExactly("role=\"" + role + "\"");
  }

  @Test
  void theCompanionNotifiesAPrimaryBeforeItEndsIt() throws Exception {
    run("", Operation.START);
    run(NOTE_ACTION, Operation.PROMOTE);

    stopAsCompanion();

    assertThat(host.lines("actions"))
        .containsExactly("promote", "notify demote", "demote", "notify stop", "stop");
  }

  @Test
  void aDemotionIsNotifiedOnceWhoeverHasDecidedIt() throws Exception {
    host.run(
        web(NOTE_ACTION),
        new Callback.Notify(
            new Notification(
                Notification.When.BEFORE, Operation.DEMOTE, List.of(), List.of(), List.of()),
            new CloneTransition(
                List.of(), List.of(new Planned(Operation.DEMOTE, "web", "node1")))));
    for (Operation operation : List.of(Operation.DEMOTE, Operation.PROMOTE, Operation.DEMOTE)) {
      run(NOTE_ACTION, operation);
    }

    assertThat(host.lines("actions"))
        .containsExactly("notify demote", "demote", "promote", "notify demote", "demote");
  }

  @Test
  void theStopAfterAFailedProbeIsAnnouncedAsARestart() throws Exception {
    host.run(web(NOTE_ACTION), new Callback.Probe(true));

    assertThat(host.lines("actions")).endsWith("notify stop node1", "stop node1");
  }

  @Test
  void aStopDoesNotRepeatAFailedDemotion() throws Exception {
    run("", Operation.PROMOTE);
    assertThatThrownBy(() -> run("exit 1", Operation.DEMOTE)).hasMessageContaining("error");

    run(NOTE_ACTION, Operation.STOP);

    assertThat(host.lines("actions")).containsExactly("notify stop", "stop");
  }

  @Test
  void aPrimaryThatIsFoundWellAfterAFailedDemotionIsDemotedBeforeItsStop() throws Exception {
    run("", Operation.PROMOTE);
    assertThatThrownBy(() -> run("exit 1", Operation.DEMOTE)).hasMessageContaining("error");
    host.run(web("exit 8"), new Callback.Probe(false));

    run(NOTE_ACTION, Operation.STOP);

    assertThat(host.lines("actions")).containsSubsequence("demote", "stop");
  }

  @Test
  void aNodeReportsToolsThatCannotRunUntilTheyDo() throws Exception {
    run("", Operation.START);
    Path tool = folder.resolve("node1/bin/crm_node");

    Files.setPosixFilePermissions(tool, PosixFilePermissions.fromString("rw-------"));
    run("", Operation.MONITOR);
    assertThat(host.attributes).containsOnlyKeys(UnsupportedCalls.NO_TOOLS);

    Files.setPosixFilePermissions(tool, PosixFilePermissions.fromString("rwx------"));
    run("", Operation.MONITOR);
    assertThat(host.attributes).isEmpty();
  }

  private void stopAsCompanion() throws Exception {
    host.close();
    host.anotherProcess().stopAll(line -> {});
  }

  private List<String> run(String script, Operation operation) throws Exception {
    host.run(web(script), operation);
    return host.lines("out");
  }

  private Resource.Builder web(String script) throws IOException {
    return Resource.of("web", host.install("ocf:test:Agent", "exec >out\n" + script + "\nexit 0"))
        .promotable(clone -> {})
        .notifications(Duration.ofSeconds(5));
  }
}
