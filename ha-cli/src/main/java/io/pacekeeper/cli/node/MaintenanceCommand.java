package io.pacekeeper.cli.node;

import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.ClaimEditor;
import io.pacekeeper.cli.shared.ClaimOptions;
import io.pacekeeper.cli.shared.ClusterLookup;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.Confirmations;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.ReleaseOptions;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk maintenance}: maintenance of the whole cluster, for as long as anybody wants it. */
@Command(
    name = "maintenance",
    description = "Puts the whole cluster in maintenance, and ends that.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {MaintenanceCommand.On.class, MaintenanceCommand.Off.class})
public final class MaintenanceCommand extends CommandGroup {
  @ParentCommand private RootCommand pk;

  /** {@code pk maintenance on}. */
  @Command(
      name = "on",
      sortOptions = false,
      description =
          "Starts, stops and monitors nothing. Running resources keep running, and are not"
              + " recovered.")
  static final class On implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private MaintenanceCommand parent;
    @Mixin private ClaimOptions options;

    @Override
    public Integer call() {
      Claim claim = options.claim();
      try (ZooKeeperClusterClient client = parent.pk.connectToUpToDate()) {
        String said =
            ClaimEditor.clusterMaintenance(client.cluster())
                .claim(client, claim, CommandAuthor.note(spec, "maintenance of the cluster"));
        spec.commandLine().getOut().println(said);
        Confirmations.await(spec, client);
      }
      return ExitStatus.DONE;
    }
  }

  /** {@code pk maintenance off}. */
  @Command(
      name = "off",
      sortOptions = false,
      description = "Manages all resources again, unless somebody else still wants maintenance.")
  static final class Off implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private MaintenanceCommand parent;
    @Mixin private ReleaseOptions options;

    @Override
    public Integer call() {
      try (ZooKeeperClusterClient client = parent.pk.connectToUpToDate()) {
        String said =
            ClaimEditor.clusterMaintenance(client.cluster())
                .release(client, options, CommandAuthor.note(spec, "maintenance of the cluster"));
        if (ClusterLookup.config(client.view()).options().maintenanceMode()) {
          throw new HaException(
              client.cluster()
                  + " stays in maintenance because of its property; run pk property unset"
                  + " maintenance-mode");
        }
        spec.commandLine().getOut().println(said);
      }
      return ExitStatus.DONE;
    }
  }
}
