package io.pacekeeper.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Iterables;
import io.pacekeeper.compatibility.FormerFields;
import io.pacekeeper.compatibility.Release;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/**
 * A cluster made of recorded documents, below a path of its own. Its members are there until it is
 * closed: then it is as if they had crashed.
 */
final class StoredCluster implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The number of a transaction, which a revoked lease has since feature set 9. */
  private static final Pattern RENEWED = Pattern.compile("\"renewed\":(\\d+)");

  private final String servers;
  private final String chroot = "/" + UUID.randomUUID();
  private final ZooKeeper session;
  private final List<String> documents;

  /**
   * What {@code pk} shows as JSON: since when, the file that keeps it, the exit status, and the
   * command.
   */
  enum Shown {
    STATUS(Release.V0_1_0, "status.json", 4, "status --json"),
    MEMBERSHIP(Release.V0_1_0, "membership.json", 0, "status membership --json"),
    HISTORY(Release.V0_1_0, "history.json", 0, "history --json"),
    EXPLANATION(Release.V0_1_0, "explain.json", 0, "resource explain ledger --json"),
    CONFIGURATION(Release.V0_1_0, "config.json", 0, "config show"),
    SIMULATION(Release.V0_1_0, "simulate.json", 0, "simulate INPUT --json"),
    CONSTRAINTS(Release.V0_2_0, "constraints.json", 0, "constraint list --json"),
    RESOURCES(Release.V0_2_0, "resources.json", 0, "resource config --json"),
    VERIFICATION(Release.V0_3_0, "verify.json", 4, "verify --json");

    final String file;
    private final Release since;
    private final int status;
    private final String command;

    Shown(Release since, String file, int status, String command) {
      this.since = since;
      this.file = file;
      this.status = status;
      this.command = command;
    }

    boolean isIn(Release release) {
      return release.isAtLeast(since);
    }
  }

  StoredCluster(String servers, List<String> documents)
      throws IOException, KeeperException, InterruptedException {
    this.servers = servers;
    this.documents = documents;
    this.session = Shop.connect(servers);
    ZooKeeperTree.load(
        session,
        documents.stream().map(line -> line.replaceFirst("^" + Shop.CHROOT, chroot)).toList());
    // A new server counts from 0, so a node would seem to have joined before a recorded renewal.
    long newest =
        RENEWED
            .matcher(String.join("\n", documents))
            .results()
            .mapToLong(number -> Long.parseLong(number.group(1)))
            .max()
            .orElse(0);
    for (long transaction = 0; transaction < newest; ) {
      transaction = session.setData(chroot, new byte[0], -1).getMzxid();
    }
  }

  Pk pk() {
    return new Pk(servers, chroot);
  }

  ZooKeeperNode.Builder node(Release release, String name) {
    return Shop.node(release, servers, chroot, name);
  }

  ZooKeeperNode.Builder largeNode(String name) {
    return Shop.largeNode(servers, chroot, name);
  }

  ZooKeeperNode.Builder pod(String name) {
    return Shop.pod(servers, chroot, name);
  }

  ZooKeeperNode.Builder peer(Office office, String name) {
    return office.peer(servers, chroot, name);
  }

  ZooKeeperNode.Builder plainNode(String name) {
    return Shop.plainNode(servers, chroot, name);
  }

  ZooKeeperClusterClient client() {
    return ZooKeeperClusterClient.builder(servers)
        .chroot(chroot)
        .credentials(Shop.USER, Shop.PASSWORD.toCharArray())
        .connect();
  }

  /**
   * Asks {@code pk} for JSON. The address of the server, whose port changes, is replaced.
   *
   * @param input a saved input of the scheduler
   */
  JsonNode show(Shown shown, Path input) throws IOException, ReflectiveOperationException {
    String[] words =
        Arrays.stream(shown.command.split(" "))
            .map(word -> word.replace("INPUT", input.toString()))
            .toArray(String[]::new);
    return show(shown.status, words);
  }

  /** Does the same for any command, which has to end with that status. */
  JsonNode show(int status, String... words) throws IOException, ReflectiveOperationException {
    renewLeases();
    ScheduledExecutorService members = Executors.newSingleThreadScheduledExecutor();
    Future<?> renewals = members.scheduleWithFixedDelay(this::renewLeases, 1, 1, TimeUnit.SECONDS);
    try {
      String shown = pk().run(status, words);
      assertThat(renewals).isNotDone();
      return JSON.readTree(shown.replace(servers, "zookeeper:2181"));
    } finally {
      members.shutdown();
    }
  }

  /** The members renewed while they were recorded. With an old lease, they are shown as lost. */
  void renewLeases() {
    String root = chroot + "/" + Shop.CLUSTER;
    try {
      for (String member : session.getChildren(root + "/members", false)) {
        String lease = root + "/leases/" + member;
        session.setData(lease, session.getData(lease, false, null), -1);
      }
    } catch (KeeperException | InterruptedException e) {
      throw new IllegalStateException("a lease could not be renewed", e);
    }
  }

  /**
   * Reads each document and formats it again, and returns the recorded fields that are lost on the
   * way. Nodes of the release would miss them during an upgrade. It is not for split documents.
   */
  List<String> lostFields() throws IOException {
    Map<String, JsonNode> today = new HashMap<>();
    try (ZooKeeperClusterClient client = client()) {
      for (Stored stored : Iterables.concat(client.documents(), client.store().readCheckpoints())) {
        if (stored.document() == null) {
          continue; // It cannot be read, and is reported as lost below.
        }
        // Parsed like the recorded text, so that equal numbers have equal types.
        today.put(
            Shop.CHROOT + "/" + Shop.CLUSTER + "/" + stored.key().path(),
            JSON.readTree(DocumentFormat.bytes(DocumentFormat.write(stored.document()))));
      }
    }
    List<String> lost = new ArrayList<>();
    for (Map.Entry<String, String> znode : ZooKeeperTree.data(documents).entrySet()) {
      if (znode.getValue().startsWith("{")) {
        JsonNode now = today.getOrDefault(znode.getKey(), JSON.missingNode());
        ObjectNode recorded = FormerFields.merged((ObjectNode) JSON.readTree(znode.getValue()));
        recorded.remove("mark"); // The store adds it to a lease.
        JsonComparison.missing(recorded, now)
            .forEach(field -> lost.add(znode.getKey() + " " + field));
      }
    }
    return lost;
  }

  @Override
  public void close() throws InterruptedException {
    session.close();
  }
}
