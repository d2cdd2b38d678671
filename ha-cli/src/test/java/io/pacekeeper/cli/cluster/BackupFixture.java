package io.pacekeeper.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.cli.PkCall;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.ClusterClient.WriteResult;
import io.pacekeeper.store.backup.Backup;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** An old and a new place for the cluster {@code shop}, which has documents but no nodes. */
abstract class BackupFixture extends ClusterFixture {
  static final DocumentKey IMPORTER = DocumentKey.checkpoints("importer");
  static final DocumentKey LEASE = DocumentKey.lease("node1");
  static final LeaseDocument HELD =
      new LeaseDocument(LeaseDocument.State.HELD, "a-life", Duration.ofMillis(10), Duration.ZERO);

  private final List<ClusterClient> clients = new ArrayList<>();
  Path file;
  ClusterClient old;

  @BeforeEach
  void createTheOldCluster(@TempDir Path folder) {
    file = folder.resolve("my shop.backup");
    old = connect("");
    put(DocumentKey.CONFIG, ConfigDocument.EMPTY);
    put(DocumentKey.TERM, new TermDocument(7, "node1", "a-life"));
    put(LEASE, HELD.with(LeaseDocument.State.RELEASED));
    put(
        IMPORTER,
        new CheckpointsDocument(
            7L << 32,
            Map.of("offset", "棚 5000"),
            null,
            null,
            0,
            List.of("run\t棚"),
            List.of(),
            null));
  }

  @AfterEach
  void closeClients() {
    clients.forEach(ClusterClient::close);
    clients.clear();
  }

  String servers() {
    return Objects.requireNonNull(environment().get("PACEKEEPER_ZOOKEEPER"));
  }

  String chroot(String place) {
    return environment().get("PACEKEEPER_CHROOT") + place;
  }

  ClusterClient connect(String place) {
    ClusterClient client =
        ZooKeeperClusterClient.builder(servers())
            .chroot(chroot(place))
            .cluster("shop")
            .creating()
            .connect();
    clients.add(client);
    return client;
  }

  void put(DocumentKey key, Document document) {
    assertThat(old.write(Transaction.of(Transaction.write(key, old.read(key), document))))
        .isEqualTo(WriteResult.WRITTEN);
  }

  /** Runs {@code pk cluster} at a place. The word FILE stands for the file. */
  PkCall cluster(String place, String line) {
    return pk(
        Stream.of(("cluster " + line + " --chroot " + chroot(place)).split(" "))
            .map(word -> word.equals("FILE") ? file.toString() : word)
            .toArray(String[]::new));
  }

  static Backup backupOf(ClusterClient client) {
    return Backup.take(client, Instant.now());
  }

  static TermDocument termOf(ClusterClient client) {
    return (TermDocument)
        Objects.requireNonNull(backupOf(client).documents().get(DocumentKey.TERM));
  }

  static ChangeNote note(int inSeconds) {
    return new ChangeNote("ann", "a test", Instant.now().plusSeconds(inSeconds));
  }

  /** Returns a client whose commits of a restore pass through a function. */
  static ClusterClient intercepted(
      ClusterClient client, BiFunction<Transaction, Supplier<WriteResult>, WriteResult> commit) {
    return (ClusterClient)
        Proxy.newProxyInstance(
            ClusterClient.class.getClassLoader(),
            new Class<?>[] {ClusterClient.class},
            (proxy, method, arguments) ->
                method.getName().equals("writeCopies") && arguments[0] instanceof Transaction steps
                    ? commit.apply(steps, () -> client.write(steps))
                    : method.invoke(client, arguments));
  }

  /** Returns a client that loses the last commit of a restore. */
  static ClusterClient interrupted(ClusterClient client) {
    return intercepted(
        client,
        (steps, write) ->
            steps.steps().get(0).key().equals(DocumentKey.TERM)
                ? WriteResult.UNKNOWN
                : write.get());
  }

  static void succeeds(PkCall call) {
    assertThat(call.status()).as(call.err()).isZero();
  }

  static void fails(PkCall call, String text) {
    assertThat(call.err()).contains(text).hasLineCount(1);
    assertThat(call.status()).isEqualTo(ExitStatus.FAILED);
  }
}
