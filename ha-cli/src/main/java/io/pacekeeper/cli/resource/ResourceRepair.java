package io.pacekeeper.cli.resource;

import io.pacekeeper.api.ClusterStatus.Activity;
import io.pacekeeper.api.ClusterStatus.Membership;
import io.pacekeeper.api.ClusterStatus.NodeStatus;
import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.ClusterLookup;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.ResourceTarget;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeRequest.Kind;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** The commands that ask nodes to do something with their resources at once. */
final class ResourceRepair {
  private static final String PATIENCE = "20s";

  private ResourceRepair() {}

  /** Asks nodes, tells what each answers, and returns the exit status. */
  private static int ask(
      ZooKeeperClusterClient client,
      CommandLine commandLine,
      List<String> nodes,
      @Nullable String node,
      Kind kind,
      @Nullable String resource,
      String argument,
      Duration limit)
      throws InterruptedException {
    ChangeNote note =
        CommandAuthor.note(commandLine.getCommandSpec(), deed(kind, resource, argument, node));
    Map<String, NodeRequests.Reply> replies =
        new NodeRequests(client)
            .ask(
                nodes,
                kind,
                resource,
                argument,
                limit,
                (name, reply) -> {
                  String line = name + ": " + reply.answer().text();
                  if (reply.answer().done()) {
                    commandLine.getOut().println(line);
                  } else {
                    commandLine.getErr().println("pk: " + line);
                  }
                });
    boolean changes = !argument.equals("monitor");
    if (changes && replies.values().stream().anyMatch(reply -> reply.answer().done())) {
      record(client, commandLine, note);
    }
    String silent = NodeRequests.silent(nodes, replies);
    if (silent != null) {
      throw new HaException(
          "%s did not answer within %s ms: its JVM is paused or disconnected; the request was withdrawn"
              .formatted(silent, limit.toMillis()));
    }
    return replies.values().stream().allMatch(reply -> reply.answer().done())
        ? ExitStatus.DONE
        : ExitStatus.FAILED;
  }

  private static String deed(
      Kind kind, @Nullable String resource, String argument, @Nullable String node) {
    return "%s of %s%s"
        .formatted(
            kind == Kind.RUN ? argument : kind.name().toLowerCase(Locale.ROOT),
            resource == null ? "all resources" : resource,
            node == null ? "" : " on " + node);
  }

  /** Puts a command in the history. It has been carried out, so this must not make it fail. */
  private static void record(
      ZooKeeperClusterClient client, CommandLine commandLine, ChangeNote note) {
    try {
      client.change(DocumentKey.DIRECTIVES, DirectivesDocument.EMPTY, all -> all.with(note));
    } catch (HaException e) {
      commandLine.getErr().println("pk: the history does not have this command: " + e.getMessage());
    }
  }

  private static List<String> online(ClusterView view, @Nullable String node) {
    if (node != null) {
      ClusterLookup.requireNode(view, node);
    }
    List<String> online =
        view.status().nodes().stream()
            .filter(status -> status.membership() == Membership.ONLINE)
            .map(NodeStatus::name)
            .filter(name -> node == null || node.equals(name))
            .toList();
    if (online.isEmpty()) {
      throw new HaException(
          node == null
              ? "no node takes part in the cluster"
              : node + " does not take part in the cluster; failures there ended with its JVM");
    }
    return online;
  }

  /** A command that sends a request to one node or all, for one resource or all. */
  private abstract static class RequestCommand implements Callable<Integer> {
    private final Kind kind;
    @Spec private CommandSpec spec;
    @ParentCommand private ResourceCommand parent;

    @Parameters(
        arity = "0..1",
        paramLabel = "RESOURCE",
        description = "The resource or group; by default all.")
    private @Nullable String resource;

    @Option(names = "--node", paramLabel = "NODE", description = "Only on this node.")
    private @Nullable String node;

    @Option(
        names = "--wait",
        paramLabel = "DURATION",
        defaultValue = PATIENCE,
        description = "How long to wait for answers, by default 20s.")
    private String patience;

    RequestCommand(Kind kind) {
      this.kind = kind;
    }

    @Override
    public Integer call() throws InterruptedException {
      Duration limit = CommandInput.duration("--wait", patience);
      try (ZooKeeperClusterClient client = parent.connect()) {
        ClusterView view = client.view();
        List<String> nodes = online(view, node);
        if (resource == null) {
          return ask(client, spec.commandLine(), nodes, node, kind, null, "", limit);
        }
        int status = ExitStatus.DONE;
        ResourceTarget target = ResourceTarget.of(view, resource);
        for (String id : target.ids()) {
          if (target.isGroup()) {
            spec.commandLine().getOut().println(id + ":");
          }
          status =
              Math.max(status, ask(client, spec.commandLine(), nodes, node, kind, id, "", limit));
        }
        return status;
      }
    }
  }

  /** {@code pk resource cleanup}. */
  @Command(
      name = "cleanup",
      sortOptions = false,
      description = {
        "Clears the failures of a resource, or of all, so that the cluster tries again.",
        "A resource that failed to stop is stopped again before it starts anywhere."
      })
  static final class Cleanup extends RequestCommand {
    Cleanup() {
      super(Kind.CLEANUP);
    }
  }

  /** {@code pk resource refresh}. */
  @Command(
      name = "refresh",
      sortOptions = false,
      description =
          "Clears the failures of a resource, or of all, and monitors active resources at once.")
  static final class Refresh extends RequestCommand {
    Refresh() {
      super(Kind.REFRESH);
    }
  }

  /** {@code pk resource debug}. */
  @Command(
      name = "debug",
      sortOptions = false,
      description = {
        "Runs the monitor or stop operation of a resource once, and shows the result.",
        "A failure is shown, but not counted. If the operation does not return, its node is fenced"
            + " as usual. A stopped resource is started again by the cluster unless it is in"
            + " maintenance."
      })
  static final class Debug implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private ResourceCommand parent;

    @Parameters(index = "0", paramLabel = "OPERATION", description = "monitor or stop.")
    private String operation;

    @Parameters(index = "1", paramLabel = "RESOURCE", description = "The resource.")
    private String resource;

    @Parameters(
        index = "2",
        arity = "0..1",
        paramLabel = "NODE",
        description = "The node; by default the one where it is active.")
    private @Nullable String node;

    @Option(
        names = "--wait",
        paramLabel = "DURATION",
        defaultValue = "1m",
        description = "How long to wait, by default 1m.")
    private String patience;

    @Override
    public Integer call() throws InterruptedException {
      Duration limit = CommandInput.duration("--wait", patience);
      if (operation.equals("start")) {
        throw new HaException(
            "start is not available, because the resource could become active twice; let the cluster start it with pk resource enable %s or pk resource restart %s"
                .formatted(resource, resource));
      }
      if (!operation.equals("monitor") && !operation.equals("stop")) {
        throw new ParameterException(
            spec.commandLine(), "unknown operation '" + operation + "'; operations: monitor, stop");
      }
      try (ZooKeeperClusterClient client = parent.connect()) {
        ClusterView view = client.view();
        String id =
            ResourceTarget.of(view, resource).single("which has no " + operation + " of its own");
        List<String> where = online(view, node == null ? home(view, id) : node);
        return ask(client, spec.commandLine(), where, where.get(0), Kind.RUN, id, operation, limit);
      }
    }

    private String home(ClusterView view, String id) {
      List<String> homes =
          ResourceProgress.activities(view, id).stream()
              .filter(Activity::confirmed)
              .map(Activity::node)
              .toList();
      if (homes.size() != 1) {
        throw new HaException(
            homes.isEmpty()
                ? resource + " is not active; name a node on which to " + operation + " it"
                : "%s is or may be active on %s; name one of them"
                    .formatted(resource, String.join(", ", homes)));
      }
      return homes.get(0);
    }
  }
}
