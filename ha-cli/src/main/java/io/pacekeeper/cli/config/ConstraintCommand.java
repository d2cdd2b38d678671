package io.pacekeeper.cli.config;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.ConfigEdit;
import io.pacekeeper.cli.shared.ConfigEdit.Checks;
import io.pacekeeper.cli.shared.Confirmations;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.admin.ResourceTarget;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.core.constraint.ConstraintOptions;
import io.pacekeeper.core.constraint.RuleLocation;
import io.pacekeeper.core.constraint.RuleText;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.policy.working.Discovery;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterClient;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk constraint}: which nodes resources prefer and avoid. */
@Command(
    name = "constraint",
    description = "Shows, adds and removes constraints.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      ConstraintList.class,
      ConstraintCommand.Location.class,
      ConstraintCommand.Order.class,
      ConstraintCommand.Colocation.class,
      ConstraintForms.Ticket.class,
      ConstraintRemove.class
    })
public final class ConstraintCommand extends CommandGroup {
  /** How many constraints an administrator may make. */
  static final int MAX_CONSTRAINTS = 1000;

  @ParentCommand private RootCommand pk;

  ConstraintCommand() {
    super("list");
  }

  ClusterClient connect() {
    return pk.connect();
  }

  /** Returns a constraint in the syntax of pcs. */
  static String describe(String resource, LocationConstraint location) {
    String score = Score.format(Math.abs(location.score()));
    String verb = location.score() < 0 ? "avoids" : "prefers";
    return location.node() != null
        ? "resource '%s' %s node '%s' with score %s"
            .formatted(resource, verb, location.node(), score)
        : "resource '%s' %s nodes where '%s' with score %s"
            .formatted(resource, verb, location.rule(), score);
  }

  /** {@code pk constraint location}. */
  @Command(
      name = "location",
      description = {
        "Adds and removes location constraints, also in the words of pcs:",
        "RESOURCE prefers|avoids NODE[=SCORE]... [role=promoted]",
        "RESOURCE rule [score=SCORE] [role=promoted] EXPRESSION",
        "A rule also takes id, score-attribute, resource-discovery and time-zone."
      },
      synopsisSubcommandLabel = "COMMAND",
      subcommands = {ConstraintCommand.Add.class, ConstraintRemove.class})
  static final class Location implements Callable<Integer> {
    @ParentCommand private ConstraintCommand parent;
    @Spec private CommandSpec spec;

    @Parameters(paramLabel = "WORD", description = "The constraint.")
    private List<String> words = new ArrayList<>();

    @Override
    public Integer call() {
      return ConstraintForms.location(spec, words);
    }
  }

  /** {@code pk constraint order}. */
  @Command(
      name = "order",
      description = "Adds and removes orders: which resource starts after which.",
      synopsisSubcommandLabel = "COMMAND",
      subcommands = {ConstraintAdd.Order.class, ConstraintSets.class, ConstraintRemove.class})
  static final class Order implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(paramLabel = "WORD", description = "The constraint.")
    private List<String> words = new ArrayList<>();

    @Override
    public Integer call() {
      return ConstraintAdd.Order.add(spec, words);
    }
  }

  /** {@code pk constraint colocation}. */
  @Command(
      name = "colocation",
      description = "Adds and removes colocations: which resources share a node, or avoid that.",
      synopsisSubcommandLabel = "COMMAND",
      subcommands = {ConstraintAdd.Colocation.class, ConstraintSets.class, ConstraintRemove.class})
  static final class Colocation extends CommandGroup {}

  /** {@code pk constraint location add}. */
  @Command(
      name = "add",
      sortOptions = false,
      modelTransformer = NegativeScores.class,
      description = "Makes a resource prefer a node, or avoid it if the score is negative.")
  static final class Add implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private Location parent;

    @Parameters(index = "0", paramLabel = "ID", description = "A new id for the constraint.")
    private String id;

    @Parameters(index = "1", paramLabel = "RESOURCE", description = "The resource or group.")
    private String resource;

    @Parameters(index = "2", paramLabel = "NODE", description = "The node.")
    private String node;

    @Parameters(
        index = "3",
        paramLabel = "SCORE",
        description = "A whole number, INFINITY or -INFINITY.")
    private String score;

    @Parameters(
        index = "4",
        arity = "0..1",
        paramLabel = "OPTION",
        description = "resource-discovery=always|never|exclusive")
    private @Nullable String option;

    @Option(
        names = "--for",
        paramLabel = "DURATION",
        description = "How long it lasts, such as 30m or 2h. By default until it is removed.")
    private @Nullable String duration;

    @Override
    public Integer call() {
      // Validate the arguments before connecting, which may prompt for credentials.
      location(id, Instant.now());
      Discovery discovery = CommandInput.checked(this::discovery);
      if (discovery != Discovery.ALWAYS) {
        return addWith(discovery);
      }
      try (ClusterClient client = parent.parent.pk.connect()) {
        ClusterView view = client.view();
        String of = ResourceTarget.of(view, resource).holder(view);
        ResourceLocation location = location(of, Instant.now());
        ClusterLookup.requireNode(view, node);
        ConstraintEntry.requireNew(view, id, location);
        ChangeNote note = CommandAuthor.note(spec, "constraint " + id);
        // Every feature set knows a plain location, and opposite scores only add up.
        if (!ConfigEdit.write(client, note, Checks.NONE, before -> with(before, location))) {
          throw ConstraintEntry.taken(id);
        }
        spec.commandLine().getOut().println(describe(resource, location.location()));
        Confirmations.await(spec, client, List.of(node));
      }
      return ExitStatus.DONE;
    }

    private Discovery discovery() {
      ConstraintOptions options =
          new ConstraintOptions(option == null ? List.of() : List.of(option));
      Discovery discovery = options.word("resource-discovery", Discovery.ALWAYS);
      options.requireNoOthers();
      return discovery;
    }

    private int addWith(Discovery discovery) {
      if (duration != null) {
        throw new HaException("resource-discovery does not end by itself: leave --for out");
      }
      RuleLocation location =
          CommandInput.checked(() ->
              new RuleLocation(
                  RuleText.ofNode(node), score(), null, Role.STARTED, discovery, ZoneOffset.UTC));
      return ConfigEdit.apply(
          spec,
          ConstraintEntry.describe(resource, location),
          (edit, view) -> {
            ClusterLookup.requireNode(view, node);
            ConstraintForms.add(edit, view, resource, id, location.format());
          });
    }

    private ResourceLocation location(String of, Instant now) {
      Instant until = duration == null ? null : now.plus(CommandInput.duration("--for", duration));
      return CommandInput.checked(
          () -> new ResourceLocation(id, of, LocationConstraint.onNode(node, score()), until));
    }

    private ConfigDocument with(ConfigDocument before, ResourceLocation location) {
      for (ResourceLocation other : before.constraints()) {
        if (other.id().equals(id)) {
          // An equal constraint comes from an earlier attempt whose answer was lost.
          if (other.equals(location)) {
            return before;
          }
          throw ConstraintEntry.taken(id);
        }
      }
      List<ResourceLocation> all = new ArrayList<>(before.constraints());
      all.add(location);
      if (all.size() > MAX_CONSTRAINTS) {
        throw new HaException("there can be at most " + MAX_CONSTRAINTS + " constraints");
      }
      return before.withConstraints(all);
    }

    private int score() {
      try {
        return AttributeValue.score(score.replaceFirst("^score=", ""));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("invalid score " + score + ": " + e.getMessage(), e);
      }
    }
  }
}
