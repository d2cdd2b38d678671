package io.pacekeeper.cli.node;

import io.pacekeeper.cli.shared.ClaimOptions;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.ReleaseOptions;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.cli.shared.VerbRunner;
import io.pacekeeper.core.admin.Claimable;
import io.pacekeeper.store.ClusterClient;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/**
 * {@code pk maintenance}: maintenance of the whole cluster, which lasts while any owner claims it.
 */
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
      try (ClusterClient client = parent.pk.connect()) {
        return new VerbRunner(spec)
            .run(client, options.verb(Claimable.CLUSTER_MAINTENANCE, List.of(client.cluster())));
      }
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
      try (ClusterClient client = parent.pk.connect()) {
        return new VerbRunner(spec)
            .run(client, options.verb(Claimable.CLUSTER_MAINTENANCE, List.of(client.cluster())));
      }
    }
  }
}
