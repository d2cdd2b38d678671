package io.pacekeeper.cli.pcs;

import io.pacekeeper.api.ClusterStatus.FailedOperation;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.status.InstanceCount;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.VerbRunner;
import io.pacekeeper.core.admin.Goal;
import io.pacekeeper.core.admin.LingeringRuns;
import io.pacekeeper.core.admin.Plan;
import io.pacekeeper.core.admin.ResourceTarget;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Gives {@code --wait} to the commands that have it in pcs, and no wait of their own. */
public final class PcsWait {
  private static final String WAIT = "--wait";

  /** The commands whose first argument is a resource or group that has to run afterwards. */
  private static final Pattern STARTING =
      Pattern.compile("pk resource (create|update|meta|clone|promotable|unclone|group add)");

  private static final Pattern OTHERS =
      Pattern.compile(
          "pk (resource (ban|clear|group remove)|node (unstandby|(un)?maintenance)|fence device create)");

  /** A word that is no duration, such as 30s or PT1M. */
  private static final Pattern NAME = Pattern.compile("(?!PT?\\d)\\p{Alpha}.*");

  private PcsWait() {}

  /** Adds the option to those below this command. */
  public static void addTo(CommandSpec command) {
    if (waits(command)) {
      command.addOption(
          OptionSpec.builder(WAIT)
              .paramLabel("DURATION")
              .type(String.class)
              .arity("0..1")
              .fallbackValue("2m")
              .description("Waits until the cluster has carried it out, for 2m by default.")
              .build());
    }
    command.subcommands().values().stream().distinct().forEach(one -> addTo(one.getCommandSpec()));
  }

  private static boolean waits(CommandSpec command) {
    return Stream.of(STARTING, OTHERS)
        .anyMatch(some -> some.matcher(command.qualifiedName()).matches());
  }

  /**
   * Returns the line, without a {@code --wait} that has no value if its command always waits. One
   * between the command and a name goes to the end, so that the name is not taken for its value.
   */
  public static List<String> withoutNeedless(CommandSpec root, List<String> line) {
    CommandSpec command = root;
    for (String word : line.subList(PcsWords.commandStart(root, line), line.size())) {
      CommandLine below = command.subcommands().get(word);
      if (below == null) {
        break;
      }
      command = below.getCommandSpec();
    }
    OptionSpec option = command.optionsMap().get(WAIT);
    List<String> result = new ArrayList<>(line);
    int at = line.indexOf(WAIT);
    if (at > 0
        && at + 1 < line.size()
        && command.names().contains(line.get(at - 1))
        && !command.positionalParameters().isEmpty()
        && NAME.matcher(line.get(at + 1)).matches()) {
      result.add(result.remove(at));
      at = result.size() - 1;
    }
    boolean bare = at >= 0 && (at + 1 == result.size() || result.get(at + 1).startsWith("--"));
    if (bare && option != null && option.defaultValue() != null) {
      result.remove(at);
    }
    return result;
  }

  /** Runs a command, waits if it was asked to, and returns the exit status. */
  public static int execute(ParseResult parsed) {
    ParseResult last = parsed;
    while (last.hasSubcommand()) {
      last = last.subcommand();
    }
    CommandSpec command = last.commandSpec();
    if (!waits(command) || !last.hasMatchedOption(WAIT)) {
      return new CommandLine.RunLast().execute(parsed);
    }
    String resource =
        STARTING.matcher(command.qualifiedName()).matches()
            ? last.matchedPositionalValue(0, "")
            : "";
    try {
      // This comes first, so that an invalid duration changes nothing.
      VerbRunner runner = new VerbRunner(command, last.matchedOptionValue(WAIT, ""));
      int status = new CommandLine.RunLast().execute(parsed);
      return status != ExitStatus.DONE
          ? status
          : runner.run((view, caller) ->
              saying(view, resource)
                  .awaiting(
                      goal(resource, caller.stepTimeout()),
                      LingeringRuns.awaitStopped(caller.stepTimeout())));
    } catch (HaException e) {
      throw new CommandLine.ExecutionException(command.commandLine(), "the wait has failed", e);
    }
  }

  /** The wait leaves out what the cluster does not manage, which must not pass for a start. */
  private static Plan saying(ClusterView view, String resource) {
    ResourceTarget target = ResourceTarget.orNull(view, resource);
    return target == null || target.members().stream().allMatch(view.cib()::manages)
        ? Plan.saying()
        : Plan.saying(
            "%s is in maintenance or not managed, so its starts and stops are held back; see pk resource explain %1$s"
                .formatted(resource));
  }

  private static Goal goal(String resource, Duration timeout) {
    Goal rest = Goal.rest(timeout);
    return new Goal(
        timeout,
        rest.progress(),
        view -> rest.reached().test(view) && runs(view, resource),
        view ->
            "the change is stored, but not carried out after %s; to see why, run pk %s"
                .formatted(
                    Durations.format(timeout),
                    resource.isEmpty() ? "status" : "resource explain " + resource));
  }

  /** Returns whether each wanted member has an instance, and throws if one has failed instead. */
  private static boolean runs(ClusterView view, String resource) {
    ResourceTarget target = ResourceTarget.orNull(view, resource);
    if (target == null) {
      return true;
    }
    List<String> managed =
        target.members().stream().filter(view.cib()::manages).map(ResourceDefinition::id).toList();
    List<String> missing =
        view.status().instances().stream()
            .filter(count -> !count.promoted() && count.wanted() > 0 && count.active() == 0)
            .map(InstanceCount::resource)
            .filter(managed::contains)
            .toList();
    for (FailedOperation failure : view.status().failures()) {
      if (InstanceName.isOfAny(failure.resource(), missing)) {
        throw new HaException(
            "the change is stored, but %s has failed on %s: %s; see pk status"
                .formatted(failure.resource(), failure.node(), failure.reason()));
      }
    }
    return missing.isEmpty();
  }
}
