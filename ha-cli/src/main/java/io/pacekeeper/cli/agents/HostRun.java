package io.pacekeeper.cli.agents;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.ConnectionSettings;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.LocalHost;
import io.pacekeeper.cli.shared.Logging;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.runtime.external.AgentSettings;
import io.pacekeeper.zookeeper.ZooKeeperNode;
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
      names = "--session-timeout",
      paramLabel = "DURATION",
      defaultValue = "30s",
      description = "ZooKeeper's session timeout. Default: 30s.")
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
          "Runs without a password. Only for trials, or where ZooKeeper uses TLS or SASL.")
  private boolean noCredentials;

  @Override
  public Integer call() {
    ConnectionSettings connection = ((RootCommand) spec.root().userObject()).settings();
    if (connection.credentials() == null && !noCredentials) {
      throw new HaException(
          "without credentials, anyone who reaches ZooKeeper can run programs on this host:"
              + " use --credentials-file, or --no-credentials for a trial");
    }
    Logging.toConsole();
    try (HaNode running = CommandInput.checked(() -> builder(connection).start())) {
      running.whenClosed().toCompletableFuture().join();
    } catch (CompletionException e) {
      throw new HaException(
          String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage()), e);
    }
    return ExitStatus.DONE;
  }

  private ZooKeeperNode.Builder builder(ConnectionSettings connection) {
    String name = node == null ? LocalHost.name() : node;
    if (name == null) {
      throw new HaException("the name of this host is unknown: give one with --node");
    }
    Path place = new AgentSettings(true, folder).root();
    return connection
        .node()
        .node(name)
        .application("pk-host", 1)
        .hostAgents(true)
        .agentFolder(place)
        .companionLog(place)
        .lease(CommandInput.duration("--lease", lease))
        .sessionTimeout(CommandInput.duration("--session-timeout", sessionTimeout))
        .drainTimeout(CommandInput.duration("--drain-timeout", drainTimeout));
  }
}
