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
import io.pacekeeper.core.constraint.ConstraintOptions;
import io.pacekeeper.core.constraint.RuleLocation;
import io.pacekeeper.core.constraint.RuleText;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.status.ClusterView;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The further forms of constraints that pcs has: preferences, rules and tickets. */
final class ConstraintForms {
  private static final String PREFIX = "location-";

  private ConstraintForms() {}

  static int location(CommandSpec spec, List<String> words) {
    List<String> settings =
        words.stream()
            .filter(word ->
                word.matches("(role|score|id|score-attribute|resource-discovery|time-zone)=.*"))
            .toList();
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
          Role role = ConstraintOptions.role(values.getOrDefault("role", "started"));
          if (role != Role.STARTED && !target.first().isPromotable()) {
            throw new HaException(words.get(0) + " is not promotable: leave the role out");
          }
          String score = values.getOrDefault("score", "INFINITY");
          if (words.get(1).equals("rule")) {
            addRule(edit, view, target, String.join(" ", rest), values);
            return;
          }
          if (!Set.of("role", "score").containsAll(values.keySet())) {
            throw new HaException(
                words.get(1)
                    + " takes only role and score: for more, use a rule or pk constraint location add");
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

  private static void addRule(
      ConfigEdit edit,
      ClusterView view,
      ResourceTarget target,
      String text,
      Map<String, String> values) {
    Rule plain = Set.of("role", "score").containsAll(values.keySet()) ? plainRule(text) : null;
    Role role = ConstraintOptions.role(values.getOrDefault("role", "started"));
    if (plain != null) {
      add(
          edit,
          view,
          target,
          new LocationConstraint(
              null, plain, score(values.getOrDefault("score", "INFINITY")), role));
      return;
    }
    var rule = RuleText.parse(text);
    Map<String, String> settings = new TreeMap<>(values);
    if (settings.putIfAbsent("time-zone", ZoneId.systemDefault().getId()) != null
        && !RuleText.hasDates(rule)) {
      throw new HaException("the rule has no date: leave time-zone out");
    }
    ConstraintOptions options =
        new ConstraintOptions(settings.entrySet().stream().map(Object::toString).toList());
    String hash =
        Integer.toHexString(
            (RuleText.format(rule) + role + options.text("score-attribute")).hashCode());
    String id = options.text("id", PREFIX + target.name() + "-rule-" + hash);
    add(edit, view, target.name(), id, RuleLocation.of(rule, options).format());
  }

  /** Returns a rule as code would declare it, which older nodes know, too; or null. */
  private static @Nullable Rule plainRule(String text) {
    try {
      Rule rule = Rule.parse(text);
      return rule.expressions().stream()
              .anyMatch(one ->
                  one.attribute().matches("date|\\(.*|#kind|#id|#is_dc|#(site|cluster)-name"))
          ? null
          : rule;
    } catch (IllegalArgumentException notPlain) {
      return null;
    }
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
      others.removeIf(one ->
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

  /** Stores a constraint as an override. */
  static void add(ConfigEdit edit, ClusterView view, String resource, String id, String value) {
    List<ConstraintEntry> added = ConstraintEntry.added(edit.config());
    if (added.stream().anyMatch(one -> id.equals(one.id()))) {
      throw ConstraintEntry.taken(id);
    }
    ConstraintEntry.requireNew(view, Names.requireValid("constraint", id), null);
    requireRoom(added.size());
    edit.set(
        ResourceTarget.of(view, resource).holder(view), Map.of(AddedConstraint.PREFIX + id, value));
  }

  private static void requireRoom(int constraints) {
    if (constraints >= ConstraintCommand.MAX_CONSTRAINTS) {
      throw new HaException(
          "there can be at most " + ConstraintCommand.MAX_CONSTRAINTS + " constraints");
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
                  CommandInput.value(
                          "constraint",
                          "ticket " + ticket + " " + String.join(" ", settings),
                          AddedConstraint::parse)
                      .format()));
    }
  }
}
