package io.pacekeeper.cli.resource;

import io.pacekeeper.api.ClusterStatus.ResourceStatus;
import io.pacekeeper.api.Score;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.admin.ResourceTarget;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterClient;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk resource failcount}. */
@Command(
    name = "failcount",
    sortOptions = false,
    description =
        "Shows how often resources have failed on each node. pk resource cleanup resets it.")
final class ResourceFailcount implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @ParentCommand private ResourceCommand parent;

  @Parameters(
      arity = "0..1",
      paramLabel = "RESOURCE",
      description = "The resource, group or shard; by default all.")
  private @Nullable String resource;

  @Option(names = "--node", paramLabel = "NODE", description = "Only on this node.")
  private @Nullable String node;

  @Override
  public Integer call() {
    try (ClusterClient client = parent.connect()) {
      ClusterView view = client.view();
      List<String> ids = resource == null ? null : ResourceTarget.orShard(view, resource).ids();
      if (node != null) {
        ClusterLookup.requireNode(view, node);
      }
      List<String> lines =
          view.status().resources().stream()
              .filter(one -> ids == null || InstanceName.isOfAny(one.id(), ids))
              .flatMap(this::lines)
              .toList();
      PrintWriter out = spec.commandLine().getOut();
      out.println(lines.isEmpty() ? "No failcounts" : "Failcounts:");
      lines.forEach(out::println);
    }
    return ExitStatus.DONE;
  }

  private Stream<String> lines(ResourceStatus status) {
    return status.failcounts().entrySet().stream()
        .filter(count -> node == null || node.equals(count.getKey()))
        .map(count ->
            "  %s on %s: %s"
                .formatted(status.id(), count.getKey(), Score.format(count.getValue())));
  }
}
