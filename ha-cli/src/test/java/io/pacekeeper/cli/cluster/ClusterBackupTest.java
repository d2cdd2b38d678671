package io.pacekeeper.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.ElectedDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.protocol.FeatureSet;
import io.pacekeeper.core.status.ClusterHistory;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.ClusterClient.WriteResult;
import io.pacekeeper.store.backup.Backup;
import io.pacekeeper.store.backup.BackupFile;
import io.pacekeeper.store.backup.Restoration;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code pk cluster backup} and {@code restore}. */
@Tag("slow")
class ClusterBackupTest extends BackupFixture {
  @Test
  void aRestoredClusterDoesNotLookDamaged() {
    put(LEASE, HELD);
    put(
        DocumentKey.report("node1"),
        new ReportDocument("a-life", new OrderNumber(7, 1), false, new TreeMap<>()));
    ClusterClient target = connect("new");

    Restoration.run(backupOf(old), target, null, note(0));

    assertThat(ClusterView.of(target.documents(), Instant.now()).status().warnings())
        .noneMatch(text -> text.contains("is missing"));
  }

  @Test
  void aRestoredClusterKnowsWhoHadChangedANodeThatWasDeleted() {
    put(DocumentKey.node("node7"), NodeDocument.EMPTY);
    succeeds(pk("node", "attribute", "node7", "rack=b"));
    succeeds(pk("node", "standby", "node7", "--reason", "sold"));
    succeeds(cluster("", "node delete node7"));
    succeeds(cluster("", "backup FILE"));
    ClusterClient target = connect("new");

    Restoration.run(BackupFile.read(file), target, null, note(0));

    assertThat(target.view().history().events())
        .extracting(ClusterHistory.Event::text)
        .anyMatch(text -> text.contains("rack") && text.contains("via pk node attribute"))
        .anyMatch(text -> text.startsWith("standby of node7 (reason: sold)"));
  }

  @Test
  void aFileIsPrivateAndReplacedOnlyByAWholeBackup() throws Exception {
    succeeds(cluster("", "backup FILE"));
    String good = Files.readString(file);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");

    fails(cluster("", "backup FILE"), "use --force");
    overwrite(IMPORTER, json -> "{");
    fails(cluster("", "backup FILE --force"), "checkpoints/importer cannot be read");
    Backup invalid =
        new Backup(
            "shop",
            Instant.now(),
            false,
            Map.of(),
            null,
            Map.of(DocumentKey.CONFIG, ConfigDocument.EMPTY, IMPORTER, HELD),
            Map.of());
    assertThatThrownBy(() -> BackupFile.write(file, invalid)).isInstanceOf(HaException.class);

    assertThat(Files.readString(file)).isEqualTo(good);
    assertThat(file.resolveSibling(".").toFile().list()).hasSize(1);
  }

  @Test
  void aDamagedFileIsRefusedAndAReformattedOneIsNot() throws IOException {
    succeeds(cluster("", "backup FILE"));
    Backup backup = BackupFile.read(file);
    String good = Files.readString(file);
    for (Map.Entry<String, String> bad :
        Map.of(
                "",
                "it is empty",
                "{}",
                "has not written it",
                good.substring(0, 200),
                "not JSON",
                good.replace("棚 5000", "棚 5001"),
                "checksum",
                good.replaceFirst(":1,", ":2,"),
                "use a newer pk")
            .entrySet()) {
      Files.writeString(file, bad.getKey());
      fails(cluster("new", "restore FILE"), bad.getValue());
    }
    try (OutputStream packed = new GZIPOutputStream(Files.newOutputStream(file))) {
      packed.write(good.getBytes(StandardCharsets.UTF_8));
    }
    fails(cluster("new", "restore FILE"), "unpack it if it is compressed");
    fails(cluster("new", "status"), "unknown cluster");

    for (Charset charset :
        List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
      Files.writeString(file, "\ufeff" + good.replace(",", ",\r\n  "), charset);
      assertThat(BackupFile.read(file)).isEqualTo(backup);
    }
  }

  @Test
  void anExistingClusterIsLeftAloneUntilItIsDestroyed() {
    Backup backup = backupOf(old);
    put(DocumentKey.elected("node2"), new ElectedDocument(2_000_000_000, "later"));
    List<Stored> before = old.documents();

    assertThatThrownBy(() -> Restoration.run(backup, old, null, note(0)))
        .hasMessageContaining("already exists");
    assertThat(old.documents()).isEqualTo(before);

    succeeds(cluster("", "destroy --force"));
    Restoration.run(backup, old, null, note(0));
    assertThat(termOf(old).term()).isGreaterThan(2_000_000_000);
  }

  @Test
  void heldLeasesNeedAConfirmationAndThenEnd() {
    put(LEASE, HELD);
    succeeds(cluster("", "backup FILE"));
    String[] restore = {"cluster", "restore", file.toString(), "--chroot", chroot("new")};

    fails(pk(restore), "held leases (node1)");
    fails(pkAnswering("yes", restore), "not the name");
    fails(cluster("new", "restore FILE --cluster mail"), "holds cluster shop, not mail");
    succeeds(pkAnswering("shop", restore));

    assertThat(backupOf(connect("new")).documents())
        .containsEntry(LEASE, HELD.dead(LeaseDocument.Host.UNKNOWN));
  }

  @Test
  void tokensGrowIfOneBackupIsRestoredTwice() {
    restoreTwice(7);
    restoreTwice(2_000_000_000);
  }

  private void restoreTwice(long term) {
    put(DocumentKey.TERM, new TermDocument(term, "node1", "a-life"));
    Backup backup = backupOf(old);
    ClusterClient first = connect("first" + term);
    ClusterClient second = connect("second" + term);

    assertThatThrownBy(() -> Restoration.run(backup, first, null, note(-600)))
        .hasMessageContaining("clock");
    Restoration.run(backup, first, null, note(1));
    Restoration.run(backup, second, null, note(61));

    assertThat(termOf(first).term()).isGreaterThan(term);
    assertThat(termOf(second).term()).isGreaterThanOrEqualTo(termOf(first).term() + 60);
  }

  @Test
  void nodesWaitUntilAnInterruptedRestoreIsRepeatedEvenWithAnotherFile() {
    Backup earlier = backupOf(old);
    put(DocumentKey.checkpoints("later"), new CheckpointsDocument(1, Map.of(), null));
    ClusterClient target = connect("new");
    assertThatThrownBy(() -> Restoration.run(backupOf(old), interrupted(target), null, note(0)))
        .hasMessageContaining("can be repeated");
    HaNode node =
        builder("node1")
            .chroot(chroot("new"))
            .awaitSetup(false)
            .startupDelay(Duration.ZERO)
            .start();
    nodes.add(node);
    await()
        .until(
            () -> cluster("new", "status").out().contains("waits for the cluster to be restored"));
    fails(cluster("new", "backup FILE"), "is being restored");
    fails(cluster("new", "unretire --force"), "is being restored");

    Restoration.run(earlier, target, null, note(0));

    await().atMost(TIMEOUT).until(() -> node.isActive("ledger"));
    assertThat(target.store().readCheckpoints()).extracting(Stored::key).containsExactly(IMPORTER);
    assertThat(target.store().checkpoints("importer").get(0).ledger()).containsExactly("run\t棚");
  }

  @Test
  void aSecondRestoreStopsTheFirst() {
    Backup backup = backupOf(old);
    ClusterClient target = connect("new");
    ClusterClient overtaken =
        intercepted(
            target,
            (steps, write) -> {
              WriteResult result = write.get();
              if (result == WriteResult.WRITTEN) {
                Restoration.run(backup, target, null, note(0));
              }
              return result;
            });

    assertThatThrownBy(() -> Restoration.run(backup, overtaken, null, note(0)))
        .hasMessageContaining("another command");
    assertThat(backupOf(target).config().transfer()).isNull();
  }

  @Test
  void theMostCheckpointsOfFullSizeArriveThoughEveryAnswerIsLost() {
    Map<DocumentKey, Document> all =
        new HashMap<>(Map.of(DocumentKey.CONFIG, ConfigDocument.EMPTY));
    Document full =
        new CheckpointsDocument(
            1, Map.of("k", "v".repeat(CheckpointsDocument.MAX_BYTES - 1)), null);
    for (int shard = 0; shard < CheckpointsDocument.MAX_DOCUMENTS; shard++) {
      all.put(DocumentKey.checkpoints("s".repeat(128) + ":" + shard), full);
    }
    ClusterClient target = connect("new");
    ClusterClient deaf =
        intercepted(
            target,
            (steps, write) ->
                write.get() == WriteResult.WRITTEN ? WriteResult.UNKNOWN : WriteResult.CONFLICT);

    Restoration.run(
        new Backup("shop", Instant.now(), false, Map.of(), null, all, Map.of()),
        deaf,
        null,
        note(0));

    assertThat(target.store().readCheckpoints())
        .hasSize(CheckpointsDocument.MAX_DOCUMENTS)
        .allMatch(one -> full.equals(one.document()));
  }

  @Test
  void unknownFieldsSurviveButANewerFeatureSetIsRefused() throws Exception {
    DocumentKey declared = DocumentKey.declared("node1");
    put(
        declared,
        new DeclaredDocument(
            "shop", new ConfigDocument.Application(1, new TreeMap<>()), Set.of(), Set.of()));
    List<DocumentKey> keys = List.of(DocumentKey.CONFIG, declared, IMPORTER);
    for (DocumentKey key : keys) {
      overwrite(key, json -> "{\"later\":[1.50]," + json.substring(1));
    }
    succeeds(cluster("", "backup FILE"));

    Restoration.run(BackupFile.read(file), connect("new"), null, note(0));

    succeeds(cluster("new", "backup FILE --force"));
    assertThat(Files.readString(file).split(Pattern.quote("\"later\":[1.50]"), -1))
        .hasSize(keys.size() + 1);
    put(DocumentKey.CONFIG, ConfigDocument.EMPTY.withFeatureSet(FeatureSet.NEWEST + 1));
    fails(cluster("", "backup FILE --force"), "use a newer pk");
  }

  @Test
  void anObserverSavesAProtectedClusterAndOnlyTheRoleNodeRestoresIt() {
    succeeds(as("nodes", "safe", "cluster", "setup", "shop", "node1"));
    succeeds(as("nodes", "safe", "access", "grant", "observer", "otto"));
    succeeds(as("nodes", "safe", "access", "grant", "admin", "ann"));
    succeeds(as("otto", "safe", "cluster", "backup", file.toString()));
    succeeds(as("ann", "safe", "cluster", "destroy", "--force"));

    fails(as("ann", "safe", "cluster", "restore", file.toString()), "role node");
    fails(as("ann", "safe", "cluster", "status"), "not set up");
    fails(cluster("new", "restore FILE"), "give the credentials of its nodes");
    succeeds(as("nodes", "new", "cluster", "restore", file.toString()));

    succeeds(as("nodes", "new", "cluster", "status"));
    assertThat(cluster("new", "status").status()).isEqualTo(ExitStatus.FAILED);
  }

  private PkCall as(String user, String place, String... words) {
    Map<String, String> environment = new HashMap<>(environment());
    environment.put("PACEKEEPER_CHROOT", chroot(place));
    environment.put("PACEKEEPER_CREDENTIALS", user + ":a-long-enough-password");
    environment.put("PACEKEEPER_NEW_PASSWORD", "a-long-enough-password");
    return PkCall.pk(environment, words);
  }

  private void overwrite(DocumentKey key, UnaryOperator<String> change) throws Exception {
    String path = new ZnodePaths(chroot(""), "shop").of(key);
    ZooKeeper raw = new ZooKeeper(servers(), 10_000, event -> {});
    try {
      raw.setData(
          path,
          change.apply(new String(raw.getData(path, false, null), UTF_8)).getBytes(UTF_8),
          -1);
    } finally {
      raw.close();
    }
  }
}
