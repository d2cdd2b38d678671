package io.pacekeeper.cli.config;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Names;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Rule;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.ConfigEdit;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.admin.ResourceTarget;
import io.pacekeeper.core.cib.AddedConstraint;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.core.cib.GroupTickets;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.status.ClusterView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The further forms of constraints that pcs has: preferences, rules, sets and tickets. */
final class ConstraintForms {
  private static final String PREFIX = "location-";

  private ConstraintForms() {}

  static int location(CommandSpec spec, List<String> words) {
    List<String> settings = words.stream().filter(word -> word.matches("(role|score)=.*")).toList();
    List<String> rest = words.stream().skip(2).filter(word -> !settings.contains(word)).toList();
    if (rest.isEmpty() || !Set.of("prefers", "avoids", "rule").contains(words.get(1))) {
      throw new ParameterException(
          spec.commandLine(),
          "expected add, remove, or a resource with prefers NODE, avoids NODE or rule EXPRESSION");
    }
    Map<String, String> values = CommandInput.pairs(settings);
    return ConfigEdit.apply(
        spec,
        "added the location " + String.join(" ", words),
        (edit, view) -> {
          ResourceTarget target = ResourceTarget.of(view, words.get(0));
          Role role =
              CommandInput.value(
                  "role",
                  values.getOrDefault("role", "started"),
                  word -> AttributeValue.word(Role.class, word));
          if (role != Role.STARTED && !target.first().isPromotable()) {
            throw new HaException(words.get(0) + " is not promotable: leave the role out");
          }
          String score = values.getOrDefault("score", "INFINITY");
          if (words.get(1).equals("rule")) {
            Rule rule = Rule.parse(String.join(" ", rest));
            add(edit, view, target, new LocationConstraint(null, rule, score(score), role));
            return;
          }
          for (String word : rest) {
            String[] parts = word.split("=", 2);
            ClusterLookup.requireNode(view, parts[0]);
            int wanted = score(parts.length > 1 ? parts[1] : score);
            add(
                edit,
                view,
                target,
                new LocationConstraint(
                    parts[0], null, words.get(1).equals("avoids") ? -wanted : wanted, role));
          }
        });
  }

  private static int score(String text) {
    return CommandInput.value("score", text, AttributeValue::score);
  }

  /** As in pcs, a new score for the same place replaces the old one. */
  private static void add(
      ConfigEdit edit, ClusterView view, ResourceTarget target, LocationConstraint location) {
    String holder = target.holder(view);
    // Scripts know the location of a group by the id of its first member.
    String id = PREFIX + target.first().id() + place(location);
    List<ResourceLocation> others = new ArrayList<>(edit.config().constraints());
    List<String> holders = List.of(holder, target.first().id(), target.whole(view).name());
    if (!others.removeIf(one -> one.id().equals(id) && holders.contains(one.resource()))) {
      ConstraintEntry.requireNew(view, id, null);
    }
    if (target.isGroup()) {
      // The group may have had another first member.
      others.removeIf(
          one ->
              one.resource().equals(target.name())
                  && one.id().startsWith(PREFIX)
                  && place(one.location()).equals(place(location)));
    }
    requireRoom(others.size());
    edit.update(config -> config.withConstraints(others));
    edit.add(new ResourceLocation(id, holder, location, null));
  }

  /** Returns how the id of a location ends. */
  private static String place(LocationConstraint location) {
    String place =
        location.node() != null
            ? location.node()
            : "rule-" + Integer.toHexString(String.valueOf(location.rule()).hashCode());
    return "-"
        + place
        + (location.role() == Role.STARTED ? "" : "-" + AttributeValue.wordOf(location.role()));
  }

  private static void add(
      ConfigEdit edit, ClusterView view, String resource, String id, String text) {
    ConstraintEntry.requireNew(view, Names.requireValid("constraint", id), null);
    requireRoom(ConstraintEntry.added(edit.config()).size());
    String value = CommandInput.value("constraint", text, AddedConstraint::parse).format();
    edit.set(
        ResourceTarget.of(view, resource).holder(view), Map.of(AddedConstraint.PREFIX + id, value));
  }

  private static void requireRoom(int constraints) {
    if (constraints >= ConstraintCommand.MAX_CONSTRAINTS) {
      throw new HaException(
          "there can be at most " + ConstraintCommand.MAX_CONSTRAINTS + " constraints");
    }
  }

  /** {@code pk constraint order|colocation set}. */
  @Command(
      name = "set",
      sortOptions = false,
      description = {"Adds a constraint between each resource and the one before it."})
  static final class Chain implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(
        index = "0..*",
        arity = "2..*",
        paramLabel = "WORD",
        description = "RESOURCE RESOURCE... [NAME=VALUE]...")
    private List<String> words = new ArrayList<>();

    @Override
    public Integer call() {
      String kind = spec.parent().name();
      List<String> names = words.stream().filter(word -> !word.contains("=")).toList();
      String settings =
          words.stream().filter(word -> word.contains("=")).collect(Collectors.joining(" "));
      if (names.size() < 2) {
        throw new ParameterException(spec.commandLine(), "expected at least two resources");
      }
      return ConfigEdit.apply(
          spec,
          "added the " + kind + " of " + String.join(", ", names),
          (edit, view) -> {
            for (int i = 1; i < names.size(); i++) {
              String first = ResourceTarget.of(view, names.get(i - 1)).name();
              add(
                  edit,
                  view,
                  names.get(i),
                  String.join("-", kind, first, names.get(i)),
                  String.join(" ", kind.equals("order") ? "after" : "with", first, settings));
            }
          });
    }
  }

  /** {@code pk constraint ticket}. */
  @Command(
      name = "ticket",
      description = "Adds and removes the tickets that resources need.",
      synopsisSubcommandLabel = "COMMAND",
      subcommands = {TicketAdd.class, ConstraintRemove.class})
  static final class Ticket extends CommandGroup {}

  /** {@code pk constraint ticket add}. */
  @Command(
      name = "add",
      sortOptions = false,
      description = {"Lets a resource run only while a ticket is granted."})
  static final class TicketAdd implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "TICKET", description = "The ticket.")
    private String ticket;

    @Parameters(index = "1", paramLabel = "RESOURCE", description = "The resource or group.")
    private String resource;

    @Parameters(
        index = "2..*",
        arity = "0..*",
        paramLabel = "NAME=VALUE",
        description = "loss-policy=stop|demote|freeze|fence, role=promoted")
    private List<String> settings = new ArrayList<>();

    @Override
    public Integer call() {
      return ConfigEdit.apply(
          spec,
          resource + " needs the ticket " + ticket,
          (edit, view) ->
              add(
                  edit,
                  view,
                  resource,
                  GroupTickets.id(ticket, resource),
                  "ticket " + ticket + " " + String.join(" ", settings)));
    }
  }
}
