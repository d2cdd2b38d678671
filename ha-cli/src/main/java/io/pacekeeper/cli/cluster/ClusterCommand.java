package io.pacekeeper.cli.cluster;

import io.pacekeeper.cli.agents.ClusterImport;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.store.ClusterClient;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code pk cluster}: which nodes the cluster has, and which of their JVMs take part. */
@Command(
    name = "cluster",
    description =
        "Sets up a cluster, starts and stops its nodes, adds and deletes them, and destroys it.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      ClusterSetup.class,
      ClusterImport.class,
      ClusterStart.Start.class,
      ClusterStart.Stop.class,
      ClusterEnable.Enable.class,
      ClusterEnable.Disable.class,
      ClusterNode.class,
      ClusterDestroy.class,
      ClusterStatusCommand.class
    })
public final class ClusterCommand extends CommandGroup {
  @ParentCommand private RootCommand pk;

  RootCommand pk() {
    return pk;
  }

  ClusterClient connect() {
    return pk.connect();
  }

  /** How long a command waits. */
  static final class WaitOption {
    @Option(
        names = "--wait",
        paramLabel = "DURATION",
        defaultValue = ParticipationProgress.DEFAULT_LIMIT,
        description = "How long to wait, such as 30s; by default 5m.")
    private String limit = ParticipationProgress.DEFAULT_LIMIT;

    Duration duration() {
      return CommandInput.duration("--wait", limit);
    }
  }
}
