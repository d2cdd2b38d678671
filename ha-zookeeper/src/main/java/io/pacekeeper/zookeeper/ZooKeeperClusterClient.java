package io.pacekeeper.zookeeper;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.Names;
import io.pacekeeper.api.ToolApi;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.runtime.admin.Administration;
import io.pacekeeper.runtime.admin.StoreConnection;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.ClusterFollower;
import io.pacekeeper.store.Credentials;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.store.BlockingLayer;
import io.pacekeeper.zookeeper.store.ZooKeeperLayer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A tool's connection to a cluster in ZooKeeper: it reads and changes documents, and is no node.
 * Thread-safe. Every failure is a {@link HaException} of one sentence.
 */
@ToolApi
public final class ZooKeeperClusterClient implements ClusterClient {

  private final ZooKeeperOptions options;
  private final String cluster;
  private final Duration timeout;
  private final BlockingLayer layer;

  private ZooKeeperClusterClient(ZooKeeperOptions options, Duration timeout, BlockingLayer layer) {
    this.options = options;
    this.timeout = timeout;
    this.cluster = options.cluster();
    this.layer = layer;
  }

  /** What became of a transaction. */
  public sealed interface CommitResult {
    /**
     * Everything was written.
     *
     * @param documents for each {@code Set} and {@code Create}, in order, how the document reads
     */
    record Written(List<Stored> documents) implements CommitResult {
      public Written {
        documents = List.copyOf(documents);
      }
    }

    /** Nothing was written: a step did not hold. Read again and decide anew. */
    record Conflict(DocumentKey key) implements CommitResult {}

    /** Whether anything was written is not known. It may still be, later. */
    record Unknown() implements CommitResult {}
  }

  /**
   * Returns a builder of a connection.
   *
   * @param connectString the ZooKeeper servers, as {@code host:port,host:port}
   * @throws IllegalArgumentException if that cannot be understood
   */
  public static Builder builder(String connectString) {
    return new Builder(connectString);
  }

  @Override
  public String cluster() {
    return cluster;
  }

  @Override
  public boolean isOpen() {
    return access().isOpen();
  }

  @Override
  public boolean mayRead() {
    return layer.mayRead();
  }

  /**
   * Returns the administrator of the cluster, which uses this connection. The history shows the
   * user of this JVM as the author.
   */
  public ClusterAdmin admin() {
    return new Administration(
        new Administration.Connections() {
          @Override
          public <T> T use(Function<StoreConnection, T> work) {
            return work.apply(store());
          }
        },
        cluster,
        System.getProperty("user.name"),
        null);
  }

  @Override
  public StoreConnection store() {
    return layer.store();
  }

  /** Returns who may do what with the cluster. */
  public ClusterAccess access() {
    return new ClusterAccess(options, layer, this);
  }

  /** Returns how nodes are asked to prove that they hold the cluster's credentials. */
  public HostProofs hostProofs() {
    return new HostProofs(options, layer, this);
  }

  /**
   * Returns why a resource is where it is.
   *
   * @throws HaException if there is no such resource, with those that there are
   */
  public Explanation explain(String resource) {
    ClusterView view = view();
    try {
      return view.explain(resource);
    } catch (IllegalArgumentException e) {
      throw new HaException(String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Writes all of a transaction or nothing, and does not try again.
   *
   * @throws HaException if it is not allowed, or too large
   */
  public CommitResult commit(Transaction transaction) {
    Input.FromLayer answer = layer.store().commit(transaction);
    if (answer instanceof Input.Committed committed) {
      return new CommitResult.Written(committed.written());
    } else if (answer instanceof Input.Conflicted conflicted) {
      return new CommitResult.Conflict(conflicted.key());
    } else if (answer instanceof Input.Refused refused) {
      throw new HaException(refused.reason());
    }
    return new CommitResult.Unknown();
  }

  /**
   * Puts a node in standby or takes it out, whoever else claims that it be.
   *
   * @param node the node's name; one that the cluster knows
   * @param standby whether nothing is to run on it
   * @param note who changes it
   * @return false if it was so already
   * @throws HaException if there is no such node, with those that there are
   */
  public boolean setStandby(String node, boolean standby, ChangeNote note) {
    requireNode(node);
    List<Claim> claims =
        standby ? List.of(new Claim(note.by(), "", note.at(), null)) : List.<Claim>of();
    return change(
        DocumentKey.node(node),
        NodeDocument.EMPTY,
        before ->
            before.isStandby(note.at()) == standby ? before : before.withStandby(claims, note));
  }

  /**
   * Throws unless the cluster knows a node.
   *
   * @throws HaException with the nodes that there are
   */
  public void requireNode(String node) {
    TreeSet<String> nodes = new TreeSet<>();
    documents().stream().map(stored -> stored.key().node()).forEach(nodes::add);
    nodes.remove("");
    if (!nodes.contains(node)) {
      throw new HaException("unknown node " + node + known("nodes", nodes));
    }
  }

  /** Begins to follow the cluster on another connection, which the caller must close. */
  public LiveCluster follow() {
    return new LiveCluster(follower());
  }

  @Override
  public ClusterFollower follower() {
    return new ClusterFollower(
        BlockingLayer.name(options), timeout, filter -> new ZooKeeperLayer(options, filter));
  }

  @Override
  public void close() {
    layer.close();
  }

  private static String known(String what, Collection<String> names) {
    return names.isEmpty()
        ? ": there are no " + what
        : "; known " + what + ": " + String.join(", ", names);
  }

  /** Builds a connection. Everything has defaults. */
  public static final class Builder {
    /** How long connecting and each request may take unless told otherwise: 10 seconds. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    private ZooKeeperOptions options;
    private @Nullable String cluster;
    private Duration timeout = DEFAULT_TIMEOUT;

    private Builder(String connectString) {
      // The cluster's name is a stand-in until the connection is made.
      this.options = ZooKeeperOptions.of(connectString, "unnamed").withoutCreating();
    }

    /** Names the cluster. By default it is the only one that is there. */
    public Builder cluster(String name) {
      cluster = Names.requireValid("cluster", name);
      return this;
    }

    /** Sets the path below which clusters are. Default {@code /pacekeeper}. */
    public Builder chroot(String path) {
      options = options.withChroot(path);
      return this;
    }

    /** Sets how long connecting may take, and each request after it. Default 10 s. */
    public Builder timeout(Duration value) {
      if (value.isNegative() || value.isZero()) {
        throw new IllegalArgumentException(
            "the timeout must be longer than zero, but it is " + Durations.format(value));
      }
      timeout = value;
      return this;
    }

    /**
     * Sets the name and the password of somebody who has a role in the cluster, or its nodes'.
     *
     * @param password copied; may be cleared afterwards
     */
    public Builder credentials(String user, char[] password) {
      options = options.withCredentials(Credentials.of(user, password));
      return this;
    }

    /**
     * Takes a name and a password from a file that has {@code user:password} in one line.
     *
     * @throws IllegalArgumentException if it cannot be read, or is not written so
     */
    public Builder credentialsFile(Path file) {
      options = options.withCredentials(Credentials.read(file));
      return this;
    }

    /**
     * Sets a property of ZooKeeper's client for this connection alone, by the name of the system
     * property that it wins over.
     */
    public Builder property(String name, String value) {
      options =
          options.withProperty(
              Objects.requireNonNull(name, "name"), Objects.requireNonNull(value, "value"));
      return this;
    }

    /**
     * Makes the place of the cluster in ZooKeeper where there is none, for whoever sets one up.
     * Otherwise a connection to a cluster that is not there is refused.
     */
    public Builder creating() {
      options = options.withCreating();
      return this;
    }

    /**
     * Returns the names of the clusters that are there.
     *
     * @throws HaException if ZooKeeper cannot be reached in time
     */
    public List<String> clusters() {
      try (BlockingLayer layer = new BlockingLayer(options.withoutCreating(), timeout)) {
        layer.connect();
        return layer.clusters();
      }
    }

    /**
     * Connects to the cluster.
     *
     * @throws HaException if ZooKeeper cannot be reached in time, or there is no such cluster
     */
    public ZooKeeperClusterClient connect() {
      String name = cluster == null ? only(clusters()) : cluster;
      ZooKeeperOptions here = options.withCluster(name);
      BlockingLayer layer = new BlockingLayer(here, timeout);
      try {
        layer.connect();
        List<String> clusters = layer.clusters();
        if (!clusters.contains(name)) {
          throw new HaException("unknown cluster " + name + where() + known("clusters", clusters));
        }
      } catch (RuntimeException e) {
        layer.close();
        throw e;
      }
      return new ZooKeeperClusterClient(here, timeout, layer);
    }

    private String only(List<String> clusters) {
      if (clusters.size() != 1) {
        throw new HaException(
            clusters.isEmpty()
                ? "no cluster was found" + where()
                : "several clusters were found"
                    + where()
                    + ": name one of "
                    + String.join(", ", clusters));
      }
      return clusters.get(0);
    }

    private String where() {
      return " in ZooKeeper at " + options.connectString() + " below " + options.chroot();
    }
  }
}
