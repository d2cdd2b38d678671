package io.pacekeeper.cli.cluster;

import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.NodeSelection;
import io.pacekeeper.cli.shared.VerbRunner;
import io.pacekeeper.core.admin.LingeringRuns;
import io.pacekeeper.store.ClusterClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Makes running JVMs join the cluster, or leave it without ending. */
abstract class ClusterStart implements Callable<Integer> {

  private final boolean started;

  @Spec private CommandSpec spec;
  @ParentCommand private ClusterCommand parent;
  @Mixin private NodeSelection nodes;
  @Mixin private ClusterCommand.WaitOption wait;

  ClusterStart(boolean started) {
    this.started = started;
  }

  @Override
  public final Integer call() throws InterruptedException {
    nodes.requireGiven(spec);
    Duration limit = wait.duration();
    try (ClusterClient client = parent.connect()) {
      List<String> names = ClusterSnapshot.of(client).select(nodes);
      String what = spec.name() + " " + String.join(", ", names);
      ParticipationProgress progress =
          new ParticipationProgress(
              client, spec.commandLine().getOut(), CommandAuthor.note(spec, what));
      if (started) {
        progress.start(names, limit);
      } else {
        progress.stop(names, limit);
        new VerbRunner(spec)
            .run(
                client,
                LingeringRuns.awaitOn(names::contains, limit, "the request stays in force"));
      }
    }
    return ExitStatus.DONE;
  }

  /** {@code pk cluster start}. */
  @Command(
      name = "start",
      description = {
        "Makes running JVMs that wait join the cluster, and waits until they have.",
        "pk cluster enable and disable set what a JVM does when it starts."
      })
  static final class Start extends ClusterStart {
    Start() {
      super(true);
    }
  }

  /** {@code pk cluster stop}. */
  @Command(
      name = "stop",
      description = {
        "Makes JVMs leave the cluster: their resources move away in order and their leases end.",
        "The JVMs keep running and wait. A JVM that is restarted joins again if it is enabled."
      })
  static final class Stop extends ClusterStart {
    Stop() {
      super(false);
    }
  }
}
