package io.pacekeeper.cli.resource;

import io.pacekeeper.api.ClusterStatus.Activity;
import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.VerbRunner;
import io.pacekeeper.core.admin.Activities;
import io.pacekeeper.core.admin.AskNodes;
import io.pacekeeper.core.admin.ResourceTarget;
import io.pacekeeper.core.document.NodeRequest.Kind;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterClient;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** The commands that ask nodes to do something with their resources at once. */
final class ResourceRepair {
  private static final String TIMEOUT = "20s";

  private ResourceRepair() {}

  /** A command that sends a request to one node or all, for one resource or all. */
  private abstract static class RequestCommand implements Callable<Integer> {
    private final Kind kind;
    @Spec private CommandSpec spec;

    @Parameters(
        arity = "0..1",
        paramLabel = "RESOURCE",
        description = "The resource, group or shard; by default all.")
    private @Nullable String resource;

    @Option(names = "--node", paramLabel = "NODE", description = "Only on this node.")
    private @Nullable String node;

    @Option(
        names = "--wait",
        paramLabel = "DURATION",
        defaultValue = TIMEOUT,
        description = "How long to wait for answers, by default 20s.")
    private String timeout;

    RequestCommand(Kind kind) {
      this.kind = kind;
    }

    @Override
    public Integer call() {
      return new VerbRunner(spec, timeout).run(new AskNodes(kind, resource, node, ""));
    }
  }

  /** {@code pk resource cleanup}. */
  @Command(
      name = "cleanup",
      sortOptions = false,
      description = {
        "Clears the failures of a resource, or of all, so that the cluster tries again.",
        "A resource that failed to stop is stopped again before it starts anywhere.",
        "If you name a job, its open due times are dropped for good."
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
    private String timeout;

    @Override
    public Integer call() {
      VerbRunner runner = new VerbRunner(spec, timeout);
      if (operation.equals("start")) {
        throw new HaException(
            "start is not available, because the resource could become active twice; let the cluster start it with pk resource enable %s or pk resource restart %s"
                .formatted(resource, resource));
      }
      if (!operation.equals("monitor") && !operation.equals("stop")) {
        throw new ParameterException(
            spec.commandLine(), "unknown operation '" + operation + "'; operations: monitor, stop");
      }
      try (ClusterClient client = parent.connect()) {
        ClusterView view = client.view();
        String id =
            ResourceTarget.of(view, resource).single("which has no " + operation + " of its own");
        String where = node == null ? home(view, id) : node;
        return runner.run(client, new AskNodes(Kind.RUN, id, where, operation));
      }
    }

    private String home(ClusterView view, String id) {
      List<String> homes =
          Activities.of(view, id).stream().filter(Activity::confirmed).map(Activity::node).toList();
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
