package io.pacekeeper.agents.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.ResourceState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pacemaker's tools, called by a script as agents call them. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "agents need Linux")
class ClusterToolsTest {
  private static final String STOP_OF_PGSQL =
      "crm_attribute -p -v -INFINITY; crm_attribute -l reboot -n old -D; crm_attribute -l reboot -n old -d gone -q; crm_master -Gq; crm_attribute -N node2 -n data -Gq; crm_mon -1X | grep -c online=.true";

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
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          crm_attribute -N node2 -l reboot -n a -v "x y"; crm_attribute -N Node2 -t status -n a ~ scope=status  name=a value=x y
          crm_attribute -l forever -n a -v 1; crm_attribute -l reboot -n a -G; echo $? ~ 105
          crm_attribute --type crm_config --name a -s set -v "\\$(id)%s" -q; crm_attribute -n a -q ~ $(id)%s
          crm_attribute -n a -v 1; crm_attribute -n a -D; crm_attribute -n a -q --default=none ~ none
          crm_attribute -t nodes -N $(uname -n) -z -n cpu -v 4; crm_attribute -q -z -n cpu ~ 4
          attrd_updater -d 0 -S status -n a -B 1; attrd_updater -n a -QA ~ name="a" host="node1" value="1"
          crm_attribute -N node9 -n a -v 1; echo $? ~ 105
          crm_attribute -n maintenance-mode -v true; echo $? ~ 3
          attrd_updater -n ../a -v 1; echo $? ~ 3
          attrd_updater -n master-web -v 1 -d 5s; echo $? ~ 3
          attrd_updater -n a -v; echo $? ~ 64
          attrd_updater -n a -v 1 -d soon; echo $? ~ 64
          attrd_updater -n a -v $(printf %05000d 1); echo $? ~ 64
          for n in 1 2 3 4 5 6 7 8; do attrd_updater -n $n -v $(printf %04000d 1) || echo $n; done ~ 8
          echo $(crm_node -n) $(crm_node -q) $(crm_node -l -p) ~ node1 1 Node2 node1
          crm_node -l | grep -c "^$(crm_node -i) node1 member" ~ 1
          stat -c %a "$PK_CALLS" ~ 700
          PK_CALLS= crm_node -n; echo $? ~ 102
          """)
  @Tag("slow")
  void aCallIsAnswered(String script, String output) throws Exception {
    assertThat(run(script)).isEqualTo(output);
  }

  @Test
  void theStatusShowsThePrimaryAndAnAgentCanBanItself() throws Exception {
    ResourceDefinition web = web("").build().definition();
    store.put(
        DocumentKey.CONFIG,
        ConfigDocument.EMPTY.withApplications(
            new TreeMap<>(
                Map.of(
                    "app", new ConfigDocument.Application(1, new TreeMap<>(Map.of("web", web)))))));
    store.join("Node2", "first", started(PromotionState.Stage.PROMOTED));

    assertThat(run("crm_mon -1 --output-as=xml").replace('"', '\''))
        .containsPattern("<node name='Node2' .* online='true'")
        .containsPattern(
            "<resource id='web' .* role='Promoted'.* active='true'.* orphaned='false'.* failed='false'");
    assertThat(run("crm_mon -1")).contains("Node node1: online", "Promoted Node2");
    assertThat(run("crm_resource -B -r web -N node1 -Q && crm_resource -WQ -r web"))
        .isEqualTo("Node2");
    assertThat(store.read().cib().resources().get("web").locations())
        .singleElement()
        .matches(ban -> "node1".equals(ban.node()) && ban.score() == -Score.INFINITY);
    assertThat(run("crm_mon -1X").replace('"', '\''))
        .contains(
            "<clone id='web' managed='true' disabled='false'/>",
            "<ban resource='web' node='node1' promoted-only='false' rule=''/>");
  }

  @Test
  void theHistoryHasTheValuesOfMessagesAndOfNoOtherAttribute() throws Exception {
    run(
        "for name in '#warning-web' '#notice-web' key; do"
            + " crm_attribute -N node1 -n $name -v \"text of $name\";"
            + " crm_attribute -N node1 -n $name -D; done");

    assertThat(store.read().document(DocumentKey.node("node1"), NodeDocument.class).changes())
        .extracting(ChangeNote::what)
        .containsExactly(
            "text of #warning-web", "text of #notice-web", "key of node1", "key of node1");
  }

  @Test
  void theSchedulerSeesTheScoreThatAnotherNodeHasSet() throws Exception {
    store.join("Node2", "first", started(PromotionState.Stage.UNPROMOTED));

    run("crm_attribute -l reboot -N node2 -n master-web -v -INFINITY");
    assertThat(scoreOfNode2())
        .as("the score of a replica that is behind")
        .isEqualTo(-Score.INFINITY);
    assertThat(run("crm_master -N node2 -D; crm_master -N node2 -G; echo $?")).isEqualTo("105");
    assertThat(scoreOfNode2()).isEqualTo(-1);
  }

  @Test
  void anInstanceThatWasRuledOutMeanwhileIsNotPromoted() throws Exception {
    run("crm_master -v 100");
    store.put(
        DocumentKey.node("node1"),
        NodeDocument.EMPTY.withTransients(
            new NodeDocument.Transients("first", Map.of("master-web", "-INFINITY"))));

    assertThatThrownBy(() -> run("", Operation.PROMOTE)).hasMessageContaining("-INFINITY");
    assertThat(host.lines("calls")).containsExactly("monitor web");
  }

  @Test
  void aPromotionWaitsUntilItHasReadItsScore() throws Exception {
    run("crm_master -v 100");
    store.put(
        DocumentKey.node("node1"),
        NodeDocument.EMPTY.withTransients(
            new NodeDocument.Transients("first", Map.of("master-web", "-INFINITY"))));
    store.failingReads.set(2);

    assertThatThrownBy(() -> run("", Operation.PROMOTE)).hasMessageContaining("-INFINITY");
  }

  @Test
  void aPromotionFailsIfItCannotReadItsScore() throws Exception {
    run("crm_master -v 100");
    store.away = true;
    host.timeout = Duration.ofMillis(300);

    assertThatThrownBy(() -> run("", Operation.PROMOTE)).hasMessageContaining("cannot be read");
  }

  @ParameterizedTest
  @CsvSource({"exit 8,10", "crm_master -v 3; exit 8,3", "exit 0,-1", "exit 7,-1"})
  void onlyAPrimaryThatIsTakenOverKeepsItsScore(String probe, int score) throws Exception {
    run("crm_master -v 10", Operation.PROMOTE);
    store.incarnation = "second";
    store.join("node1", "second", Map.of());

    host.run(web(probe), new Callback.Probe());

    assertThat(host.score).as("the score after the takeover").hasValue(score);
  }

  @Test
  void onlyPermanentAttributesOutlastAnIncarnation() throws Exception {
    run("crm_attribute -N node2 -l reboot -n a -v 1; crm_attribute -N node2 -n b -v 2");
    assertThat(store.attributes("Node2")).containsOnlyKeys("a", "b");

    store.revoke("Node2");
    assertThat(run("attrd_updater -N node2 -n a -Q; echo $?")).isEqualTo("105");
    store.join("Node2", "second", Map.of());
    assertThat(store.attributes("Node2")).containsOnlyKeys("b");
  }

  @Test
  void aWriteKeepsWhatAnotherHasWrittenAndIsNotRepeated() throws Exception {
    store.beforeCommit =
        () ->
            store.put(
                DocumentKey.node("node1"),
                new NodeDocument(false, false, new TreeMap<>(Map.of("zone", "a")), null));

    run("attrd_updater -n a -v 1; attrd_updater -n a -v 1");

    assertThat(store.attributes("node1")).containsOnlyKeys("a", "zone");
    assertThat(store.commits).hasValue(1);
  }

  @Test
  void aNodeWhoseLeaseIsRevokedDuringACallWritesNothing() throws Exception {
    store.beforeCommit = () -> store.revoke("node1");

    assertThat(run("crm_attribute -N node2 -n data -v DISCONNECT; echo $?"))
        .as("the write of a replaced primary")
        .isEmpty();
    assertThat(store.attributes("Node2")).isEmpty();
  }

  @Test
  void anUnreadableDocumentIsNotReplacedAndHarmsNoOtherNode() throws Exception {
    store.damage(DocumentKey.node("Node2"));

    assertThat(run("crm_attribute -N node2 -n a -v 1; echo $?; attrd_updater -n a -v 1; echo $?"))
        .isEqualTo("102\n0");
  }

  @Test
  void withoutTheStoreNoCallSucceedsAndEvenAStopWritesNothingForOthers() throws Exception {
    run("crm_master -v 1");
    store.away = true;

    assertThat(run("crm_master -v 2; echo $?")).as("calls without the store").isEmpty();
    assertThat(run("PK_INSTANCE=idle crm_master -G; echo $?")).as("of a daemon").isEqualTo("102");
    assertThat(run("crm_node -q", Operation.DEMOTE)).isEqualTo("0");
    assertThat(
            run(
                "for to in '-N node2 -l reboot' '-l forever' ''; do crm_attribute $to -n a -v 1; echo $?; done",
                Operation.DEMOTE))
        .isEqualTo("102\n102\n102");
  }

  @Test
  void aDemotionWorksWithoutTheStoreWhichGetsItsWritesLater() throws Exception {
    run("attrd_updater -n old -v 1; crm_attribute -N node2 -n data -v SYNC");
    store.away = true;

    assertThat(run(STOP_OF_PGSQL, Operation.DEMOTE)).isEqualTo("gone\n-INFINITY\nSYNC\n2");

    store.away = false;
    await()
        .untilAsserted(() -> {
          host.nanos.addAndGet(TimeUnit.SECONDS.toNanos(2));
          assertThat(store.attributes("node1"))
              .containsExactly(Map.entry("master-web", "-INFINITY"));
        });
  }

  @Test
  void theCompanionDemotesAPrimaryWithTheLastKnownValuesAndNoMonitor() throws Exception {
    run("attrd_updater -n old -v 1; crm_attribute -N node2 -n data -v SYNC");
    run("", Operation.PROMOTE);
    web(STOP_OF_PGSQL);
    host.close();

    host.anotherProcess().stopAll(line -> {});

    assertThat(host.lines("out")).containsExactly("gone", "-INFINITY", "SYNC", "2");
    assertThat(host.lines("calls")).endsWith("promote web", "demote web", "stop web");
  }

  @Test
  void aDampenedChangeCountsOnlyIfItLasts() throws Exception {
    assertThat(ping("-B 1000", 0)).isEqualTo("1000");
    assertThat(ping("-v 0", 4)).isEqualTo("1000");
    assertThat(ping("-v 1000", 9)).isEqualTo("1000");
    assertThat(ping("-D", 4)).isEqualTo("1000");
    assertThat(ping("-v 0", 4)).isEqualTo("1000");
    assertThat(run("attrd_updater -n pingd -Q")).endsWith("value=\"0\"");
    assertThat(ping("-v 0", 1)).isEqualTo("0");
  }

  @Test
  void theThreadSurvivesAnError() throws Exception {
    Runnable failure =
        () -> {
          throw new OutOfMemoryError("of the test");
        };
    store.beforeCommit = failure;
    assertThat(run("attrd_updater -n pingd -v 1; echo $?")).isEqualTo("0");

    store.beforeCommit = failure;
    assertThat(ping("-v 2", 5)).isEqualTo("1");
    assertThat(ping("-v 2", 5)).isEqualTo("2");
  }

  @Test
  void aToolWithAFixedPathIsWarnedOf() throws Exception {
    run("tool=/usr/sbin/attrd_updater", Operation.START);

    assertThat(host.attributes)
        .containsEntry("#unsupported-web", "/usr/sbin/attrd_updater by that path");
  }

  /** Returns what rules see so many seconds after a call. */
  private String ping(String change, int seconds) throws Exception {
    run("attrd_updater -n pingd -d 5s " + change);
    host.nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
    run("crm_node -n; crm_node -n"); // What is due is written between two calls.
    return store.attributes("node1").get("pingd");
  }

  private Integer scoreOfNode2() {
    return store.read().cib().nodes().get("Node2").resource("web").promotion().score();
  }

  private static Map<String, ResourceState> started(PromotionState.Stage stage) {
    return Map.of(
        "web",
        new ResourceState(
            ResourceState.Phase.STARTED, 1, 0, null, null, new PromotionState(stage, 2, 100)));
  }

  private String run(String script) throws Exception {
    return run(script, Operation.MONITOR);
  }

  private String run(String script, Operation operation) throws Exception {
    host.run(web(script), operation);
    return String.join("\n", host.lines("out"));
  }

  private Resource.Builder web(String script) throws IOException {
    return Resource.of("web", host.install("ocf:test:Agent", "exec >out\n" + script + "\nexit 0"))
        .promotable(clone -> {});
  }
}
