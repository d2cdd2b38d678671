package io.pacekeeper.cli.config;

import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;

/** Lets a command take {@code -INFINITY}, which would otherwise count as an unknown option. */
final class NegativeScores implements IModelTransformer {
  @Override
  public CommandSpec transform(CommandSpec command) {
    command.parser().unmatchedOptionsArePositionalParams(true);
    return command;
  }
}
