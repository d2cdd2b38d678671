package io.pacekeeper.cli.node;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.cli.shared.ClaimOptions;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.NodeSelection;
import io.pacekeeper.cli.shared.ReleaseOptions;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.cli.shared.VerbRunner;
import io.pacekeeper.core.admin.Claimable;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.store.ClusterClient;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk node}: standby, maintenance, attributes and capacity of nodes. */
@Command(
    name = "node",
    description = "Puts nodes in standby or maintenance, and sets their attributes and capacity.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      NodeCommand.Standby.class,
      NodeCommand.Unstandby.class,
      NodeCommand.Maintenance.class,
      NodeCommand.Unmaintenance.class,
      NodeAttribute.class,
      NodeUtilization.class
    })
public final class NodeCommand extends CommandGroup {
  @ParentCommand private RootCommand pk;

  ClusterClient connect() {
    return pk.connect();
  }

  private static List<String> names(ClusterClient client, NodeSelection nodes) {
    return nodes.of(
        client.view().cib().nodes().keySet(),
        name -> ClusterLookup.requireNode(client.documents(), name));
  }

  /** A command that requests a state for nodes. */
  private abstract static class Claiming implements Callable<Integer> {
    private final Claimable state;

    @Spec private CommandSpec spec;
    @ParentCommand private NodeCommand parent;
    @Mixin private NodeSelection nodes;
    @Mixin private ClaimOptions options;

    Claiming(Claimable state) {
      this.state = state;
    }

    /** Returns how long to wait until nothing runs on the nodes, or null not to wait. */
    @Nullable String timeout() {
      return null;
    }

    @Override
    public Integer call() {
      nodes.requireGiven(spec);
      VerbRunner runner = new VerbRunner(spec, timeout());
      try (ClusterClient client = parent.connect()) {
        return runner.run(client, options.verb(state, names(client, nodes)));
      }
    }
  }

  /** A command that withdraws the request for a state of nodes. */
  private abstract static class Releasing implements Callable<Integer> {
    private final Claimable state;

    @Spec private CommandSpec spec;
    @ParentCommand private NodeCommand parent;
    @Mixin private NodeSelection nodes;
    @Mixin private ReleaseOptions options;

    Releasing(Claimable state) {
      this.state = state;
    }

    @Override
    public final Integer call() {
      nodes.requireGiven(spec);
      int status = ExitStatus.DONE;
      try (ClusterClient client = parent.connect()) {
        for (String node : names(client, nodes)) {
          try {
            new VerbRunner(spec).run(client, options.verb(state, List.of(node)));
          } catch (ChangeRefusedException e) {
            // Continue with the other nodes.
            spec.commandLine().getErr().println("pk: " + e.getMessage());
            status = ExitStatus.FAILED;
          }
        }
      }
      return status;
    }
  }

  /** {@code pk node standby}. */
  @Command(
      name = "standby",
      sortOptions = false,
      description = "Moves everything away from a node, and starts nothing on it.")
  static final class Standby extends Claiming {
    @Option(
        names = "--wait",
        paramLabel = "DURATION",
        arity = "0..1",
        fallbackValue = "2m",
        description = "Waits until nothing runs there any more, for 2m by default.")
    private @Nullable String timeout;

    Standby() {
      super(Claimable.STANDBY);
    }

    @Override
    @Nullable String timeout() {
      return timeout;
    }
  }

  /** {@code pk node unstandby}. */
  @Command(
      name = "unstandby",
      sortOptions = false,
      description =
          "Lets resources run on a node again, unless somebody else still wants it in standby.")
  static final class Unstandby extends Releasing {
    Unstandby() {
      super(Claimable.STANDBY);
    }
  }

  /** {@code pk node maintenance}. */
  @Command(
      name = "maintenance",
      sortOptions = false,
      description = "Starts, stops and monitors nothing on a node. What runs there keeps running.")
  static final class Maintenance extends Claiming {
    Maintenance() {
      super(Claimable.NODE_MAINTENANCE);
    }
  }

  /** {@code pk node unmaintenance}. */
  @Command(
      name = "unmaintenance",
      sortOptions = false,
      description =
          "Manages what runs on a node again, unless somebody else still wants it in maintenance.")
  static final class Unmaintenance extends Releasing {
    Unmaintenance() {
      super(Claimable.NODE_MAINTENANCE);
    }
  }
}
