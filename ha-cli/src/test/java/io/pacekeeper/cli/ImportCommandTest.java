package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.testkit.InMemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an import leaves in a cluster whose nodes have yet to start. */
class ImportCommandTest {
  private static final String ADDRESS = "memory://import";

  private Path cib;

  @BeforeEach
  void prepare(@TempDir Path folder) throws IOException {
    MemoryProvider.STORES.put(ADDRESS, InMemoryStore.create(Duration.ofSeconds(30)));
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
    MemoryProvider.STORES.remove(ADDRESS).close();
  }

  @Test
  void aHostIsUncleanUntilItIsConfirmed() {
    assertThat(runImport().err()).isEmpty();
    done("fence confirm host1 --force");

    assertThat(pk("status").out())
        .contains("the host of host2 may still run disk, site")
        .doesNotContain("the host of host1");
  }

  @Test
  void theLeaseOfANodeThatMayLiveIsNotReplaced() {
    LeaseDocument held =
        new LeaseDocument(LeaseDocument.State.HELD, "one", Duration.ofSeconds(8), Duration.ZERO);
    try (ClusterClient client = connect()) {
      client.write(
          new Transaction(List.of(new Transaction.Create(DocumentKey.lease("host2"), held))));
    }

    assertThat(runImport().err()).contains("nothing was imported, because the node host2");
  }

  @Test
  void movesAndBansCanBeCleared() {
    assertThat(runImport().err()).isEmpty();

    assertThat(done("resource clear web")).contains("cli-prefer-web");
    assertThat(done("constraint list")).contains("lasting").doesNotContain("cli-");
  }

  private Run runImport() {
    return pk("cluster", "import", "--force", cib.toString());
  }

  private static ClusterClient connect() {
    return new MemoryProvider()
        .connect(new StoreSettings(ADDRESS, null, null, null, null, Map.of()), true);
  }

  private static String done(String line) {
    Run run = pk(line.split(" "));
    assertThat(run.err()).as(line).isEmpty();
    return run.out();
  }

  private static Run pk(String... arguments) {
    return Run.pk(Map.of("PACEKEEPER_ZOOKEEPER", ADDRESS), arguments);
  }
}
