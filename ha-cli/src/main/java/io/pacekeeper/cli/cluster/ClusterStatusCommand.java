package io.pacekeeper.cli.cluster;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.NodesByState;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.HostDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transfer;
import io.pacekeeper.store.ClusterClient;
import java.io.PrintWriter;
import java.time.ZoneId;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk cluster status}: shows the DC and the nodes, and which JVMs take part or wait. */
@Command(
    name = "status",
    description = {
      "Shows the DC, the quorum, the nodes, and whether their JVMs take part or wait.",
      "To see which resources run where, use pk status."
    })
final class ClusterStatusCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @ParentCommand private ClusterCommand parent;

  @Override
  public Integer call() {
    try (ClusterClient client = parent.connect()) {
      ClusterSnapshot snapshot = ClusterSnapshot.of(client);
      ConfigDocument config = snapshot.config();
      PrintWriter out = spec.commandLine().getOut();
      SortedMap<String, Integer> listed = config.nodes();
      out.println("Cluster name: " + client.cluster());
      printSummary(client.status(), out);
      out.println(
          listed == null
              ? "Open: every node may join. Feature set: " + config.featureSet() + "."
              : "Closed: %s nodes. Feature set: %s.".formatted(listed.size(), config.featureSet()));
      Transfer transfer = config.transfer();
      if (transfer != null) {
        out.println("No node may join, because " + transfer.describe() + ".");
      }
      SortedSet<String> nodes = snapshot.nodes();
      for (NodeSnapshot node : snapshot.nodes(nodes)) {
        HostDocument waiting = node.host();
        boolean keptOut =
            transfer != null || (waiting != null && waiting.featureSet() < config.featureSet());
        out.println(
            "  * %s: %s%s, %s%s"
                .formatted(
                    node.name(),
                    waiting != null && keptOut ? waiting.waitsFor() : node.describe(),
                    isTooOld(node, config) ? " but is too old to run resources" : "",
                    node.participation().enabled() ? "enabled" : "disabled",
                    node.place()));
      }
      for (Stored stored : snapshot.all(Kind.HOST)) {
        HostDocument host = stored.as(HostDocument.class);
        if (host != null && !nodes.contains(stored.key().node())) {
          out.println(
              "Waiting JVM: %2$s (host %3$s, pid %4$s) %1$s"
                  .formatted(host.waitsFor(), stored.key().node(), host.host(), host.pid()));
        }
      }
      explainDisabled(snapshot.nodes(nodes), out);
    }
    return ExitStatus.DONE;
  }

  /** Prints the first paragraph of {@code pk status}, and the nodes by state. */
  private static void printSummary(ClusterStatus status, PrintWriter out) {
    status
        .toText(ZoneId.systemDefault())
        .lines()
        .takeWhile(line -> !line.isEmpty())
        .forEach(out::println);
    if (!status.nodes().isEmpty()) {
      out.println();
      out.println("Node List:");
    }
    NodesByState.of(status)
        .forEach((state, names) -> {
          if (!names.isEmpty()) {
            out.println("  * %s: [ %s ]".formatted(state, String.join(" ", names)));
          }
        });
    out.println();
  }

  /** The word of pcs sounds like a fault, but says nothing about a JVM that runs. */
  private static void explainDisabled(List<NodeSnapshot> nodes, PrintWriter out) {
    List<String> disabled =
        nodes.stream()
            .filter(node -> !node.participation().enabled())
            .map(NodeSnapshot::name)
            .toList();
    if (!disabled.isEmpty()) {
      out.println("Disabled only means that a node does not join by itself when its JVM starts.");
      out.println("To change that, run pk cluster enable " + String.join(" ", disabled));
    }
  }

  private static boolean isTooOld(NodeSnapshot node, ConfigDocument config) {
    return node.member() != null && node.member().featureSet() < config.featureSet();
  }
}
