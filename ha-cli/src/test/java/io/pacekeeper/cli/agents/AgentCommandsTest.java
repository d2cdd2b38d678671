package io.pacekeeper.cli.agents;

import static io.pacekeeper.cli.advice.Advice.advised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.io.Resources;
import io.pacekeeper.agents.OcfAgent;
import io.pacekeeper.agents.host.AgentCatalog;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ReportDocument.Machine;
import io.pacekeeper.core.document.ReportDocument.Probe;
import io.pacekeeper.core.document.ReportDocument.Probes;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An administrator's work with the agents of this machine, on two nodes that each have a folder.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AgentCommandsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final List<HaNode> nodes = new ArrayList<>();
  private final List<String> events = new CopyOnWriteArrayList<>();
  private final Path folder;
  private final EmbeddedZooKeeper zooKeeper;

  AgentCommandsTest(@TempDir Path folder) {
    this.folder = folder;
    this.zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
  }

  @BeforeAll
  void start() {
    assumeTrue(
        Stream.of("ocf:pacemaker:Stateful", "ocf:heartbeat:IPaddr2", "fence_dummy")
            .allMatch(AgentCatalog.ofHost()::has),
        "skipped: resource-agents, pacemaker-resource-agents or fence-agents is not installed");
    zooKeeper.start();
    for (String name : List.of("node1", "node2")) {
      nodes.add(
          ZooKeeperNode.builder(zooKeeper.connectString())
              .cluster("shop")
              .node(name)
              .companion(Companion.OFF)
              .hostAgents(true)
              .agentFolder(folder)
              .listener(event -> events.add(event.describe()))
              .resource(
                  Resource.of("declared", OcfAgent.of("ocf:heartbeat:Dummy"))
                      .prefers("node2", 10)
                      .build())
              .join());
    }
    await().atMost(TIMEOUT).until(() -> nodes.get(1).isActive("declared"));
  }

  @AfterAll
  void stop() {
    nodes.forEach(HaNode::close);
    zooKeeper.close();
  }

  @Test
  void aResourceRunsBesideThoseOfApplicationsAndHidesItsPassword() throws Exception {
    done(
        "resource create one ocf:pacemaker:Dummy passwd=hunter2 op monitor interval=200ms --disabled");
    done("constraint colocation add one with declared");
    assertThat(done("resource enable one --wait"))
        .contains("one is no longer disabled")
        .doesNotContain("nothing changed");
    assertThat(done("resource enable one")).isEqualTo("one is not disabled; nothing changed\n");

    assertThat(nodes.get(1).isActive("one")).isTrue();
    assertThat(done("resource config one"))
        .contains("made by an administrator", "ocf:pacemaker:Dummy passwd=***", "interval=200ms");
    assertThat(done("resource config --json") + done("history") + done("config show") + events)
        .doesNotContain("hunter2");
    done("resource meta one is-managed=false");
    assertThat(pk("resource delete one").err()).contains("one is not deleted", "is not managed");
    done("resource meta one is-managed=");
    assertThat(done("resource config one")).doesNotContain("Stopped");
    done("resource delete one");
    assertThat(nodes.get(1).isActive("one")).isFalse();
    assertThat(done("constraint list --full")).doesNotContain("'one'");
  }

  @Test
  void aParameterThatCannotBeReloadedRestartsTheGroupFromThatMemberOn() throws Exception {
    Path before = folder.resolve("before");
    done(
        "resource create first ocf:pacemaker:Dummy --group pair envfile="
            + before
            + " op monitor interval=200ms");
    done("resource create second ocf:heartbeat:Dummy --group pair");
    done("resource enable pair --wait");
    long token = token("second");

    done("resource update first fake=reloaded");
    eventually(() -> assertThat(Files.readString(before)).contains("OCF_RESKEY_fake=reloaded"));
    assertThat(token("second")).isEqualTo(token);

    done("resource update first trace_ra=0");
    eventually(() -> assertThat(token("second")).isGreaterThan(token));
    assertThat(nodes.get(0).status().failures()).isEmpty();
    done("resource delete pair");
  }

  @ParameterizedTest
  @CsvSource({"resource group remove site old", "resource group add elsewhere old"})
  void theTicketOfAGroupBindsNewMembersAndStaysWhenAnOldOneGoes(String leaving) {
    done("resource create old ocf:heartbeat:Dummy --group site --disabled");
    done("resource create new ocf:heartbeat:Dummy --disabled");
    try {
      done("constraint ticket add east site loss-policy=freeze");
      done("resource group add site new --before old");
      assertThat(done("ticket list")).contains("new", "old");

      done(leaving);

      assertThat(done("ticket list")).contains("new").doesNotContain("old");
    } finally {
      done("resource delete old new");
    }
  }

  @ParameterizedTest
  @CsvSource({"resource delete batch", "resource group remove batch"})
  void whatWasSetForAGroupEndsWhenAnAdministratorDissolvesIt(String dissolving) {
    done("resource create job ocf:heartbeat:Dummy --group batch");
    done("resource disable batch --wait");
    done("resource ban batch node1");
    done("resource meta batch priority=3");
    done("constraint location batch prefers node2");

    done(dissolving);

    assertThat(done("config show") + done("constraint list")).doesNotContain("batch");
    done("resource create next ocf:heartbeat:Dummy --group batch");
    eventually(() -> assertThat(token("next")).isPositive());
    done(dissolving.contains("delete") ? "resource delete next" : "resource delete next job");
  }

  @Test
  void aGroupThatIsNoLongerClonedLosesItsSettingsForClones() {
    done("resource create copy ocf:heartbeat:Dummy --group copies --disabled");
    done("resource clone copies");
    done("resource meta copies clone-max=1");

    done("resource unclone copies");

    assertThat(done("config show")).doesNotContain("clone-max");
    done("resource delete copies");
  }

  @Test
  void anImportedTicketOfAGroupBindsNewMembers() throws Exception {
    Path cib = folder.resolve("ticket.xml");
    Files.writeString(
        cib,
        Resources.toString(Resources.getResource(getClass(), "web.xml"), StandardCharsets.UTF_8)
            .replace(
                "<constraints/>",
                "<constraints><rsc_ticket id='t' rsc='web' ticket='east' loss-policy='freeze'/></constraints>"));
    done("cluster import --cluster east --force " + cib);

    done("resource create later ocf:heartbeat:Dummy --group web --cluster east");

    assertThat(done("ticket list --cluster east")).contains("address", "nginx", "later");
  }

  @Test
  void theScoresOfAnAgentDecideWhichInstanceIsPromoted() throws Exception {
    done("resource create store ocf:pacemaker:Stateful promotable notify=true");
    eventually(() -> assertThat(nodes.stream().filter(this::isPromoted)).hasSize(1));
    HaNode other = nodes.get(isPromoted(nodes.get(0)) ? 1 : 0);

    done("constraint location store-clone prefers " + other.name() + "=100 role=promoted");

    eventually(() -> assertThat(nodes.stream().filter(this::isPromoted)).containsExactly(other));
    done("resource delete store");
  }

  @Test
  void aWrongValueIsShownAndEndsNoNode() throws Exception {
    done("resource create wrong ocf:pacemaker:Dummy state=/nonexistent/x");

    eventually(() ->
        assertThat(nodes.get(0).status().failures())
            .hasSize(2)
            .allMatch(failure -> failure.reason().contains("/nonexistent/x")));
    done("resource update wrong state=");
    eventually(() -> assertThat(token("wrong")).isPositive());
    done("resource delete wrong");
  }

  @Tag("thorough")
  @Test
  void groupsClonesConstraintsAndDefaultsTakeTheWordsOfPcs() throws Exception {
    done("resource defaults resource-stickiness=50");
    done("resource op defaults timeout=45s");
    for (String id : List.of("a", "b", "c")) {
      done("resource create " + id + " ocf:heartbeat:Dummy op stop timeout=7s");
    }
    assertThat(done("resource config a"))
        .contains("resource-stickiness=50", "start: timeout=45s", "stop: timeout=7s");
    done("resource defaults resource-stickiness=");
    done("resource op defaults timeout=");
    done("resource group add ab a");
    done("resource group add ab b --before a");
    done("resource clone c");
    done("constraint order c-clone then ab");
    done("constraint colocation set declared ab score=10");
    done("constraint location ab rule score=5 zone eq west");
    done("constraint ticket add site ab");
    eventually(() -> assertThat(nodes).allMatch(node -> node.isActive("c") && !node.isActive("b")));
    done("resource delete b");
    assertThat(done("constraint list --full"))
        .contains(
            "'ab' depends on ticket 'site'",
            "zone eq west",
            "'ab' with resource 'declared'",
            "'c' then");
    done("resource disable c --wait");
    done("resource unclone c");
    done("resource group remove ab");
    done("resource delete a c");
  }

  @Tag("thorough")
  @Test
  void aDeviceIsMonitoredAndStaysWhileALevelNeedsIt() throws Exception {
    done(
        "fence device create power fence_dummy pcmk_host_list=node1 status_file="
            + folder.resolve("power"));
    done("fence device create broken fence_absent --force");
    done("fence device level node1 power broken");

    eventually(() ->
        assertThat(events).anyMatch(event -> event.contains("fence_absent is not installed")));
    String refusal = pk("fence device delete power").err();
    assertThat(refusal).contains("is in a level of node1");
    follow("pk fence device level", refusal);
    done("fence device delete power");
    done("fence device delete broken");
  }

  @Tag("thorough")
  @Test
  void aDeviceThatWasStoredWithoutACheckIsReportedAndAHeuristicIsNoLevel() throws Exception {
    done("fence device create fixed fence_dummy --force status_file=" + folder.resolve("fixed"));
    done("fence device create ping fence_heuristics_ping ping_targets=127.0.0.1");

    eventually(() ->
        assertThat(pk("status").out())
            .contains("fixed always switches the same host", "ping switches nothing"));
    assertThat(pk("fence device level node1 ping").err()).contains("cannot switch a host off");
    done("fence device delete fixed");
    done("fence device delete ping");
  }

  @Test
  void agentsThatTakeTheNodesNameOrSwitchNothingAreImported() throws Exception {
    Path cib = folder.resolve("devices.xml");
    Files.writeString(
        cib,
        """
        <cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0">
        <configuration><crm_config/><nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
        <resources>
          <primitive id="dump" class="stonith" type="fence_kdump"/>
          <primitive id="ping" class="stonith" type="fence_heuristics_ping">
            <instance_attributes id="i"><nvpair id="t" name="ping_targets" value="127.0.0.1"/></instance_attributes>
          </primitive>
        </resources><constraints/></configuration><status/></cib>
        """);

    assertThat(done("cluster import --cluster devices " + cib)).contains("ping switches nothing");
    assertThat(done("resource config --cluster devices"))
        .contains("fence_kdump", "fence_heuristics_ping");
  }

  @Test
  void aResourceWhoseFileIsMissingIsBlockedUntilThatIsCorrected() throws Exception {
    done("resource create typo ocf:heartbeat:Dummy fake@file=" + folder.resolve("absent"));

    eventually(() -> assertThat(pk("status").out()).contains("typo is blocked, because node2"));
    assertThat(done("resource explain typo")).contains("fake cannot be read");
    follow(
        "pk resource update",
        done("resource explain typo"),
        "fake@file=" + Files.writeString(folder.resolve("present"), "x"));
    eventually(() -> assertThat(token("typo")).isPositive());
    done("resource delete typo");
  }

  @Test
  void aResourceWhoseRestartIsBlockedIsShownAsRunningWithItsOldParameters() throws Exception {
    done("resource create stale ocf:heartbeat:Dummy");
    try {
      done("resource enable stale --wait");
      long token = token("stale");
      String here = nodes.get(0).isActive("stale") ? "node1" : "node2";
      String other = here.equals("node1") ? "node2" : "node1";

      // The probe has to fail before the restart is ordered.
      done("resource meta stale is-managed=false");
      done("resource update stale state@file=" + folder.resolve("no-such-file"));
      eventually(() -> assertThat(pk("status").out()).contains("stale is blocked"));
      done("resource meta stale is-managed=true");

      eventually(() ->
          assertThat(pk("status").out())
              .contains(
                  "stale runs on %s with its old parameters".formatted(here),
                  "blocked by its failed probe on " + other)
              .doesNotContain("FAILED", "is not active"));
      done("resource update stale state@file=");
      eventually(() -> assertThat(token("stale")).isGreaterThan(token));
      eventually(() -> assertThat(pk("status").out()).doesNotContain("old parameters"));
    } finally {
      done("resource delete stale");
    }
  }

  @Test
  void aResourceThatAnEarlierJvmMayHaveLeftRunningIsNotDeleted() throws Exception {
    done("resource create left ocf:heartbeat:Dummy --disabled");
    Failure denied =
        new Failure(Operation.MONITOR, OnFail.BLOCK, false, "permission denied", Instant.now());
    ReportDocument report =
        new ReportDocument(
                "gone-1",
                new OrderNumber(1, 1),
                true,
                new TreeMap<>(
                    Map.of("left", new ResourceState(ResourceState.Phase.STOPPED, 1, 1, denied))))
            .with(
                new Probes(
                    "gone.example",
                    false,
                    new TreeMap<>(Map.of("left", Probe.PENDING)),
                    Machine.UNKNOWN,
                    new TreeSet<>(Set.of("left")),
                    new TreeSet<>()));
    OrdersDocument orders =
        new OrdersDocument("gone-1", report.consumed(), List.of(), new TreeSet<>(), false);
    LeaseDocument lease =
        new LeaseDocument(
            LeaseDocument.State.RELEASED, "gone-1", Duration.ofSeconds(1), Duration.ofMillis(100));
    try (ZooKeeperClusterClient client =
        ZooKeeperClusterClient.builder(zooKeeper.connectString()).cluster("shop").connect()) {
      client.write(
          new Transaction(
              List.of(
                  new Transaction.Create(DocumentKey.lease("gone"), lease),
                  new Transaction.Create(DocumentKey.orders("gone"), orders),
                  new Transaction.Create(DocumentKey.report("gone"), report))));
    }

    assertThat(pk("resource delete left").err())
        .contains("left is not deleted, because an earlier JVM of gone may have left it running");

    done("fence confirm gone --force");
    done("resource delete left");
  }

  @Test
  void theStatusNamesAnUnsupportedCallOfAnAgent() {
    done("resource create info storage-mon drives=/dev/null clone");

    eventually(() -> assertThat(pk("status").out()).contains("info may not work on node2"));
    done("resource delete info");
  }

  @Test
  void anAgentThatSaysNotConfiguredRunsNowhere() throws Exception {
    done("resource create nowhere symlink --force");

    eventually(() -> assertThat(pk("status").out()).contains("not configured"));
    assertThat(events).noneMatch(event -> event.contains("start nowhere"));
    done("resource delete nowhere");
  }

  @Test
  void anImportWaitsForHostsThatHaveNotBeenProbed() throws Exception {
    Path cib = folder.resolve("web.xml");
    Files.writeString(
        cib,
        Resources.toString(Resources.getResource(getClass(), "web.xml"), StandardCharsets.UTF_8)
            .replace(
                "<constraints/>",
                "<constraints/><acls/><fencing-topology><fencing-level id='l' target-pattern='1' index='1' devices='power'/></fencing-topology>")
            .replace("<acls/>", "<acls><acl_role id='r'/></acls>"),
        StandardCharsets.UTF_16);

    assertThat(done("cluster import --dry-run " + cib))
        .contains("address: host1", "nginx: host1", "ACLs");
    assertThat(pk("cluster import --cluster web " + cib).err()).contains("nothing was imported");
    assertThat(done("cluster import --cluster web --force " + cib))
        .contains("not been probed yet: host1, host2, host3", "maintenance-mode=false");
    assertThat(done("resource create db rabbitmq-cluster clone --cluster web"))
        .contains("Warning: ocf:heartbeat:rabbitmq-cluster needs cibadmin");
    assertThat(done("resource config --cluster web"))
        .contains("Group: web", "interval=1s", "Fencing topology: host1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
"""
resource create x IPaddr2 ipp=10.0.0.1 | has no parameter ipp
resource create x IPaddr2 | needs the parameter ip
resource create x Dummy | write ocf:heartbeat:Dummy or ocf:pacemaker:Dummy
resource create x ocf:..:sh --force | is not the name of an agent
resource create x ocf:heartbeat:Dummy promotable | cannot promote
resource create x ocf:heartbeat:Dummy op start timeout=soon | invalid op.start.timeout 'soon'
resource create declared ocf:heartbeat:Dummy | already a resource
resource delete declared | declared by the code of an application
fence device create x fence_ipmilan ip=192.0.2.1 | always switches the same host
host run | anyone who reaches ZooKeeper
""")
  void aMistakeIsNamedAndChangesNothing(String line, String message) {
    assertThat(pk(line).err()).contains(message).hasLineCount(1);
    assertThat(nodes.get(0).status().resources())
        .extracting(ClusterStatus.ResourceStatus::id)
        .containsExactly("declared");
  }

  @Tag("slow")
  @Test
  void aWrongNameLeadsToTheListOfRightOnes() {
    assertThat(follow("pk resource agents", pk("resource create x Dumy").err())).contains("Dummy");
    assertThat(follow("pk fence device agents", pk("fence device create x dummy").err()))
        .contains("fence_dummy");
    done("resource create member ocf:heartbeat:Dummy --group right --disabled");
    assertThat(follow("pk resource config", pk("resource group remove right declared").err()))
        .contains("right");
    done("resource delete member");
  }

  @Tag("slow")
  @Test
  void anUpdateThatWouldCloneLeadsToTheCommandThatDoes() {
    done("resource create store ocf:pacemaker:Stateful --disabled");

    follow(
        "pk resource promotable",
        pk("resource update store meta priority=1 promotable").err(),
        "store");

    done("resource enable store");
    eventually(() -> assertThat(nodes.stream().filter(this::isPromoted)).hasSize(1));
    done("resource delete store");
  }

  @Tag("slow")
  @Test
  void aHostWithoutADeviceGetsOne() {
    String findings = pk("verify --json").out();
    assertThat(findings).contains("no device can switch its host off");

    follow(
        "pk fence device create",
        findings,
        "both",
        "fence_dummy",
        "pcmk_host_list=node1,node2",
        "status_file=" + folder.resolve("both"),
        "--force");

    eventually(() ->
        assertThat(pk("verify --json").out()).doesNotContain("no device can switch its host off"));
    done("fence device delete both");
  }

  @Tag("slow")
  @Test
  void whatIsFoundTwiceIsStoppedOnOneNode() throws Exception {
    // Both nodes are on this host, so both probes find this file.
    done(
        "resource create twin ocf:heartbeat:Dummy state=%s op monitor interval=1h meta multiple-active=block"
            .formatted(Files.createFile(folder.resolve("twin"))));
    eventually(() -> assertThat(pk("status").out()).contains("twin is active on node1, node2"));

    follow("pk resource debug", pk("status").out(), "node2");

    eventually(() ->
        assertThat(pk("status").out())
            .containsPattern("twin +Started node1")
            .doesNotContain("multiple-active"));
    done("resource delete twin");
  }

  private boolean isPromoted(HaNode node) {
    return node.activation("store").filter(one -> one.role() == Role.PROMOTED).isPresent();
  }

  private long token(String id) {
    return nodes.stream()
        .flatMap(node -> node.activation(id).stream())
        .mapToLong(Activation::fencingToken)
        .sum();
  }

  private static void eventually(ThrowingRunnable check) {
    await().atMost(TIMEOUT).untilAsserted(check);
  }

  private PkCall pk(String line) {
    return PkCall.pk(
        Map.of("PACEKEEPER_ZOOKEEPER", zooKeeper.connectString(), "PACEKEEPER_CLUSTER", "shop"),
        line.split(" "));
  }

  private String follow(String beginning, String text, String... own) {
    return done(String.join(" ", advised(beginning, text, own)));
  }

  private String done(String line) {
    PkCall call = pk(line);
    assertThat(call.err()).as(line).isEmpty();
    return call.out();
  }
}
