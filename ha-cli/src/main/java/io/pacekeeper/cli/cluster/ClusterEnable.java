package io.pacekeeper.cli.cluster;

import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.NodeSelection;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.store.ClusterClient;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Sets what the JVMs of nodes do when they start. */
abstract class ClusterEnable implements Callable<Integer> {
  private final boolean enabled;

  @Spec private CommandSpec spec;
  @ParentCommand private ClusterCommand parent;
  @Mixin private NodeSelection nodes;

  ClusterEnable(boolean enabled) {
    this.enabled = enabled;
  }

  @Override
  public final Integer call() {
    nodes.requireGiven(spec);
    try (ClusterClient client = parent.connect()) {
      ClusterSnapshot snapshot = ClusterSnapshot.of(client);
      List<String> names = snapshot.select(nodes);
      ConfigDocument before = snapshot.config();
      ChangeNote note = CommandAuthor.note(spec, spec.name() + " " + String.join(", ", names));
      ParticipationChange.change(
          client,
          config -> {
            ParticipationChange change = ParticipationChange.of(config, note);
            snapshot.nodes(names).stream()
                .filter(node -> config.participation(node.name()).enabled() != enabled)
                .forEach(node -> change.enable(node, enabled));
            return change.in(config);
          });
      PrintWriter out = spec.commandLine().getOut();
      String state = enabled ? "enabled" : "disabled";
      for (String name : names) {
        boolean already = before.participation(name).enabled() == enabled;
        out.println(name + ": " + (already ? "already " : "") + state);
      }
    }
    return ExitStatus.DONE;
  }

  /** {@code pk cluster enable}. */
  @Command(
      name = "enable",
      description = {
        "Lets the JVMs of these nodes join the cluster as soon as they start.",
        "JVMs that are already running are not affected."
      })
  static final class Enable extends ClusterEnable {
    Enable() {
      super(true);
    }
  }

  /** {@code pk cluster disable}. */
  @Command(
      name = "disable",
      description = {
        "Makes the JVMs of these nodes wait for pk cluster start when they start.",
        "JVMs that are already running are not affected."
      })
  static final class Disable extends ClusterEnable {
    Disable() {
      super(false);
    }
  }
}
