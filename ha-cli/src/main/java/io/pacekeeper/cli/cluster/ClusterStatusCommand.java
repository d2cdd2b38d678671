package io.pacekeeper.cli.cluster;

import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.HostDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transfer;
import io.pacekeeper.store.ClusterClient;
import java.io.PrintWriter;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk cluster status}: shows the cluster's nodes, and which JVMs take part or wait. */
@Command(
    name = "status",
    description = {
      "Shows the nodes of the cluster, and whether their JVMs take part or wait.",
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
    }
    return ExitStatus.DONE;
  }

  private static boolean isTooOld(NodeSnapshot node, ConfigDocument config) {
    return node.member() != null && node.member().featureSet() < config.featureSet();
  }
}
