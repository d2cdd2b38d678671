package io.pacekeeper.cli.resource;

import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.cli.shared.VerbRunner;
import io.pacekeeper.core.admin.Rebalance;
import io.pacekeeper.core.scheduler.Rebalancing.Move;
import io.pacekeeper.store.ClusterClient;
import java.io.PrintWriter;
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
      "Moves one at a time, and leaves no constraint behind. Ctrl-C withdraws only the move in progress."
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
  private String timeout = ResourceMove.TIMEOUT;

  @Override
  public Integer call() {
    VerbRunner runner = new VerbRunner(spec, timeout);
    if (most < 1) {
      throw new ParameterException(
          spec.commandLine(), "--max-moves must be 1 or more, not " + most);
    }
    PrintWriter out = spec.commandLine().getOut();
    try (ClusterClient client = pk.connect()) {
      List<Move> moves = new Rebalance(most).moves(client.store().viewWithCheckpoints());
      Rebalance.describe(moves).forEach(out::println);
      noteLimit(moves, out);
      if (!moves.isEmpty()) {
        if (dryRun) {
          return ExitStatus.DONE;
        }
        confirm();
      }
      int status = runner.run(client, Rebalance.making(moves));
      noteLimit(moves, out); // The progress has pushed the first note off the screen.
      return status;
    }
  }

  private void noteLimit(List<Move> moves, PrintWriter out) {
    if (moves.size() == most) {
      out.println(
          "--max-moves is " + most + ", so further moves may remain: raise it, or rebalance again");
    }
    out.flush();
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
}
