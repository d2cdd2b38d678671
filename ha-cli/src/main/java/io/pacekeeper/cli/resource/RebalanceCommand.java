package io.pacekeeper.cli.resource;

import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.ClusterLookup;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.Interruption;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.scheduler.Rebalancing;
import io.pacekeeper.core.scheduler.Rebalancing.Move;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.status.Forecast;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk rebalance}. */
@Command(
    name = "rebalance",
    sortOptions = false,
    description = {
      "Shows which resources would be placed better without their stickiness, and moves them.",
      "Moves one at a time, and leaves no constraint behind. Ctrl-C undoes only the move in progress."
    })
public final class RebalanceCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @ParentCommand private RootCommand pk;

  @Option(names = "--dry-run", description = "Only shows the moves.")
  private boolean dryRun;

  @Option(names = "--yes", description = "Moves without asking.")
  private boolean yes;

  @Option(
      names = "--max-moves",
      paramLabel = "COUNT",
      description = "How many moves at most, by default 100.")
  private int most = 100;

  @Option(
      names = "--wait",
      paramLabel = "DURATION",
      description = "How long to wait for each move, by default 2m.")
  private String patience = ResourceMove.PATIENCE;

  @Override
  public Integer call() throws InterruptedException {
    Duration limit = CommandInput.duration("--wait", patience);
    if (most < 1) {
      throw new ParameterException(
          spec.commandLine(), "--max-moves must be 1 or more, not " + most);
    }
    PrintWriter out = spec.commandLine().getOut();
    try (ZooKeeperClusterClient client = pk.connectToUpToDate()) {
      List<Move> moves = plan(client.view());
      if (moves.isEmpty()) {
        out.println("no resource would be placed better; nothing changed");
        return ExitStatus.DONE;
      }
      moves.forEach(move -> out.println(describe(move)));
      out.flush();
      if (!dryRun) {
        confirm();
        ResourceProgress progress = new ResourceProgress(client, out);
        for (Move move : moves) {
          make(move, client, progress, limit);
        }
        out.println(moves.size() == 1 ? "1 move is done" : moves.size() + " moves are done");
      }
    }
    return ExitStatus.DONE;
  }

  private List<Move> plan(ClusterView view) {
    ClusterLookup.config(view);
    List<String> open = view.forecast().actions();
    if (!open.isEmpty()) {
      throw new HaException(
          "nothing changed: the cluster has yet to "
              + open.get(0)
              + "; try again when that is done");
    }
    return Rebalancing.plan(view.cib(), view.now(), most);
  }

  private static String describe(Move move) {
    String along = move.along().isEmpty() ? "" : ", and with it " + String.join(", ", move.along());
    return "move %s from %s to %s%s: %s"
        .formatted(move.resource(), move.from(), move.to(), along, move.reason());
  }

  private void confirm() {
    String answer =
        yes ? "y" : pk.prompt().line("Each move stops and starts its resources. Continue? [y/N] ");
    if (answer == null) {
      throw new HaException(
          "nothing changed: cannot ask for confirmation without a terminal; use --yes");
    }
    if (!answer.strip().matches("(?i)y|yes")) {
      throw new HaException("nothing changed: the moves were not confirmed");
    }
  }

  private void make(
      Move move, ZooKeeperClusterClient client, ResourceProgress progress, Duration limit)
      throws InterruptedException {
    ClusterView view = client.view();
    ChangeNote note = CommandAuthor.note(spec, "move of " + move.resource() + " to " + move.to());
    ResourceLocation location =
        MoveConstraints.rebalance(
            move.resource(), move.to(), note.at().plus(limit).plus(AwaitedMove.GRACE));
    // The cluster may have changed since the plan was shown.
    Forecast forecast = MoveConstraints.requirePossible(view, location, note);
    List<String> moving = new ArrayList<>(List.of(move.resource()));
    move.along().stream().filter(id -> move.to().equals(forecast.nodeOf(id))).forEach(moving::add);
    progress.begin(view, moving);
    try (Interruption interruption = new Interruption()) {
      new AwaitedMove(spec, move.resource())
          .moveAndForget(client, progress, location, moving, limit, note);
    }
  }
}
