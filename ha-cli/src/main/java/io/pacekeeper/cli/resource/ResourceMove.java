package io.pacekeeper.cli.resource;

import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.VerbRunner;
import io.pacekeeper.core.admin.BanResource;
import io.pacekeeper.core.admin.ClearMoves;
import io.pacekeeper.core.admin.MoveResource;
import io.pacekeeper.core.admin.Switchover;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands that move resources, and keep them away from nodes. */
final class ResourceMove {
  /** How long to wait for a move by default. */
  static final String TIMEOUT = "2m";

  private ResourceMove() {}

  /** {@code pk resource move}. */
  @Command(
      name = "move",
      sortOptions = false,
      description = {
        "Moves a resource to a node, and waits until it and all that must run beside it are active"
            + " there. Leaves no constraint behind.",
        "Refused if it would not stay there without one. An interrupted move is withdrawn."
      })
  static final class Move implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "RESOURCE", description = "The resource, group or shard.")
    private String resource;

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "NODE",
        description = "The node to move to; by default the best other one.")
    private @Nullable String node;

    @Option(
        names = "--sticky",
        description =
            "Keeps the constraint, so that the resource stays there until pk resource clear or the next move.")
    private boolean sticky;

    @Option(
        names = "--for",
        paramLabel = "DURATION",
        description = "Makes it sticky for this long, such as 30m or 2h.")
    private @Nullable String duration;

    @Option(
        names = {"--promoted", "--master"},
        description =
            "A switchover: moves only the promoted role, and always waits. Becomes sticky if the role would not stay otherwise.")
    private boolean promoted;

    @Option(
        names = "--wait",
        paramLabel = "DURATION",
        arity = "0..1",
        fallbackValue = TIMEOUT,
        description =
            "How long to wait, by default 2m. With --sticky it waits only if you use this option.")
    private @Nullable String timeout;

    @Override
    public Integer call() {
      Duration length = duration == null ? null : CommandInput.duration("--for", duration);
      boolean stays = sticky || length != null;
      return new VerbRunner(spec, timeout)
          .run(
              promoted
                  ? new Switchover(resource, node, stays, length)
                  : new MoveResource(resource, node, stays, length));
    }
  }

  /** {@code pk resource ban}. */
  @Command(name = "ban", sortOptions = false, description = "Keeps a resource away from a node.")
  static final class Ban implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "RESOURCE", description = "The resource or group.")
    private String resource;

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "NODE",
        description = "The node; by default the one where it is active.")
    private @Nullable String node;

    @Option(
        names = "--for",
        paramLabel = "DURATION",
        description = "How long it lasts, such as 30m or 2h. By default until pk resource clear.")
    private @Nullable String duration;

    @Override
    public Integer call() {
      Duration length = duration == null ? null : CommandInput.duration("--for", duration);
      return new VerbRunner(spec).run(new BanResource(resource, node, length));
    }
  }

  /** {@code pk resource clear}. */
  @Command(
      name = "clear",
      sortOptions = false,
      description = "Removes the constraints that moves and bans of a resource left behind.")
  static final class Clear implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "RESOURCE", description = "The resource, group or shard.")
    private String resource;

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "NODE",
        description = "Only constraints for this node.")
    private @Nullable String node;

    @Override
    public Integer call() {
      return new VerbRunner(spec).run(new ClearMoves(resource, node));
    }
  }
}
