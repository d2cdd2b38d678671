package io.pacekeeper.cli.node;

import io.pacekeeper.api.ClusterStatus.ResourceStatus;
import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.resource.ResourceProgress;
import io.pacekeeper.cli.shared.ClaimEditor;
import io.pacekeeper.cli.shared.ClaimOptions;
import io.pacekeeper.cli.shared.ClusterLookup;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.Confirmations;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.NodeSelection;
import io.pacekeeper.cli.shared.ReleaseOptions;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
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

  ZooKeeperClusterClient connect() {
    return pk.connect();
  }

  private static List<String> names(ZooKeeperClusterClient client, NodeSelection nodes) {
    return nodes.of(
        client.view().cib().nodes().keySet(),
        name -> ClusterLookup.requireNode(client.documents(), name));
  }

  /** A command that requests a state for nodes. */
  private abstract static class Claiming implements Callable<Integer> {
    private final Function<String, ClaimEditor<NodeDocument>> state;

    @Spec private CommandSpec spec;
    @ParentCommand private NodeCommand parent;
    @Mixin private NodeSelection nodes;
    @Mixin private ClaimOptions options;

    Claiming(Function<String, ClaimEditor<NodeDocument>> state) {
      this.state = state;
    }

    /** Returns how long to wait until nothing runs on the nodes, or null for not at all. */
    @Nullable String patience() {
      return null;
    }

    @Override
    public final Integer call() throws InterruptedException {
      nodes.requireGiven(spec);
      String patience = patience();
      Duration limit = patience == null ? null : CommandInput.duration("--wait", patience);
      Claim claim = options.claim();
      // An older node would not end it.
      boolean ends = claim.until() != null;
      try (ZooKeeperClusterClient client =
          ends ? parent.pk.connectToUpToDate() : parent.connect()) {
        List<String> names = names(client, nodes);
        for (String node : names) {
          ChangeNote note = CommandAuthor.note(spec, spec.name() + " of " + node);
          spec.commandLine().getOut().println(state.apply(node).claim(client, claim, note));
        }
        Confirmations.await(spec, client, names);
        if (limit != null) {
          awaitEmpty(client, names, limit);
        }
      }
      return ExitStatus.DONE;
    }

    private void awaitEmpty(ZooKeeperClusterClient client, List<String> names, Duration limit)
        throws InterruptedException {
      PrintWriter out = spec.commandLine().getOut();
      ClusterView view = client.view();
      List<String> moving = active(view, names);
      ResourceProgress waiting = new ResourceProgress(client, out);
      waiting.begin(view, moving);
      List<String> left = new ArrayList<>();
      boolean empty =
          waiting.await(
              moving,
              limit,
              later -> {
                left.clear();
                left.addAll(active(later, names));
                return left.isEmpty();
              });
      String all = String.join(", ", names);
      if (!empty) {
        throw new HaException(
            "%s %s still active on %s after %s ms; the standby stays in force; to see why, run pk resource explain %s"
                .formatted(
                    String.join(", ", left),
                    left.size() == 1 ? "is" : "are",
                    all,
                    limit.toMillis(),
                    left.get(0)));
      }
      out.println("no resource is active on " + all);
    }

    private static List<String> active(ClusterView view, List<String> nodes) {
      return view.status().resources().stream()
          .filter(resource -> resource.active().stream().anyMatch(at -> nodes.contains(at.node())))
          .map(ResourceStatus::id)
          .toList();
    }
  }

  /** A command that withdraws the request for a state of nodes. */
  private abstract static class Releasing implements Callable<Integer> {
    private final Function<String, ClaimEditor<NodeDocument>> state;

    @Spec private CommandSpec spec;
    @ParentCommand private NodeCommand parent;
    @Mixin private NodeSelection nodes;
    @Mixin private ReleaseOptions options;

    Releasing(Function<String, ClaimEditor<NodeDocument>> state) {
      this.state = state;
    }

    @Override
    public final Integer call() {
      nodes.requireGiven(spec);
      int status = ExitStatus.DONE;
      try (ZooKeeperClusterClient client = parent.connect()) {
        for (String node : names(client, nodes)) {
          ChangeNote note = CommandAuthor.note(spec, spec.name() + " of " + node);
          try {
            spec.commandLine().getOut().println(state.apply(node).release(client, options, note));
          } catch (HaException e) {
            // The others are released all the same.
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
    private @Nullable String patience;

    Standby() {
      super(ClaimEditor::standby);
    }

    @Override
    @Nullable String patience() {
      return patience;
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
      super(ClaimEditor::standby);
    }
  }

  /** {@code pk node maintenance}. */
  @Command(
      name = "maintenance",
      sortOptions = false,
      description = "Starts, stops and monitors nothing on a node. What runs there keeps running.")
  static final class Maintenance extends Claiming {
    Maintenance() {
      super(ClaimEditor::maintenance);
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
      super(ClaimEditor::maintenance);
    }
  }
}
