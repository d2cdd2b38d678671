package io.pacekeeper.runtime;

import static io.pacekeeper.runtime.RuntimeSettings.positive;
import static io.pacekeeper.runtime.RuntimeSettings.requireNamed;

import io.pacekeeper.api.AlertScript;
import io.pacekeeper.api.ClusterListener;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.JoinException;
import io.pacekeeper.api.Names;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.core.controller.JoinOptions;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.runtime.companion.CompanionLaunch;
import io.pacekeeper.runtime.companion.ContainerLayout;
import io.pacekeeper.runtime.companion.LostSettings;
import io.pacekeeper.runtime.external.AgentHost;
import io.pacekeeper.runtime.external.AgentSettings;
import io.pacekeeper.runtime.fencing.FencingSettings;
import io.pacekeeper.runtime.lease.Halter;
import io.pacekeeper.runtime.peer.PeerSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Builds a node of a cluster. Each kind of store has a subclass: get one from {@code ZooKeeperNode}
 * or {@code PostgresNode}. Only {@link #cluster} and {@link #node} are required.
 *
 * <pre>{@code
 * HaNode node =
 *     ZooKeeperNode.builder("zk1:2181,zk2:2181,zk3:2181")
 *         .cluster("shop")
 *         .node("node1")
 *         .resource(new Ledger())
 *         .join();
 * }</pre>
 *
 * @param <B> the subclass, so that calls can be chained
 */
public abstract class NodeBuilder<B extends NodeBuilder<B>> {
  /** The default join timeout: 30 seconds. */
  public static final Duration DEFAULT_JOIN_TIMEOUT = Duration.ofSeconds(30);

  /** The default read timeout: 5 seconds. */
  public static final Duration DEFAULT_READ_TIMEOUT = Duration.ofSeconds(5);

  private @Nullable String cluster;
  private boolean clusterIsDefault;
  private @Nullable String node;
  private NodeOptions options = NodeOptions.DEFAULTS;
  private Duration joinTimeout = DEFAULT_JOIN_TIMEOUT;
  private Duration readTimeout = DEFAULT_READ_TIMEOUT;
  private boolean shutdownHook = true;
  private @Nullable Boolean warmup;
  private Clock clock = Clock.system();
  private Companion companion = Companion.PREFERRED;
  private Halter halter = Halter.jvm();
  private PeerSettings peers = PeerSettings.NONE;
  private final NodeOutputs outputs = new NodeOutputs();
  private final Declarations declared = new Declarations();
  private AgentSettings agents = new AgentSettings(false, null);
  private BiPredicate<String, String> missesVariable = (name, value) -> LostSettings.matters(name);
  private int fencingThreads = FencingSettings.DEFAULT_THREADS;

  /** Creates a builder with the default of every setting. */
  protected NodeBuilder() {
    // First of all, because reading a resource would fail there with a misleading message.
    if ("runtime".equals(System.getProperty("org.graalvm.nativeimage.imagecode"))) {
      throw new HaException(
          "Pacekeeper does not work in a GraalVM native image: run the application on a JVM");
    }
  }

  /** Returns this builder. */
  protected abstract B self();

  /**
   * Creates a connection to the cluster's store, without starting it. Called each time the node
   * starts. The node also opens a short-lived layer for each change that its application makes
   * through {@link HaNode#admin}. So each call must return a new layer with a session of its own.
   *
   * @param cluster the cluster's name
   * @param node the node's name
   * @param lease the node's lease
   */
  protected abstract ClusterLayer newLayer(String cluster, String node, LeaseOptions lease);

  /**
   * The same for a node whose fencing device waits for the end of its session. By default it calls
   * the other method.
   *
   * @param session the timeout of the session, unless the application has set one
   */
  protected ClusterLayer newLayer(
      String cluster, String node, LeaseOptions lease, Duration session) {
    return newLayer(cluster, node, lease);
  }

  /**
   * Returns how to start a companion of the node. Called each time the node starts, unless
   * companions are off.
   *
   * @return the launch, or null if this kind of store has no companions, which is the default
   * @throws HaException if a companion cannot run here
   */
  protected @Nullable CompanionLaunch newCompanion(String cluster, String node) {
    return null;
  }

  /** Returns the format of saved scheduler inputs, or null if this kind of store has none. */
  protected @Nullable Function<? super SavedInput, byte[]> schedulerInputFormat() {
    return null;
  }

  /** Returns whether the layers have {@linkplain ClusterLayer#transactions transactions}. */
  protected boolean sharesTransactions() {
    return false;
  }

  /** Sets the name of the cluster. Required. */
  public B cluster(String name) {
    cluster = Names.requireValid("cluster", name);
    clusterIsDefault = false;
    return self();
  }

  /** Sets the name of the node, which must be unique in the cluster. Required. */
  public B node(String name) {
    node = Names.requireValid("node", name);
    return self();
  }

  /**
   * Adds a resource. The cluster runs it on one of the nodes that have it, so add it on every node
   * that may run it.
   *
   * @param resource a {@link Resource}, or an object of a class annotated with {@link
   *     io.pacekeeper.api.annotation.HaResource}
   * @throws IllegalArgumentException if an annotation is wrong, or the id is already used
   */
  public B resource(Object resource) {
    declared.addResource(resource);
    return self();
  }

  /**
   * Sets whether the node runs every external agent that the cluster uses and this host has
   * installed. That includes the resources and fencing devices that administrators create, so
   * administrators can then run programs as this JVM's user. Default false: the node runs only what
   * its application declares.
   */
  public B hostAgents(boolean wanted) {
    if (wanted && AgentHost.provider() == null) {
      throw new IllegalArgumentException("hostAgents needs io.pacekeeper:ha-agents: add it");
    }
    agents = new AgentSettings(wanted, agents.base());
    return self();
  }

  /**
   * Sets the local folder in which the node records which resources external agents have started.
   * Default {@code /var/lib/pacekeeper} for root, and {@code ~/.local/state/pacekeeper} for others.
   */
  public B agentFolder(Path folder) {
    agents = new AgentSettings(agents.everything(), folder.toAbsolutePath());
    return self();
  }

  /**
   * Sets the length of the node's lease. If a host is lost, the other nodes wait until its lease
   * expires before they take over. A shorter lease makes that failover faster, but the node then
   * survives only shorter pauses. At least 500 ms. Default 20 seconds.
   *
   * <p>A node that cannot renew its lease stops its resources well before the lease expires. With
   * the default, it does so 11.5 to 14 seconds into an outage of the store.
   */
  public B lease(Duration length) {
    options = options.withLease(LeaseOptions.ofLength(length));
    return self();
  }

  /**
   * Opens a UDP port on which nodes keep each other's leases alive, so that an outage of the store
   * stops no resource. 0 picks a free port. By default no port is opened.
   *
   * <p>Give every node a port. Until all have one, an outage of the store can still stop resources.
   *
   * <p>The peers that keep a node's lease alive are called its witnesses. A node can have
   * witnesses, or be one, only if it can reach the DC's port. In addition, the DC must be able to
   * reach a node outside its own zone or host. If it cannot, no node has witnesses.
   */
  public B peerPort(int port) {
    peers = peers.withPort(port);
    return self();
  }

  /** Sets the local address of the {@link #peerPort}. By default it listens on all addresses. */
  public B peerBindAddress(String host) {
    peers = peers.withBindAddress(Objects.requireNonNull(host, "host"));
    return self();
  }

  /**
   * Sets the {@code host} or {@code host:port} at which other nodes reach the {@link #peerPort}.
   * The default is the bind address, or else the address from which this host reaches the store, or
   * else that of its first network interface. The node picks the default when it first connects to
   * the store. If the host has only a loopback address then, the node keeps looking for a better
   * one.
   */
  public B peerAddress(String address) {
    peers = peers.withAddress(Objects.requireNonNull(address, "address"));
    return self();
  }

  /**
   * Sets how long a node with a {@link #peerPort} may run without the store. If the node is lost
   * together with all its witnesses (the peers that keep its lease alive), its resources wait this
   * long, plus 10%, before they start elsewhere. The limit must be between the length of the lease
   * and 24 hours. Default 15 minutes.
   *
   * <p>A new JVM with the name of the lost node also waits for this limit, and its {@link #join}
   * does not time out meanwhile. Restarting that JVM does not prolong the wait. {@code pk cluster
   * retire} waits, too.
   */
  public B outageLimit(Duration limit) {
    peers = peers.withLimit(Objects.requireNonNull(limit, "limit"));
    return self();
  }

  /**
   * Sets whether the node has a companion, a small process that reports the JVM's death to the
   * cluster. Default {@link Companion#PREFERRED}.
   */
  public B companion(Companion wanted) {
    companion = Objects.requireNonNull(wanted, "companion");
    return self();
  }

  /**
   * Sets how long a leaving node waits for the cluster to move its resources, before it stops them
   * itself. Default one minute. If constraints tie the node's services to jobs, the wait is
   * extended by the longest stop timeout of those jobs.
   */
  public B drainTimeout(Duration timeout) {
    options = options.withTiming(options.timing().withDrainTimeout(timeout));
    return self();
  }

  /**
   * Sets how long {@link #join} waits. Default 30 seconds. A wait that ends by itself, such as that
   * for the node's former lease, comes on top.
   */
  public B joinTimeout(Duration timeout) {
    joinTimeout = RuntimeSettings.notNegative("joinTimeout", timeout);
    return self();
  }

  /**
   * Sets how long {@link HaNode#status} and {@link HaNode#explain} wait for the cluster's store.
   * Default 5 seconds.
   */
  public B readTimeout(Duration timeout) {
    readTimeout = positive("readTimeout", timeout);
    return self();
  }

  /**
   * Sets how often the node reads the cluster's state again, in case it missed a notification. At
   * least 100 ms. Default one minute.
   */
  public B resyncInterval(Duration interval) {
    options = options.withTiming(options.timing().withResyncInterval(interval));
    return self();
  }

  /**
   * Sets how long the first node of an idle cluster waits for other nodes before it starts
   * resources, so that it does not start all of them itself. Default one second.
   */
  public B startupDelay(Duration delay) {
    options = options.withTiming(options.timing().withStartupDelay(delay));
    return self();
  }

  /**
   * Sets the longest delay before a resource that keeps failing is started again. The delay applies
   * after several failures in a row, each within a second of the start. It begins at 250 ms and
   * doubles with each failure. Default 10 seconds.
   */
  public B restartDelay(Duration longest) {
    options = options.withTiming(options.timing().withRestartDelay(longest));
    return self();
  }

  /**
   * Sets how long the cluster prefers other nodes for a resource that this node has {@linkplain
   * HaNode#release released}. Default 10 minutes.
   */
  public B releaseTime(Duration time) {
    options = options.withTiming(options.timing().withReleaseTime(time));
    return self();
  }

  /**
   * Sets for how many nodes the DC computes a failover in advance, so that it can react faster when
   * one of them fails. The DC picks the nodes that run the most resources. Default 32. With 0,
   * nothing is computed in advance.
   */
  public B successionPlans(int count) {
    options = options.withSuccessionPlans(count);
    return self();
  }

  /** Sets whether a shutdown hook closes the node when the JVM shuts down. Default true. */
  public B shutdownHook(boolean wanted) {
    shutdownHook = wanted;
    return self();
  }

  /**
   * Sets whether the node rehearses failovers in memory after it has joined. The more services it
   * has, the longer it rehearses, up to 5 seconds. The rehearsal makes the JVM's first real
   * failover faster. Default true, unless the system property {@code pacekeeper.warmup} is false.
   */
  public B warmup(boolean wanted) {
    warmup = wanted;
    return self();
  }

  /**
   * Sets whether the node waits until an administrator has set up the cluster with {@code pk
   * cluster setup}. Otherwise the first node creates a cluster that every node may join. Default
   * false.
   *
   * <p>Use {@link #start} with this setting, because {@link #join} gives up after its timeout.
   *
   * <p>The node also stops waiting when {@code pk cluster restore} restores a backup. If the nodes
   * log in with certificates or SASL, start one node before the restore, because that node has to
   * set the store's access lists. Then run the restore with a node's login. To restore into a
   * standalone node, give it the cluster name of the backup.
   */
  public B awaitSetup(boolean wanted) {
    options = options.withJoining(new JoinOptions(wanted));
    return self();
  }

  /**
   * Adds an attribute of the node, which rules can refer to, such as {@code attribute("zone",
   * "west")}. A value that an administrator has set takes precedence. By default a node has no
   * attributes.
   */
  public B attribute(String name, String value) {
    options = options.withAttribute(name, value);
    return self();
  }

  /**
   * Sets how much of a capacity the node has, such as {@code capacity("memory", 4096)}. Default 0.
   * An amount that an administrator has set takes precedence. The cluster takes capacity into
   * account if its property {@code placement-strategy} is set to another value than {@code
   * default}.
   *
   * @throws IllegalArgumentException if the name is not valid, or the amount is negative
   */
  public B capacity(String name, int amount) {
    options = options.withCapacity(name, amount);
    return self();
  }

  /**
   * Sets the name of the application that declares the resources, and the version of its
   * declarations. Changed declarations take effect when all nodes of the application have them, or
   * at once if their version is higher. The default name is {@code default}, and the default
   * version is 1.
   *
   * <p>Nodes with the same application and version need not declare the same services: one node may
   * have a service that another lacks. They count as different releases only if they disagree
   * about:
   *
   * <ul>
   *   <li>a service that both declare;
   *   <li>the members of a group;
   *   <li>a cluster property, even if only one node sets it.
   * </ul>
   *
   * <p>When a node with a higher version joins, only that version's declarations count. A service
   * that only older nodes declare is removed until those nodes have the new version too.
   */
  public B application(String name, long version) {
    options = options.withApplication(name, version);
    return self();
  }

  /**
   * Declares a property of the cluster, such as {@code clusterProperty("placement-strategy",
   * "balanced")}. A value that an administrator has set takes precedence. A changed value takes
   * effect when all nodes of the {@link #application} declare it.
   *
   * @throws IllegalArgumentException if the name or the value is not valid
   */
  public B clusterProperty(String name, String value) {
    options = options.withClusterProperty(name, value);
    return self();
  }

  /** Adds a listener that receives all events. */
  public B listener(ClusterListener listener) {
    outputs.listeners.add(Objects.requireNonNull(listener, "listener"));
    return self();
  }

  /** Sets how many starts, how many monitors and how many stops run at once. Default 32 of each. */
  public B operationThreads(int count) {
    options = options.withOperationThreads(count);
    return self();
  }

  /** Sets how many jobs run at the same time. Further runs wait for their turn. Default 100. */
  public B jobThreads(int count) {
    options = options.withJobThreads(count);
    return self();
  }

  /**
   * Adds a fencing device. Any node may have to call it, so add a device on every node that can
   * reach it.
   *
   * @throws IllegalArgumentException if the id is already used, or if the device {@linkplain
   *     FencingDevice#fixedHost always switches the same host} and its definition is not limited to
   *     that host
   */
  public B fencingDevice(FencingDeviceDefinition definition, FencingDevice device) {
    declared.addDevice(definition, device);
    return self();
  }

  /**
   * Sets the order in which fencing devices are tried for a node, or for all nodes that match a
   * pattern. Without a topology, the devices that can fence the node are tried in the order of
   * their ids.
   */
  public B fencingTopology(FencingTopology topology) {
    declared.addTopology(topology);
    return self();
  }

  /** Sets how many fencing devices are called at the same time. Default 16. */
  public B fencingThreads(int count) {
    fencingThreads = positive("fencingThreads", count);
    return self();
  }

  /** Adds a program that this node runs when something happens in the cluster. */
  public B alert(AlertScript script) {
    outputs.alerts.add(Objects.requireNonNull(script, "script"));
    return self();
  }

  /** Sets how many alert programs run at the same time. Default 4. */
  public B alertThreads(int count) {
    outputs.alertThreads = positive("alertThreads", count);
    return self();
  }

  /**
   * Sets the folder in which the node saves the scheduler's inputs and decisions while it is the
   * DC. {@code pk simulate FILE} replays such a file. The folder is created if necessary, and
   * several nodes may share it. By default nothing is saved.
   */
  public B schedulerInputs(Path folder) {
    outputs.schedulerInputs = folder.toAbsolutePath();
    return self();
  }

  /**
   * Sets how many files of {@link #schedulerInputs(Path)} are kept before the oldest is
   * overwritten, like Pacemaker's {@code pe-input-series-max}. Default 100.
   */
  public B schedulerInputSeriesMax(int count) {
    outputs.schedulerInputSeriesMax = positive("schedulerInputSeriesMax", count);
    return self();
  }

  /** Sets the clock of the lease and of all timeouts of operations. */
  protected B clock(Clock value) {
    clock = Objects.requireNonNull(value, "clock");
    return self();
  }

  /** Sets how the JVM is halted, for tests. */
  B halter(Halter value) {
    halter = value;
    return self();
  }

  void markClusterAsDefault() {
    clusterIsDefault = true;
  }

  void judgeLostVariablesBy(BiPredicate<String, String> rule) {
    missesVariable = rule;
  }

  /** Returns the settings that do not depend on threads, for test kits. */
  NodeSetup setup() {
    return new NodeSetup(
        requireNamed("cluster", cluster),
        requireNamed("node", node),
        options,
        declared.resources(),
        List.copyOf(outputs.listeners),
        declared.fencing(fencingThreads),
        peers.checked(options.lease().length()),
        () ->
            newLayer(
                requireNamed("cluster", cluster), requireNamed("node", node), options.lease()));
  }

  /**
   * Builds the node without starting it.
   *
   * @throws IllegalArgumentException if the name of the cluster or the node is missing
   * @throws HaException if it requires a companion, and this JVM is process 1 of a container
   */
  public HaNode build() {
    return buildOn(this);
  }

  HaNode buildOn(NodeBuilder<?> store) {
    LostSettings.requireNone(missesVariable);
    String clusterName = requireNamed("cluster", cluster);
    String nodeName = requireNamed("node", node);
    if (companion == Companion.REQUIRED && ContainerLayout.isProcessOne()) {
      // A node that joined and ran nothing would let a rollout replace all that work.
      throw new HaException(nodeName + " requires a companion, but " + ContainerLayout.PROCESS_ONE);
    }
    LeaseOptions lease = options.lease();
    FencingSettings fencing = declared.fencing(fencingThreads);
    // With peers, a device waits for the end of their promises instead.
    boolean deviceAwaitsSession = !fencing.devices().isEmpty() && !peers.isOn();
    RuntimeSettings settings =
        new RuntimeSettings(
            clusterName,
            nodeName,
            options.withJoining(
                options.joining().withDefaultCluster(clusterIsDefault ? clusterName : null)),
            joinTimeout,
            readTimeout,
            shutdownHook,
            warmup == null ? WarmupThread.isOnByDefault() : warmup,
            fencing,
            agents,
            peers.checked(lease.length()),
            clock,
            halter,
            companion,
            store.sharesTransactions(),
            () -> store.newCompanion(clusterName, nodeName),
            () ->
                deviceAwaitsSession
                    ? store.newLayer(clusterName, nodeName, lease, lease.sessionForDevices())
                    : store.newLayer(clusterName, nodeName, lease));
    return outputs.newNode(settings, declared.resources(), store.schedulerInputFormat());
  }

  /** Builds the node and starts it. Returns immediately; the node joins in the background. */
  public HaNode start() {
    HaNode built = build();
    built.start();
    return built;
  }

  /**
   * Builds the node, starts it, and returns when it has joined the cluster. The node's threads are
   * daemons, so a {@code main} with no other work must wait for {@link HaNode#whenClosed()}.
   *
   * @throws JoinException if that takes longer than the join timeout; the node is closed then
   */
  public HaNode join() {
    HaNode built = build();
    try {
      built.join();
      return built;
    } catch (RuntimeException e) {
      built.close();
      throw e;
    }
  }
}
