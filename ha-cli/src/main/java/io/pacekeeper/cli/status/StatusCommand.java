package io.pacekeeper.cli.status;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.internal.StoreUnreachableException;
import io.pacekeeper.cli.shared.EscapingWriter;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.NodesByState;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.runtime.file.LocalHost;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.ClusterFollower;
import java.io.PrintWriter;
import java.time.ZoneId;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk status}: the state of the cluster. */
@Command(
    name = "status",
    sortOptions = false,
    description = "Shows the nodes, where resources run, and what failed.",
    synopsisSubcommandLabel = "[COMMAND]",
    subcommands = {StatusCommand.NodesCommand.class, StatusCommand.MembershipCommand.class},
    footer = {
      "",
      "Exit status: 0 healthy; 3 degraded (all resources are active or starting, but something"
          + " needs attention); 4 failed (a resource that should be active is not, or there is no"
          + " DC); 1 the status could not be read."
    })
public final class StatusCommand implements Callable<Integer> {
  /** The exit status if something needs attention. */
  public static final int DEGRADED = 3;

  /** The exit status if a resource that should be active is not, or there is no DC. */
  public static final int CLUSTER_FAILED = 4;

  /**
   * Set by the launcher script if the output is a terminal. {@link java.io.Console#isTerminal} does
   * not tell that, because it also requires the input to be one.
   */
  private static final String TERMINAL = "pk.terminal";

  @Spec private CommandSpec spec;
  @ParentCommand private RootCommand pk;

  @Option(
      names = "--json",
      description = "Prints JSON; with --watch one line for each change. See docs/json.md.")
  private boolean json;

  @Option(names = "--watch", description = "Shows every change, until interrupted.")
  private boolean watch;

  private @Nullable ClusterStatus shown;

  @Override
  public Integer call() throws InterruptedException {
    try (ClusterClient client = pk.connect()) {
      if (watch) {
        follow(client);
      }
      ClusterStatus status = client.status();
      show(client.cluster(), status);
      return exitStatus(status.health());
    } catch (HaException e) {
      throw new HaException(withConsequence(e), e);
    }
  }

  private static String withConsequence(HaException e) {
    String problem = String.valueOf(e.getMessage());
    return e instanceof StoreUnreachableException
        ? problem
            + "; if the nodes are cut off, too, they stop their services before their leases end, unless they have peers"
        : problem;
  }

  private static int exitStatus(Health health) {
    return switch (health) {
      case HEALTHY -> ExitStatus.DONE;
      case DEGRADED -> DEGRADED;
      case FAILED -> CLUSTER_FAILED;
    };
  }

  /** Shows the status each time something changes, until the thread is interrupted. */
  private void follow(ClusterClient client) throws InterruptedException {
    try (ClusterFollower live = client.follower()) {
      while (true) {
        try {
          show(client.cluster(), live.next().status());
        } catch (HaException e) {
          spec.commandLine()
              .getErr()
              .println("pk: " + withConsequence(e) + "; waiting for the connection");
        }
      }
    }
  }

  /** Shows a status, unless only its time differs from the last one shown. */
  private void show(String cluster, ClusterStatus status) {
    ClusterStatus before = shown;
    if (before != null && status.at(before.lastUpdated()).equals(before)) {
      return;
    }
    shown = status;
    PrintWriter out = spec.commandLine().getOut();
    StringBuilder text = new StringBuilder();
    if (json) {
      text.append(JsonOutput.status(cluster, status, !watch)).append(System.lineSeparator());
    } else {
      if (watch && Boolean.getBoolean(TERMINAL) && out instanceof EscapingWriter terminal) {
        terminal.clearScreen();
      } else if (before != null) {
        text.append(System.lineSeparator());
      }
      ZoneId zone = ZoneId.systemDefault();
      status
          .diagnosis()
          .ifPresent(found ->
              text.append("%s%n%s%n%n".formatted(found.causeText(zone), found.remedyText())));
      text.append("Cluster name: ").append(cluster).append(System.lineSeparator());
      text.append(status.toText(zone));
    }
    // Print it in one call, so that the screen does not flicker.
    out.print(text);
    out.flush();
  }

  /** {@code pk status nodes}. */
  @Command(name = "nodes", description = "Lists the nodes by their state.")
  static final class NodesCommand implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private StatusCommand parent;

    @Override
    public Integer call() {
      if (parent.json || parent.watch) {
        throw new ParameterException(
            parent.spec.commandLine(), "with --json or --watch, leave out the word nodes");
      }
      PrintWriter out = spec.commandLine().getOut();
      try (ClusterClient client = parent.pk.connect()) {
        NodesByState.of(client.status())
            .forEach(
                (state, names) -> out.println((state + ": " + String.join(" ", names)).strip()));
      }
      return ExitStatus.DONE;
    }
  }

  /** {@code pk status membership}. */
  @Command(
      name = "membership",
      sortOptions = false,
      description = "Shows the nodes with their session, host and process.")
  static final class MembershipCommand implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private StatusCommand parent;

    @Option(names = "--json", description = "Prints JSON. See docs/json.md.")
    private boolean json;

    @Override
    public Integer call() {
      try (ClusterClient client = parent.pk.connect()) {
        ClusterStatus status = client.status();
        String localHost = LocalHost.name();
        String here = localHost == null ? "localhost" : localHost;
        PrintWriter out = spec.commandLine().getOut();
        if (json || parent.json) {
          out.println(JsonOutput.membership(client.cluster(), status, here));
        } else {
          out.println("Cluster name: " + client.cluster());
          out.print(status.toMembershipText(here, ZoneId.systemDefault()));
        }
        out.flush();
      }
      return ExitStatus.DONE;
    }
  }
}
