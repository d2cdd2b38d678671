package io.pacekeeper.compatibility.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pacekeeper.compatibility.Release;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/**
 * A cluster made of recorded documents, below a path of its own. Its members are there until it is
 * closed: then it is as if they had crashed.
 */
final class StoredCluster implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final String servers;
  private final String chroot = "/" + UUID.randomUUID();
  private final ZooKeeper session;

  /** What {@code pk} shows as JSON: the file that keeps it, the exit status, and the command. */
  enum Shown {
    STATUS("status.json", 4, "status --json"),
    MEMBERSHIP("membership.json", 0, "status membership --json"),
    HISTORY("history.json", 0, "history --json"),
    EXPLANATION("explain.json", 0, "resource explain ledger --json"),
    CONFIGURATION("config.json", 0, "config show"),
    SIMULATION("simulate.json", 0, "simulate INPUT --json"),
    CONSTRAINTS("constraints.json", 0, "constraint list --json"),
    RESOURCES("resources.json", 0, "resource config --json");

    final String file;
    private final int status;
    private final String command;

    Shown(String file, int status, String command) {
      this.file = file;
      this.status = status;
      this.command = command;
    }

    boolean isIn(Release release) {
      return release.isAtLeast(Release.V0_2_0) || (this != CONSTRAINTS && this != RESOURCES);
    }
  }

  StoredCluster(String servers, List<String> documents)
      throws IOException, KeeperException, InterruptedException {
    this.servers = servers;
    this.session = Shop.connect(servers);
    ZooKeeperTree.load(
        session,
        documents.stream().map(line -> line.replaceFirst("^" + Shop.CHROOT, chroot)).toList());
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

  ZooKeeperClusterClient client() {
    return ZooKeeperClusterClient.builder(servers)
        .chroot(chroot)
        .credentials(Shop.USER, Shop.PASSWORD.toCharArray())
        .connect();
  }

  /**
   * Asks {@code pk} for JSON.
   *
   * @param input a saved input of the scheduler
   */
  JsonNode show(Shown shown, Path input) throws IOException, ReflectiveOperationException {
    String command = shown.command.replace("INPUT", input.toString());
    return JSON.readTree(pk().run(shown.status, command.split(" ")));
  }

  @Override
  public void close() throws InterruptedException {
    session.close();
  }
}
