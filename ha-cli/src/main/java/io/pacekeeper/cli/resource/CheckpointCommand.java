package io.pacekeeper.cli.resource;

import io.pacekeeper.api.admin.SavedCheckpoints;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.DisplayText;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.cli.shared.VerbRunner;
import io.pacekeeper.core.admin.ResetCheckpoints;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.json.StatusJson;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk checkpoint}: shows and resets what services have saved. */
@Command(
    name = "checkpoint",
    description = "Shows and resets the values that services have saved.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {CheckpointCommand.Show.class, CheckpointCommand.Reset.class})
public final class CheckpointCommand extends CommandGroup {
  private static final String NAME = "A resource, a group, or an instance such as shard:2.";

  @ParentCommand private RootCommand pk;

  public CheckpointCommand() {
    super("show");
  }

  record Listing(int schema, String cluster, List<Item> checkpoints) {}

  record Item(
      String resource,
      @Nullable Integer instance,
      Map<String, String> values,
      @Nullable Instant savedAt,
      @Nullable String problem) {
    static Item of(SavedCheckpoints saved) {
      Integer instance = saved.instance().isPresent() ? saved.instance().getAsInt() : null;
      return new Item(saved.resource(), instance, saved.values(), saved.savedAt(), saved.problem());
    }

    void print(PrintWriter out) {
      String name = instance == null ? resource : InstanceName.of(resource, instance);
      if (problem != null) {
        out.println(name + " (cannot be read: " + problem + ")");
      } else {
        out.println(
            name
                + (savedAt == null
                    ? " (never saved)"
                    : " (saved " + DisplayText.time(savedAt) + ")"));
      }
      // Quoted, because a value may have line breaks.
      values.forEach((key, value) -> out.println("  " + key + " = " + StatusJson.line(value)));
    }
  }

  /** {@code pk checkpoint show}. */
  @Command(name = "show", description = "Shows the checkpoints of one resource, or of all.")
  static final class Show implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private CheckpointCommand parent;

    @Parameters(arity = "0..1", paramLabel = "RESOURCE", description = NAME)
    private @Nullable String resource;

    @Option(names = "--json", description = "Prints JSON.")
    private boolean json;

    @Override
    public Integer call() {
      PrintWriter out = spec.commandLine().getOut();
      try (ClusterClient client = parent.pk.connect()) {
        List<Item> items = client.store().checkpoints(resource).stream().map(Item::of).toList();
        if (json) {
          out.println(StatusJson.pretty(new Listing(1, client.cluster(), items)));
        } else if (items.isEmpty()) {
          out.println("no checkpoints");
        } else {
          items.forEach(item -> item.print(out));
        }
      }
      return ExitStatus.DONE;
    }
  }

  /** {@code pk checkpoint reset}. */
  @Command(
      name = "reset",
      description =
          "Deletes the checkpoints of a resource that is stopped or gone. This cannot be undone.")
  static final class Reset implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(paramLabel = "RESOURCE", description = NAME)
    private String resource = "";

    @Override
    public Integer call() {
      return new VerbRunner(spec).run(new ResetCheckpoints(resource));
    }
  }
}
