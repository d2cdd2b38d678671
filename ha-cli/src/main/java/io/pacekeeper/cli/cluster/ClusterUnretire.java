package io.pacekeeper.cli.cluster;

import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.store.ClusterClient;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk cluster unretire}: calls a move off. */
@Command(
    name = "unretire",
    description = "Lets nodes join a retired cluster again, unless it has moved to another store.")
final class ClusterUnretire implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @ParentCommand private ClusterCommand parent;

  @Option(
      names = "--force",
      description = "Confirms that no restored copy of the cluster has run, without asking.")
  private boolean force;

  @Override
  public Integer call() {
    try (ClusterClient client = parent.connect()) {
      // A restore without --from leaves no trace here.
      if (ClusterRetire.retirement(ClusterSnapshot.of(client).config()) != null && !force) {
        parent.confirm(
            client.cluster(),
            "services and jobs run twice if a restored copy of this cluster has been started",
            "--force");
      }
      ChangeNote note = CommandAuthor.note(spec, "no longer retired");
      boolean changed =
          ParticipationChange.change(
              client,
              config ->
                  ClusterRetire.retirement(config) == null
                      ? config
                      : config.withTransfer(null).with(note));
      spec.commandLine()
          .getOut()
          .println(
              "Cluster %s %s."
                  .formatted(
                      client.cluster(),
                      changed
                          ? "is no longer retired, and its nodes may join"
                          : "was not retired"));
    }
    return ExitStatus.DONE;
  }
}
