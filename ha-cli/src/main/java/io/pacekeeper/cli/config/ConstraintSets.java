package io.pacekeeper.cli.config;

import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.Role;
import io.pacekeeper.cli.shared.ConfigEdit;
import io.pacekeeper.cli.shared.ResourceSets;
import io.pacekeeper.core.admin.ResourceTarget;
import io.pacekeeper.core.cib.AddedConstraint;
import io.pacekeeper.core.constraint.ActionOrder;
import io.pacekeeper.core.constraint.ConstraintOptions;
import io.pacekeeper.core.constraint.DetailedColocation;
import io.pacekeeper.core.constraint.ExtendedConstraint;
import io.pacekeeper.core.constraint.HeldOrder;
import io.pacekeeper.core.policy.model.ResourceSetDefinition;
import io.pacekeeper.core.status.ClusterView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code pk constraint order|colocation set}. */
@Command(
    name = "set",
    sortOptions = false,
    description = {
      "Adds a constraint between each resource and the one before it, and between the sets.",
      "A set takes sequential; in an order also action and require-all, in a colocation role."
    })
final class ConstraintSets implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(
      index = "0..*",
      arity = "2..*",
      paramLabel = "WORD",
      description = "RESOURCE... [NAME=VALUE]... [set ...]... [setoptions NAME=VALUE...]")
  private List<String> words = new ArrayList<>();

  private Optional<String> warning = Optional.empty();

  private record Part(List<String> members, ConstraintOptions options) {}

  private record Pair(String holder, String id, ExtendedConstraint constraint) {}

  @Override
  public Integer call() {
    List<String> names =
        words.stream().filter(word -> !word.matches(".*=.*|set|setoptions")).toList();
    if (names.size() < 2) {
      throw new ParameterException(spec.commandLine(), "expected at least two resources");
    }
    int status =
        ConfigEdit.apply(
            spec,
            "added the " + spec.parent().name() + " of " + String.join(", ", names),
            this::add);
    warning.ifPresent(spec.commandLine().getOut()::println);
    return status;
  }

  private void add(ConfigEdit edit, ClusterView view) {
    int end = words.contains("setoptions") ? words.indexOf("setoptions") : words.size();
    List<Part> sets = new ArrayList<>();
    int from = 0;
    for (int i = 0; i <= end; i++) {
      if (i == end || words.get(i).equals("set")) {
        sets.add(part(view, words.subList(from, i)));
        from = i + 1;
      }
    }
    // A single set needs no word between its own options and those of the constraint.
    boolean brief = sets.size() == 1 && end == words.size();
    ConstraintOptions options =
        brief ? sets.get(0).options() : new ConstraintOptions(words.stream().skip(from).toList());
    String id = options.text("id");
    List<Pair> pairs =
        spec.parent().name().equals("order")
            ? orders(sets, options, brief)
            : colocations(view, sets, options, brief);
    options.requireNoOthers();
    sets.forEach(set -> set.options().requireNoOthers());
    if (pairs.isEmpty()) {
      throw new HaException("a single set with sequential=false has no effect: add another set");
    }
    warning = ConstraintAdd.warning(view, pairs.get(0).constraint());
    for (int i = 0; i < pairs.size(); i++) {
      Pair pair = pairs.get(i);
      String own = id == null ? pair.id() : i == 0 ? id : id + "-" + (i + 1);
      ConstraintForms.add(
          edit, view, pair.holder(), own, AddedConstraint.stored(pair.constraint()));
    }
  }

  private static Part part(ClusterView view, List<String> words) {
    List<String> members = words.stream().filter(word -> !word.contains("=")).toList();
    if (members.isEmpty()) {
      throw new HaException("a set is empty: name its resources after the word set");
    }
    return new Part(
        members.stream().map(name -> ResourceTarget.of(view, name).name()).toList(),
        new ConstraintOptions(words.stream().filter(word -> word.contains("=")).toList()));
  }

  private static List<Pair> orders(List<Part> sets, ConstraintOptions options, boolean brief) {
    List<ResourceSetDefinition> definitions = new ArrayList<>();
    for (Part set : sets) {
      ConstraintOptions own = set.options();
      Boolean sequential = own.text("sequential") == null ? null : own.flag("sequential", true);
      definitions.add(
          new ResourceSetDefinition(
              "",
              sequential,
              own.flag("require-all", true),
              null,
              own.text("action"),
              null,
              null,
              null,
              null,
              set.members()));
    }
    OrderKind kind = options.word("kind", OrderKind.MANDATORY);
    Role role = brief ? ConstraintOptions.role(options.text("role", "started")) : Role.STARTED;
    // This refuses what does not go together.
    OrderConstraint terms =
        new OrderConstraint(
            sets.get(0).members().get(0),
            kind,
            options.flag("symmetrical", kind != OrderKind.SERIALIZE),
            role);
    List<Pair> pairs = new ArrayList<>();
    for (HeldOrder held : ResourceSets.orders(definitions, kind, terms.symmetrical())) {
      ActionOrder order = held.order();
      if (role == Role.PROMOTED) {
        order =
            new ActionOrder(
                order.others(), Operation.PROMOTE, order.then(), kind, order.symmetrical());
      }
      pairs.add(
          new Pair(
              held.holder(),
              "order-" + order.others().get(0) + "-" + held.holder() + ConstraintAdd.actions(order),
              order));
    }
    return pairs;
  }

  /** As in Pacemaker, a resource follows the one before it, but a set follows the next set. */
  private static List<Pair> colocations(
      ClusterView view, List<Part> sets, ConstraintOptions options, boolean brief) {
    List<Pair> pairs = new ArrayList<>();
    boolean apart = options.score("INFINITY") < 0;
    for (int s = 0; s < sets.size(); s++) {
      Part set = sets.get(s);
      List<String> members = set.members();
      boolean sequential = set.options().flag("sequential", true);
      Role role = role(set);
      String withRole = brief ? options.text("with-role") : null;
      for (int i = 1; sequential && i < members.size(); i++) {
        for (String with : members.subList(apart ? 0 : i - 1, i)) {
          Role usual = ResourceTarget.of(view, with).first().isPromotable() ? role : Role.STARTED;
          pairs.add(
              colocation(
                  members.get(i),
                  role,
                  with,
                  withRole == null ? usual : ConstraintOptions.role(withRole),
                  options));
        }
      }
      if (s + 1 < sets.size()) {
        Part next = sets.get(s + 1);
        for (String of : ends(set, 0)) {
          for (String with : ends(next, next.members().size() - 1)) {
            pairs.add(colocation(of, role, with, role(next), options));
          }
        }
      }
    }
    return pairs;
  }

  private static List<String> ends(Part set, int at) {
    return set.options().flag("sequential", true) ? List.of(set.members().get(at)) : set.members();
  }

  private static Role role(Part set) {
    return ConstraintOptions.role(set.options().text("role", "started"));
  }

  private static Pair colocation(
      String of, Role role, String with, Role withRole, ConstraintOptions options) {
    return new Pair(
        of,
        "colocation-" + with + "-" + of,
        DetailedColocation.of(
            new ColocationConstraint(with, options.score("INFINITY"), role, withRole), options));
  }
}
