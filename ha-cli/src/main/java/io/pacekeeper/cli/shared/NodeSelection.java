package io.pacekeeper.cli.shared;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The nodes that a command is for: some by name, or all. */
public final class NodeSelection {
  @Parameters(paramLabel = "NODE", arity = "0..*", description = "The nodes.")
  private @Nullable List<String> named;

  @Option(names = "--all", description = "All nodes of the cluster.")
  private boolean all;

  /** Throws unless either nodes or {@code --all} were given. */
  public void requireGiven(CommandSpec command) {
    if (all == (named != null && !named.isEmpty())) {
      throw new ParameterException(command.commandLine(), "name one or more nodes, or use --all");
    }
  }

  /**
   * Returns the names of the nodes.
   *
   * @param known the nodes of the cluster
   * @param check refuses a name that is not known, before anything is changed
   */
  public List<String> of(Collection<String> known, Consumer<String> check) {
    if (all || named == null) {
      return List.copyOf(known);
    }
    named.forEach(check);
    return List.copyOf(new LinkedHashSet<>(named));
  }
}
