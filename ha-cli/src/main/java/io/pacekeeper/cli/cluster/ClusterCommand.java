package io.pacekeeper.cli.cluster;

import io.pacekeeper.api.HaException;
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
        "Sets up, saves, moves and destroys a cluster, and starts, stops, adds and deletes nodes.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      ClusterSetup.class,
      ClusterImport.class,
      ClusterStart.Start.class,
      ClusterStart.Stop.class,
      ClusterEnable.Enable.class,
      ClusterEnable.Disable.class,
      ClusterNode.class,
      ClusterBackup.class,
      ClusterRestore.class,
      ClusterRetire.class,
      ClusterUnretire.class,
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

  /**
   * Throws unless the user rules a risk out by typing the cluster's name. The option does that for
   * scripts.
   */
  void confirm(String cluster, String risk, String option) {
    String answer =
        pk.prompt()
            .line(
                "Warning: %s. If you can rule that out, type its name (%s): "
                    .formatted(risk, cluster));
    if (answer == null) {
      throw new HaException(
          "nothing changed: %s; if you can rule that out, use %s".formatted(risk, option));
    }
    if (!answer.strip().equals(cluster)) {
      throw new HaException("nothing changed: that is not the name of the cluster");
    }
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
