package io.pacekeeper.cli;

import static io.pacekeeper.cli.advice.Advice.advised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ReportDocument.Probe;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.testkit.InMemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an import leaves in a cluster whose hosts have yet to be probed. */
@Tag("slow")
class ImportCommandTest {
  private static final String ADDRESS = "memory://import";

  private Path cib;

  /** Its session keeps the members that a test makes. */
  private ClusterClient client;

  @BeforeEach
  void prepare(@TempDir Path folder) throws IOException {
    MemoryProvider.STORES.put(ADDRESS, InMemoryStore.create(Duration.ofSeconds(30)));
    client =
        new MemoryProvider()
            .connect(new StoreSettings(ADDRESS, null, null, null, null, Map.of()), true);
    cib =
        Files.writeString(
            folder.resolve("cib.xml"),
            """
            <cib validate-with="pacemaker-3.9"><configuration><crm_config/>
              <nodes><node id="1" uname="host1"/><node id="2" uname="host2"/></nodes>
              <resources><group id="web">
                <primitive id="disk" class="ocf" provider="heartbeat" type="Dummy"/>
                <primitive id="site" class="ocf" provider="heartbeat" type="Dummy"/>
              </group></resources>
              <constraints>
                <rsc_location id="cli-prefer-web" rsc="web" node="host2" score="INFINITY"/>
                <rsc_location id="cli-ban-web-on-host1" rsc="web" node="host1" score="-INFINITY"/>
                <rsc_location id="lasting" rsc="web" node="host1" score="5"/>
              </constraints>
            </configuration><status/></cib>
            """);
  }

  @AfterEach
  void close() {
    client.close();
    MemoryProvider.STORES.remove(ADDRESS).close();
  }

  @Test
  void aHostIsUncleanUntilItIsConfirmed() {
    assertThat(runImport().err()).isEmpty();
    assertThat(pk(advised("pk fence confirm", pk("status").out(), "--force")).err()).isEmpty();

    assertThat(pk("status").out())
        .contains("the host of host2 may still run disk, site")
        .doesNotContain("the host of host1");
  }

  @Test
  void theLeaseOfANodeThatMayLiveIsNotReplaced() {
    LeaseDocument held =
        new LeaseDocument(LeaseDocument.State.HELD, "one", Duration.ofSeconds(8), Duration.ZERO);
    client.write(
        new Transaction(List.of(new Transaction.Create(DocumentKey.lease("host2"), held))));

    assertThat(runImport().err()).contains("nothing was imported, because the node host2");
  }

  @Test
  void nothingStartsUntilTheNodesThatAreOnlineHaveBegunToProbe() {
    join("host1");
    join("host2");

    CompletableFuture<PkCall> running = CompletableFuture.supplyAsync(this::runImport);
    await().until(this::isInMaintenance);
    beginProbes("host1");
    beginProbes("host2");

    assertThat(running)
        .succeedsWithin(Duration.ofSeconds(30))
        .extracting(PkCall::err)
        .isEqualTo("");
    assertThat(isInMaintenance()).isFalse();
  }

  @Test
  void aNodeThatIsLostBeforeItsProbesLeavesTheClusterInMaintenance() {
    join("host1");
    join("host2");
    beginProbes("host1");

    PkCall call = pk("cluster", "import", "--force", "--timeout", "1s", cib.toString());

    assertThat(isInMaintenance())
        .as("the maintenance while a host is not probed: %s", call.err())
        .isTrue();
    assertThat(call.err()).contains("because host2 did not answer");
  }

  @Test
  void movesAndBansCanBeCleared() {
    assertThat(runImport().err()).isEmpty();

    assertThat(done("resource clear web")).contains("cli-prefer-web");
    assertThat(done("constraint list")).contains("lasting").doesNotContain("cli-");
  }

  @Test
  void theDefaultsOfTheCibAreSetAgainForNewResources() throws IOException {
    String defaults =
        "<rsc_defaults><meta_attributes id='d'><nvpair id='p' name='priority' value='7'/></meta_attributes></rsc_defaults>";
    Files.writeString(
        cib, Files.readString(cib).replace("</constraints>", "</constraints>" + defaults));

    assertThat(pk(advised("pk resource defaults", runImport().out(), "priority=7")).err())
        .isEmpty();

    done("resource create later ocf:heartbeat:Dummy --force");
    assertThat(done("resource config later")).contains("priority=7");
  }

  private void join(String node) {
    client.write(
        new Transaction(
            List.of(
                new Transaction.Create(
                    DocumentKey.lease(node),
                    new LeaseDocument(
                        LeaseDocument.State.HELD, "one", Duration.ofSeconds(8), Duration.ZERO)),
                new Transaction.Create(
                    DocumentKey.member(node),
                    new MemberDocument(
                        "one", node, 1, "1", Instant.EPOCH, new TreeSet<>(), new TreeMap<>())),
                new Transaction.Create(
                    DocumentKey.orders(node),
                    new OrdersDocument("one", OrderNumber.NONE, List.of(), new TreeSet<>(), false)),
                new Transaction.Create(DocumentKey.report(node), report(node, Map.of())))));
  }

  private void beginProbes(String node) {
    ReportDocument probing = report(node, Map.of("disk", Probe.PENDING, "site", Probe.PENDING));
    client.change(DocumentKey.report(node), probing, before -> probing);
  }

  private static ReportDocument report(String node, Map<String, Probe> results) {
    return new ReportDocument("one", OrderNumber.NONE, false, new TreeMap<>())
        .with(new ReportDocument.Probes(node, true, new TreeMap<>(results)));
  }

  private boolean isInMaintenance() {
    return client.view().cib().options().maintenanceMode();
  }

  private PkCall runImport() {
    return pk("cluster", "import", "--force", cib.toString());
  }

  private static String done(String line) {
    PkCall call = pk(line.split(" "));
    assertThat(call.err()).as(line).isEmpty();
    return call.out();
  }

  private static PkCall pk(String... arguments) {
    return PkCall.pk(Map.of("PACEKEEPER_ZOOKEEPER", ADDRESS), arguments);
  }
}
