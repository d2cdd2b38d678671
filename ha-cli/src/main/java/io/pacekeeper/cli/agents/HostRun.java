package io.pacekeeper.cli.agents;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.Logging;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.runtime.external.AgentSettings;
import io.pacekeeper.runtime.file.LocalHost;
import io.pacekeeper.store.NodeConnection;
import io.pacekeeper.store.StoreSettings;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code pk host run}. */
@Command(
    name = "run",
    sortOptions = false,
    description = {
      "Runs a node for a host without a Java application, until it is stopped.",
      "It runs the resources and fencing devices that administrators make, as this user."
    })
public final class HostRun implements Callable<Integer> {
  private static final int METRICS_PORT = 7631;

  @Spec private CommandSpec spec;

  @Option(
      names = "--node",
      paramLabel = "NAME",
      description = "The name of the node. Default: the host's name.")
  private @Nullable String node;

  @Option(
      names = "--lease",
      paramLabel = "DURATION",
      defaultValue = "20s",
      description = "The length of its lease. Default: 20s.")
  private String lease;

  @Option(
      names = "--peer-port",
      paramLabel = "PORT",
      description =
          "A UDP port on which nodes keep each other's leases while the store is away; 0 takes a free one."
              + " Default: $$PACEKEEPER_PEER_PORT.")
  private @Nullable Integer peerPort;

  @Option(
      names = "--peer-bind-address",
      paramLabel = "ADDRESS",
      description = "The local address of that port. Default: all.")
  private @Nullable String peerBindAddress;

  @Option(
      names = "--peer-address",
      paramLabel = "HOST[:PORT]",
      description =
          "Where other nodes reach that port. Default: the bind address, or the one from which this host reaches the store.")
  private @Nullable String peerAddress;

  @Option(
      names = "--outage-limit",
      paramLabel = "DURATION",
      description = "How long a node with a peer port may run without the store. Default: 15m.")
  private @Nullable String outageLimit;

  @Option(
      names = "--session-timeout",
      paramLabel = "DURATION",
      defaultValue = "30s",
      description = "The store's session timeout. Default: 30s.")
  private String sessionTimeout;

  @Option(
      names = "--drain-timeout",
      paramLabel = "DURATION",
      defaultValue = "10m",
      description = "How long moving its resources away may take when it ends. Default: 10m.")
  private String drainTimeout;

  @Option(
      names = "--folder",
      paramLabel = "FOLDER",
      description = "Where it notes what it has started. Default for root: /var/lib/pacekeeper.")
  private @Nullable Path folder;

  @Option(
      names = "--no-credentials",
      description =
          "Runs without a password, and in a cluster that is open to everybody. Only for trials, or where ZooKeeper uses TLS or SASL.")
  private boolean noCredentials;

  @Option(
      names = "--metrics-port",
      paramLabel = "PORT",
      description = "Serves meters for Prometheus at /metrics on this port; 0 takes a free one.")
  private @Nullable Integer metricsPort;

  @Option(
      names = "--metrics-listen",
      paramLabel = "ADDRESS",
      description =
          "Serves meters on this address instead of 127.0.0.1, by default on port "
              + METRICS_PORT
              + ". They need no password.")
  private @Nullable String metricsAddress;

  @Override
  public Integer call() {
    StoreSettings connection = ((RootCommand) spec.root().userObject()).settings();
    if (connection.credentials() == null
        && !noCredentials
        && CommandInput.checked(connection::provider).hasOpenClusters()) {
      throw new HaException(
          "without credentials, anyone who reaches ZooKeeper can run programs on this host:"
              + " use --credentials-file, or --no-credentials for a trial");
    }
    Logging.toConsole();
    InetSocketAddress address = metricsAddress();
    try (HaNode running = CommandInput.checked(() -> withPeers(builder(connection)).build());
        MetricsServer meters = address == null ? null : MetricsServer.start(running, address)) {
      if (meters != null) {
        spec.commandLine().getOut().println("The meters are at " + meters.url());
      }
      CommandInput.checked(() -> {
        running.start();
        return running;
      });
      running.whenClosed().toCompletableFuture().join();
    } catch (CompletionException e) {
      throw new HaException(
          String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage()), e);
    }
    return ExitStatus.DONE;
  }

  /** Returns the address on which to serve meters, or null if no option enables them. */
  private @Nullable InetSocketAddress metricsAddress() {
    if (metricsPort == null && metricsAddress == null) {
      return null;
    }
    int port = Objects.requireNonNullElse(metricsPort, METRICS_PORT);
    if (port < 0 || port > 0xFFFF) {
      throw new HaException("invalid --metrics-port " + port + ": use 0 to 65535");
    }
    InetSocketAddress address =
        new InetSocketAddress(Objects.requireNonNullElse(metricsAddress, "127.0.0.1"), port);
    if (address.isUnresolved()) {
      throw new HaException(
          "unknown host "
              + metricsAddress
              + " for --metrics-listen: use an address of this machine");
    }
    return address;
  }

  private NodeBuilder<?> withPeers(NodeBuilder<?> builder) {
    String variable = ((RootCommand) spec.root().userObject()).variable("PACEKEEPER_PEER_PORT");
    if (peerPort != null) {
      builder.peerPort(peerPort);
    } else if (variable.matches("\\d{1,5}")) {
      builder.peerPort(Integer.parseInt(variable));
    } else if (!variable.isEmpty()) {
      throw new HaException("invalid PACEKEEPER_PEER_PORT " + variable + ": use 0 to 65535");
    }
    if (peerBindAddress != null) {
      builder.peerBindAddress(peerBindAddress);
    }
    if (peerAddress != null) {
      builder.peerAddress(peerAddress);
    }
    if (outageLimit != null) {
      builder.outageLimit(CommandInput.duration("--outage-limit", outageLimit));
    }
    return builder;
  }

  private NodeBuilder<?> builder(StoreSettings connection) {
    if (connection.cluster() == null) {
      throw new HaException(
          "the cluster has no name: use --cluster NAME, or set PACEKEEPER_CLUSTER");
    }
    String name = node == null ? LocalHost.nodeName() : node;
    if (name == null) {
      throw new HaException("the name of this host is unknown: give one with --node");
    }
    Path place = new AgentSettings(true, folder).root();
    if (connection.provider().isStandalone()) {
      throw new IllegalArgumentException(
          "a standalone cluster has only one node: for more, start a server with pk zookeeper");
    }
    StoreSettings store =
        connection.withNoCredentials(noCredentials && connection.provider().hasOpenClusters());
    return new NodeConnection(
            store, CommandInput.duration("--session-timeout", sessionTimeout), place)
        .newBuilder()
        .node(name)
        .application("pk-host", 1)
        .hostAgents(true)
        .agentFolder(place)
        .lease(CommandInput.duration("--lease", lease))
        .drainTimeout(CommandInput.duration("--drain-timeout", drainTimeout));
  }
}
