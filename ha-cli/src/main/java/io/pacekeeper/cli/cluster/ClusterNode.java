package io.pacekeeper.cli.cluster;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.VerbRunner;
import io.pacekeeper.core.admin.ConfirmDead;
import io.pacekeeper.core.admin.LingeringRuns;
import io.pacekeeper.core.admin.RemoveNode;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.HostDocument;
import io.pacekeeper.core.document.Participation;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.store.ClusterClient;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk cluster node}: adds and deletes nodes. */
@Command(
    name = "node",
    description = "Adds nodes to the cluster and deletes them.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {ClusterNode.Add.class, ClusterNode.Delete.class})
final class ClusterNode extends CommandGroup {
  @ParentCommand private ClusterCommand cluster;

  private static boolean waitsForStart(NodeSnapshot node) {
    return node.process() != null && !node.isWanted();
  }

  private static String startAdvice(String node) {
    return "to make the running JVM of %s join, run pk cluster start %1$s".formatted(node);
  }

  /** {@code pk cluster node add}. */
  @Command(
      name = "add",
      sortOptions = false,
      description = {
        "Adds a node to the cluster.",
        "Its JVM waits for pk cluster start unless you use --enable or --start.",
        "An open cluster stays open, and a new JVM joins it by itself."
      })
  static final class Add implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private ClusterNode parent;

    @Parameters(paramLabel = "NODE", description = "The node.")
    private String node;

    @Option(names = "--enable", description = "Lets its JVMs join as soon as they start.")
    private boolean enable;

    @Option(names = "--start", description = "Makes its JVM join, and waits until it has.")
    private boolean start;

    @Mixin private ClusterCommand.WaitOption wait;

    @Override
    public Integer call() throws InterruptedException {
      Duration limit = wait.duration();
      CommandInput.requireNodeName(node);
      try (ClusterClient client = parent.cluster.connect()) {
        PrintWriter out = spec.commandLine().getOut();
        ChangeNote note = CommandAuthor.note(spec, "node add " + node);
        // Read this first, because the JVM may start to join as soon as the node is added.
        NodeSnapshot before = ClusterSnapshot.of(client).node(node);
        add(client, note);
        ClusterSnapshot after = ClusterSnapshot.of(client);
        NodeSnapshot current = after.node(node);
        boolean open = after.config().nodes() == null;
        out.println(
            "%s: %s%s, %s"
                .formatted(
                    node,
                    open ? "may join the open cluster" : "added",
                    before.process() == null ? ", its JVM is not running yet" : before.place(),
                    current.participation().enabled() ? "enabled" : "disabled"));
        if (start) {
          new ParticipationProgress(client, out, note)
              .begun(List.of(node))
              .start(List.of(node), limit);
        } else if (open && waitsForStart(current)) {
          out.println("It still waits: " + startAdvice(node) + ".");
        }
      }
      return ExitStatus.DONE;
    }

    private void add(ClusterClient client, ChangeNote note) {
      ParticipationChange.change(
          client,
          config -> {
            ClusterSnapshot snapshot = ClusterSnapshot.of(client);
            NodeSnapshot current = snapshot.node(node);
            SortedMap<String, Integer> nodes = config.nodes();
            requireNew(config, current);
            requireNotTooOld(config, current);
            SortedMap<String, Participation> participation = new TreeMap<>(config.participation());
            if (enable && nodes == null) {
              participation.remove(node); // It is the default, and an entry would keep the name.
            } else if (enable || !config.admits(node)) {
              participation.put(node, new Participation(enable, null));
            }
            ConfigDocument listed =
                config
                    .withNodes(nodes == null ? null : including(nodes))
                    .withParticipation(participation);
            ConfigDocument wanted =
                ParticipationChange.of(listed, note)
                    .want(current, start || current.state() == NodeSnapshot.State.STARTED)
                    .in(listed);
            return wanted.equals(listed) && !listed.equals(config) ? listed.with(note) : wanted;
          });
    }

    private SortedMap<String, Integer> including(SortedMap<String, Integer> nodes) {
      SortedMap<String, Integer> all = new TreeMap<>(nodes);
      all.putIfAbsent(
          node, nodes.values().stream().mapToInt(Integer::intValue).max().orElse(0) + 1);
      return all;
    }

    /**
     * Throws if the node is already listed, unless it still has to be enabled or started, as after
     * an interrupted command.
     */
    private void requireNew(ConfigDocument config, NodeSnapshot current) {
      boolean listed = config.nodes() != null && config.nodes().containsKey(node);
      boolean continues = (enable || start) && current.state() != NodeSnapshot.State.STARTED;
      if (listed && !continues) {
        throw new HaException(
            "%s is already a node of the cluster; to make its JVM join, run pk cluster start %s"
                .formatted(node, node));
      }
    }

    private void requireNotTooOld(ConfigDocument config, NodeSnapshot current) {
      HostDocument host = current.host();
      if (host != null && host.featureSet() < config.featureSet()) {
        throw new HaException(
            "%s is too old for the cluster: Pacekeeper %s supports feature sets up to %s, but the cluster is at %s; upgrade it first"
                .formatted(node, host.version(), host.featureSet(), config.featureSet()));
      }
    }
  }

  /** {@code pk cluster node delete}. */
  @Command(
      name = "delete",
      aliases = "remove",
      sortOptions = false,
      description = {
        "Deletes a node from the cluster, with all its data except its lease and its terms as DC.",
        "A node that takes part first hands over its resources. Its JVM keeps running."
      })
  static final class Delete implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private ClusterNode parent;

    @Parameters(paramLabel = "NODE", description = "The node.")
    private String node;

    @Option(
        names = "--force",
        description =
            "If the node is unclean, confirms it dead as pk fence"
                + " confirm does: use this only if you have checked that its JVM is gone or its"
                + " host is off.")
    private boolean force;

    @Mixin private ClusterCommand.WaitOption wait;

    @Override
    public Integer call() throws InterruptedException {
      Duration limit = wait.duration();
      try (ClusterClient client = parent.cluster.connect()) {
        PrintWriter out = spec.commandLine().getOut();
        ClusterSnapshot snapshot = ClusterSnapshot.of(client);
        Stored lease = snapshot.stored(DocumentKey.lease(node));
        if (lease != null
            && snapshot.config().nodes() == null
            && !snapshot.nodes().contains(node)) {
          // This is no error, because the cluster may have forgotten the node before a script
          // deletes it.
          out.println(node + ": already deleted or forgotten");
          return ExitStatus.DONE;
        }
        snapshot.requireNode(node);
        NodeSnapshot current = snapshot.node(node);
        Map<String, NodeState> all = client.view().cib().nodes();
        requireOthers(snapshot.config(), all.keySet(), current);
        NodeState state = all.get(node);
        // The lease may have ended while the host still runs resources of external agents.
        boolean unclean =
            current.state() == NodeSnapshot.State.UNCLEAN
                || (state != null && state.membership() == NodeState.Membership.UNCLEAN);
        if (unclean && !force) {
          throw new HaException(
              "%s is unclean: its resources may still be active, and could run twice; wait until it is fenced, or check that its JVM is gone or its host is off and use --force"
                  .formatted(node));
        }
        ChangeNote note = CommandAuthor.note(spec, "node delete " + node);
        if (unclean && current.process() == null) {
          confirm(client, out);
        } else {
          new ParticipationProgress(client, out, note).stop(List.of(node), limit);
          new VerbRunner(spec)
              .run(client, LingeringRuns.awaitOn(node::equals, limit, "the node was not deleted"));
        }
        new VerbRunner(spec).run(client, new RemoveNode(node, force));
        printRemarks(ClusterSnapshot.of(client), out);
      }
      return ExitStatus.DONE;
    }

    /** An open cluster may lose its last node, but stopping that one would be an outage. */
    private void requireOthers(ConfigDocument config, Set<String> all, NodeSnapshot current) {
      boolean last =
          config.nodes() != null
              ? config.nodes().keySet().equals(Set.of(node))
              : all.equals(Set.of(node)) && current.state() == NodeSnapshot.State.STARTED && !force;
      if (last) {
        throw new HaException(
            "%s is the last node of the cluster; to delete the cluster, run pk cluster destroy"
                .formatted(node));
      }
    }

    private void confirm(ClusterClient client, PrintWriter out) {
      ConfirmDead confirmation =
          new ConfirmDead(
              node,
              (who, incarnation) -> who + ": confirmed dead by hand, incarnation " + incarnation);
      out.println(
          "%s: unclean; checking for %s whether it renews its lease"
              .formatted(node, Durations.format(confirmation.watchFor(client.view()))));
      new VerbRunner(spec).run(client, confirmation);
    }

    private void printRemarks(ClusterSnapshot snapshot, PrintWriter out) {
      if (snapshot.config().nodes() == null) {
        out.println("The cluster is open: a JVM of this name can join again when it starts.");
        if (waitsForStart(snapshot.node(node))) {
          out.println("If you need the node again: " + startAdvice(node) + ".");
        }
      } else if (snapshot.node(node).process() != null) {
        out.println(
            "Its JVM is still running%s: stop it, or add the node again."
                .formatted(snapshot.node(node).place()));
      }
    }
  }
}
