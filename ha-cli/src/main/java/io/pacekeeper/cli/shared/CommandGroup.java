package io.pacekeeper.cli.shared;

import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that only groups subcommands. It runs the one that is named, or its default. */
public abstract class CommandGroup implements Callable<Integer> {
  private final @Nullable String byDefault;

  @Spec private CommandSpec spec;

  protected CommandGroup() {
    this(null);
  }

  /**
   * Creates a group.
   *
   * @param byDefault the subcommand that runs if none is named, or null to require one
   */
  protected CommandGroup(@Nullable String byDefault) {
    this.byDefault = byDefault;
  }

  @Override
  public final Integer call() throws Exception {
    CommandLine shown = byDefault == null ? null : spec.subcommands().get(byDefault);
    // Call it directly: parsing its empty arguments would reset the options of this command.
    if (shown != null && shown.getCommand() instanceof Callable<?> command) {
      return (Integer) command.call();
    }
    // Aliases would list a command twice.
    List<String> commands =
        spec.subcommands().values().stream().map(CommandLine::getCommandName).distinct().toList();
    throw new ParameterException(
        spec.commandLine(), "missing command, one of: " + String.join(", ", commands));
  }
}
