package io.pacekeeper.cli.fence;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.cli.agents.DeviceCommand;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.DisplayText;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.cli.shared.VerbRunner;
import io.pacekeeper.core.admin.ConfirmDead;
import io.pacekeeper.core.admin.LingeringRuns;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.status.ClusterHistory;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterClient;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk fence}: fences nodes, and shows which nodes were fenced. */
@Command(
    name = "fence",
    description =
        "Fences nodes, shows the fencing history, and confirms by hand that a node is dead.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      FenceCommand.Node.class,
      FenceCommand.Withdraw.class,
      FenceCommand.History.class,
      FenceCommand.Confirm.class,
      DeviceCommand.class
    })
public final class FenceCommand extends CommandGroup {
  @ParentCommand private RootCommand pk;

  /** {@code pk fence node}. */
  @Command(
      name = "node",
      description = {
        "Fences a node, dead or alive: with its fencing devices, or else by ending its lease.",
        "Its resources start elsewhere as soon as it is dead or has lost its lease."
      })
  static final class Node implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private FenceCommand parent;

    @Parameters(paramLabel = "NODE", description = "The node.")
    private String node;

    @ArgGroup private Action action = new Action();

    @Option(
        names = "--wait",
        paramLabel = "DURATION",
        arity = "0..1",
        fallbackValue = "5m",
        description =
            "Waits until the node is fenced and its runs are over, for 5m each by default, or fails.")
    private @Nullable String timeout;

    /** The action for the host. Without either option, the cluster's setting applies. */
    static final class Action {
      @Option(names = "--off", description = "Switches its host off.")
      private boolean off;

      @Option(names = "--reboot", description = "Switches its host off and on again.")
      private boolean reboot;

      private @Nullable FencingAction wanted() {
        return off ? FencingAction.OFF : reboot ? FencingAction.REBOOT : null;
      }
    }

    @Override
    public Integer call() throws InterruptedException {
      Duration limit = timeout == null ? null : CommandInput.duration("--wait", timeout);
      try (ClusterClient client = parent.pk.connect()) {
        ManualFencing request = new ManualFencing(client, node, spec.commandLine().getOut());
        FencingDocument.Request put = request.put(action.wanted(), CommandAuthor.name());
        if (limit != null) {
          request.await(put, limit);
          new VerbRunner(spec)
              .run(client, LingeringRuns.awaitOn(node::equals, limit, "its node has no lease"));
        }
      }
      return ExitStatus.DONE;
    }
  }

  /** {@code pk fence withdraw}. */
  @Command(name = "withdraw", description = "Cancels the request to fence a node.")
  static final class Withdraw implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private FenceCommand parent;

    @Parameters(paramLabel = "NODE", description = "The node.")
    private String node;

    @Override
    public Integer call() {
      try (ClusterClient client = parent.pk.connect()) {
        new ManualFencing(client, node, spec.commandLine().getOut()).withdraw();
      }
      return ExitStatus.DONE;
    }
  }

  /** {@code pk fence history}. */
  @Command(
      name = "history",
      description = "Shows fencing attempts, deaths and lost leases, oldest first.")
  static final class History implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private FenceCommand parent;

    @Parameters(paramLabel = "NODE", arity = "0..1", description = "Only this node.")
    private @Nullable String node;

    @Override
    public Integer call() {
      try (ClusterClient client = parent.pk.connect()) {
        SortedMap<Instant, String> lines = new TreeMap<>();
        List<Stored> documents = client.documents();
        for (ClusterHistory.Event event : ClusterHistory.formerFencing(documents)) {
          if (node == null || node.equals(event.node())) {
            add(lines, event.at(), event.at() + "  " + event.text());
          }
        }
        for (Stored stored : documents) {
          String name = stored.key().node();
          if (stored.key().kind() == DocumentKey.Kind.FENCING
              && (node == null || node.equals(name))) {
            describe(name, stored, lines);
          }
        }
        PrintWriter out = spec.commandLine().getOut();
        lines.values().forEach(out::println);
        if (lines.isEmpty()) {
          out.println("no node has been fenced" + (node == null ? "" : " with the name " + node));
        }
      }
      return ExitStatus.DONE;
    }

    private static void describe(String node, Stored stored, SortedMap<Instant, String> lines) {
      FencingDocument history = stored.as(FencingDocument.class);
      if (history == null) {
        throw new HaException("cannot read " + stored.key().path() + ": " + stored.problem());
      }
      history
          .attempts()
          .forEach(attempt ->
              add(
                  lines,
                  attempt.at(),
                  "%s  %s: %s by %s %s: %s"
                      .formatted(
                          attempt.at(),
                          node,
                          DisplayText.word(attempt.action()),
                          attempt.source(),
                          DisplayText.word(attempt.outcome()),
                          attempt.detail())));
      history
          .confirmations()
          .forEach(confirmation ->
              add(
                  lines,
                  confirmation.at(),
                  "%s  %s: %s, incarnation %s, reported by %s%s"
                      .formatted(
                          confirmation.at(),
                          node,
                          confirmation.means() == FencingDocument.Means.LEASE
                              ? "lost its lease"
                              : "confirmed dead by " + DisplayText.word(confirmation.means()),
                          confirmation.incarnation(),
                          confirmation.by(),
                          confirmation.detail().isEmpty()
                              ? ""
                              : " (" + confirmation.detail() + ")")));
      FencingDocument.Request open = history.request();
      if (open != null) {
        add(
            lines,
            open.at(),
            "%s  %s: %s requested by %s, incarnation %s: %s"
                .formatted(
                    open.at(),
                    node,
                    DisplayText.word(open.action()),
                    open.by(),
                    open.incarnation(),
                    open.reason()));
      }
    }

    /** Adds a line. Lines with equal times stay in the order in which they were added. */
    private static void add(SortedMap<Instant, String> lines, Instant at, String line) {
      lines.merge(at, line, (one, other) -> one + System.lineSeparator() + other);
    }
  }

  /** {@code pk fence confirm}. */
  @Command(
      name = "confirm",
      description = {
        "Confirms that a node is dead, so that its resources start elsewhere at once.",
        "If the node is alive, its resources run twice. A node that renews its lease is refused."
      })
  static final class Confirm implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private FenceCommand parent;

    @Parameters(paramLabel = "NODE", description = "The node.")
    private String node;

    @Option(
        names = "--force",
        description =
            "I have checked that the host is off, or that the JVM and all that its agents started are gone.")
    private boolean force;

    @Override
    public Integer call() {
      PrintWriter out = spec.commandLine().getOut();
      try (ClusterClient client = parent.pk.connect()) {
        ConfirmDead confirmation = new ConfirmDead(node);
        ClusterView view = client.store().viewWithCheckpoints();
        Duration period = confirmation.isOnlyForRuns(view) ? null : confirmation.watchFor(view);
        if (!force
            && period != null
            && view.cib().resources().values().stream().anyMatch(one -> one.agent() != null)) {
          throw new HaException(
              "resources that agents have started outlive the JVM of "
                  + node
                  + ": check that its host is off or runs none of them, and use --force");
        } else if (!force && period == null) {
          throw new HaException(
              "if the JVM of %s that lost its lease during a run is still alive, that job would run twice; check that it is gone, and use --force"
                  .formatted(node));
        } else if (!force) {
          throw new HaException(
              "if "
                  + node
                  + " is still alive, its resources would run twice; check that its JVM is gone or"
                  + " its host is off, and use --force");
        }
        if (period != null) {
          out.println(
              "checking for "
                  + Durations.format(period)
                  + " whether "
                  + node
                  + " renews its lease");
        }
        new VerbRunner(spec).run(client, confirmation);
      }
      return ExitStatus.DONE;
    }
  }
}
