package io.pacekeeper.cli.resource;

import io.pacekeeper.cli.shared.ClusterLookup;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.Confirmations;
import io.pacekeeper.cli.shared.DisplayText;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.Interruption;
import io.pacekeeper.cli.shared.ResourceTarget;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.status.Forecast;
import io.pacekeeper.core.status.Moves;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** The commands that move resources, and keep them away from nodes. */
final class ResourceMove {
  /** How long to wait for a move by default. */
  static final String PATIENCE = "2m";

  private ResourceMove() {}

  /** {@code pk resource move}. */
  @Command(
      name = "move",
      sortOptions = false,
      description = {
        "Moves a resource to a node, and waits until it is active there. Leaves no constraint"
            + " behind.",
        "Refused if it would not stay there without one. An interrupted move is undone."
      })
  static final class Move implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private ResourceCommand parent;

    @Parameters(index = "0", paramLabel = "RESOURCE", description = "The resource or group.")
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
            "Keeps the constraint, so that the resource stays there until pk resource clear.")
    private boolean sticky;

    @Option(
        names = "--wait",
        paramLabel = "DURATION",
        arity = "0..1",
        fallbackValue = PATIENCE,
        description =
            "How long to wait, by default 2m. With --sticky it waits only if you use this option.")
    private @Nullable String patience;

    @Override
    public Integer call() throws InterruptedException {
      Duration limit = CommandInput.duration("--wait", patience == null ? PATIENCE : patience);
      try (ZooKeeperClusterClient client = parent.connect()) {
        ClusterView view = client.view();
        ResourceTarget target = ResourceTarget.of(view, resource);
        MoveConstraints.requireSingle(target);
        MoveConstraints.requireWanted(target);
        String to = node;
        if (to == null) {
          to = MoveConstraints.otherNode(view, target, CommandAuthor.note(spec, "question"));
        }
        ClusterLookup.requireNode(view, to);
        ResourceTarget whole = target.whole(view);
        PrintWriter out = spec.commandLine().getOut();
        if (!sticky && AwaitedMove.isOn(view, active(view, whole, target), to)) {
          out.println(resource + " is already on " + to + "; nothing changed");
          return ExitStatus.DONE;
        }
        ChangeNote note = CommandAuthor.note(spec, "move of " + resource + " to " + to);
        Instant until = sticky ? null : note.at().plus(limit).plus(AwaitedMove.GRACE);
        ResourceLocation location = MoveConstraints.move(target, to, until);
        Forecast forecast = MoveConstraints.requirePossible(view, location, note);
        if (!sticky) {
          MoveConstraints.requireStays(view, location, note);
        }
        List<String> moving = new ArrayList<>();
        for (String member : active(view, whole, target)) {
          if (to.equals(forecast.nodeOf(member))) {
            moving.add(member);
          } else {
            out.println(member + " cannot run on " + to + ", and stops");
          }
        }
        ResourceProgress waiting = new ResourceProgress(client, out);
        waiting.begin(view, moving);
        AwaitedMove move = new AwaitedMove(spec, resource);
        if (sticky) {
          MoveConstraints.put(client, location, note);
        }
        String announcement =
            "moving %s to %s%s%s"
                .formatted(
                    resource,
                    to,
                    whole.equals(target) ? "" : ", with its group " + whole.name(),
                    sticky ? ", where it will stay: " + location.id() : "");
        if (!sticky) {
          try (Interruption interruption = new Interruption()) {
            // Not earlier: whoever reads this may interrupt the command at once.
            out.println(announcement);
            out.flush();
            move.moveAndForget(client, waiting, location, moving, limit, note);
          }
        } else {
          out.println(announcement);
          out.flush();
          if (patience != null && !AwaitedMove.arrives(waiting, moving, to, limit)) {
            throw move.late(to, limit, "the move stays in force: " + location.id());
          }
        }
        if (!sticky || patience != null) {
          out.println(resource + " is on " + to);
        }
      }
      return ExitStatus.DONE;
    }

    /** Returns what is active of a group; if nothing is, what was named. */
    private static List<String> active(
        ClusterView view, ResourceTarget whole, ResourceTarget target) {
      List<String> active =
          whole.ids().stream()
              .filter(member -> !ResourceProgress.activities(view, member).isEmpty())
              .toList();
      return active.isEmpty() ? List.of(target.first().id()) : active;
    }
  }

  /** {@code pk resource ban}. */
  @Command(name = "ban", sortOptions = false, description = "Keeps a resource away from a node.")
  static final class Ban implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private ResourceCommand parent;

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
      try (ZooKeeperClusterClient client = parent.connect()) {
        ClusterView view = client.view();
        ResourceTarget target = ResourceTarget.of(view, resource);
        String from = node == null ? MoveConstraints.home(view, target) : node;
        ClusterLookup.requireNode(view, from);
        ChangeNote note = CommandAuthor.note(spec, "ban of " + resource + " from " + from);
        Instant until = length == null ? null : note.at().plus(length);
        ResourceLocation location = MoveConstraints.ban(target, from, until);
        String before = view.forecast().nodeOf(location.resource());
        DirectivesDocument changed = Moves.with(MoveConstraints.directives(view), location, note);
        String after =
            view.with(DocumentKey.DIRECTIVES, changed).forecast().nodeOf(location.resource());
        MoveConstraints.put(client, location, note);
        PrintWriter out = spec.commandLine().getOut();
        out.println(
            "%s is kept away from %s%s: %s"
                .formatted(
                    resource,
                    from,
                    until == null
                        ? " until pk resource clear"
                        : " until " + DisplayText.time(until),
                    location.id()));
        if (before != null && after == null) {
          out.println(resource + " cannot run on any other node, and stops");
        }
        Confirmations.await(spec, client, List.of(from));
      }
      return ExitStatus.DONE;
    }
  }

  /** {@code pk resource clear}. */
  @Command(
      name = "clear",
      sortOptions = false,
      description = "Removes the constraints that moves and bans of a resource left behind.")
  static final class Clear implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private ResourceCommand parent;

    @Parameters(index = "0", paramLabel = "RESOURCE", description = "The resource or group.")
    private String resource;

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "NODE",
        description = "Only constraints for this node.")
    private @Nullable String node;

    @Override
    public Integer call() {
      ChangeNote note = CommandAuthor.note(spec, "moves and bans of " + resource + " cleared");
      List<String> cleared = new ArrayList<>();
      try (ZooKeeperClusterClient client = parent.connect()) {
        ClusterView view = client.view();
        Set<String> names = names(view);
        Predicate<ResourceLocation> which =
            location ->
                (names.contains(location.resource())
                        || names.stream().anyMatch(of -> MoveConstraints.isOfGroup(location, of)))
                    && (node == null || node.equals(location.location().node()));
        if (MoveConstraints.directives(view).locations().stream().noneMatch(which)) {
          // What is cleared may be of a resource, or a node, that is not there any more.
          ResourceTarget.of(view, resource);
          if (node != null) {
            ClusterLookup.requireNode(view, node);
          }
        }
        client.change(
            DocumentKey.DIRECTIVES,
            DirectivesDocument.EMPTY,
            before -> {
              cleared.clear();
              before.locations().stream()
                  .filter(which)
                  .forEach(location -> cleared.add(location.id()));
              return MoveConstraints.without(before, which, note);
            });
        spec.commandLine()
            .getOut()
            .println(
                cleared.isEmpty()
                    ? "nothing changed: there is no move or ban of " + resource + " to clear"
                    : "removed " + String.join(", ", cleared));
      }
      return ExitStatus.DONE;
    }

    /** Returns the names for which it may be held: its own, and its group's or its members'. */
    private Set<String> names(ClusterView view) {
      Set<String> names = new HashSet<>(Set.of(resource));
      ResourceTarget target = ResourceTarget.orNull(view, resource);
      if (target != null) {
        names.addAll(target.ids());
        names.add(target.whole(view).name());
      }
      return names;
    }
  }
}
