package io.pacekeeper.cli.config;

import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.Names;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.Score;
import io.pacekeeper.cli.resource.ResourceEdit;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.ConfigEdit;
import io.pacekeeper.cli.shared.ConfigEdit.Checks;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.core.admin.ResourceTarget;
import io.pacekeeper.core.cib.AddedConstraint;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.core.cib.GroupSettings;
import io.pacekeeper.core.constraint.ActionOrder;
import io.pacekeeper.core.constraint.ConstraintOptions;
import io.pacekeeper.core.constraint.DetailedColocation;
import io.pacekeeper.core.constraint.ExtendedConstraint;
import io.pacekeeper.core.constraint.RuleText;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands that add orders and colocations, in the syntax of pcs. */
final class ConstraintAdd {
  private ConstraintAdd() {}

  /**
   * The parsed arguments: two sides with a keyword between them, and settings.
   *
   * @param left the words before the keyword
   * @param right the words after the keyword
   * @param settings the settings, by name
   */
  private record Phrase(List<String> left, List<String> right, ConstraintOptions settings) {
    static Phrase of(CommandSpec spec, List<String> words, String between, List<String> names) {
      List<String> plain = new ArrayList<>(words);
      List<String> texts = words.stream().filter(word -> word.contains("=")).toList();
      plain.removeAll(texts);
      for (String name : CommandInput.pairs(texts).keySet()) {
        if (!names.contains(name)) {
          throw refusal(
              spec, "unknown setting '%s'; settings: %s".formatted(name, String.join(", ", names)));
        }
      }
      ConstraintOptions settings = new ConstraintOptions(texts);
      int middle = plain.indexOf(between);
      if (middle < 1 || middle > 2 || middle == plain.size() - 1) {
        throw refusal(spec, "expected two resources with the word '" + between + "' between them");
      }
      return new Phrase(
          plain.subList(0, middle), plain.subList(middle + 1, plain.size()), settings);
    }

    /** Returns the word before a resource, in lower case. */
    static String before(List<String> side, String absent) {
      return side.size() == 1 ? absent : side.get(0).toLowerCase(Locale.ROOT);
    }

    static String last(List<String> side) {
      return side.getLast();
    }

    String setting(String name, String absent) {
      return settings.text(name, absent);
    }
  }

  private static ParameterException refusal(CommandSpec spec, String text) {
    return new ParameterException(spec.commandLine(), text);
  }

  /** {@code pk constraint order add}. */
  @Command(
      name = "add",
      sortOptions = false,
      description = {
        "Starts a resource or group after another one, and stops it before: pk constraint order add"
            + " database then billing",
        "promote database then start billing: waits for the promotion.",
        "An ACTION is start, stop, promote or demote."
      })
  static final class Order implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(
        arity = "1..*",
        paramLabel = "WORD",
        description =
            "[ACTION] RESOURCE then [ACTION] RESOURCE [kind=mandatory|optional|serialize]"
                + " [symmetrical=false] [id=ID]")
    private List<String> words;

    @Override
    public Integer call() {
      return add(spec, words);
    }

    static int add(CommandSpec spec, List<String> words) {
      return CommandInput.checked(() -> addOrder(spec, words));
    }

    private static int addOrder(CommandSpec spec, List<String> words) {
      Phrase phrase = Phrase.of(spec, words, "then", List.of("kind", "symmetrical", "id", "score"));
      if (phrase.right().size() > 2) {
        throw refusal(spec, "unexpected argument '" + Phrase.last(phrase.right()) + "'");
      }
      String first = Phrase.last(phrase.left());
      String then = Phrase.last(phrase.right());
      if (phrase.settings().text("kind") != null && phrase.settings().text("score") != null) {
        throw refusal(spec, "score is the older way to give the kind: remove one");
      }
      OrderKind kind =
          phrase
              .settings()
              .word(
                  "kind",
                  phrase.settings().score("INFINITY") == 0
                      ? OrderKind.OPTIONAL
                      : OrderKind.MANDATORY);
      ActionOrder order =
          new ActionOrder(
              List.of(first),
              ConstraintOptions.action(Phrase.before(phrase.left(), "start")),
              ConstraintOptions.action(Phrase.before(phrase.right(), "start")),
              kind,
              phrase.settings().flag("symmetrical", kind != OrderKind.SERIALIZE));
      String id =
          "order-%s-%s-%s%s".formatted(first, then, AttributeValue.wordOf(kind), actions(order));
      put(
          spec,
          then,
          first,
          phrase.setting("id", id),
          name ->
              new ActionOrder(
                  List.of(name), order.first(), order.then(), kind, order.symmetrical()));
      spec.commandLine().getOut().println(ConstraintEntry.describe(then, order));
      return ExitStatus.DONE;
    }
  }

  /** {@code pk constraint colocation add}. */
  @Command(
      name = "add",
      sortOptions = false,
      modelTransformer = NegativeScores.class,
      description = {
        "Runs a resource or group on the node of another one: pk constraint colocation add billing"
            + " with database",
        "A negative score keeps them apart: score=-INFINITY"
      })
  static final class Colocation implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(
        arity = "1..*",
        paramLabel = "WORD",
        description =
            "[ROLE] RESOURCE with [ROLE] RESOURCE [SCORE] [score=SCORE] [id=ID]"
                + " [node-attribute=NAME] [influence=false]")
    private List<String> words;

    @Override
    public Integer call() {
      return CommandInput.checked(this::add);
    }

    private int add() {
      Phrase phrase =
          Phrase.of(spec, words, "with", List.of("score", "id", "node-attribute", "influence"));
      List<String> right = new ArrayList<>(phrase.right());
      String score = "INFINITY";
      if (right.size() > 1 && Phrase.last(right).matches("[+-]?(\\d+|INFINITY)")) {
        score = right.remove(right.size() - 1);
        if (!phrase.setting("score", score).equals(score)) {
          throw refusal(spec, "there are two scores: remove one");
        }
      }
      if (right.size() > 2) {
        throw refusal(spec, "unexpected argument '" + Phrase.last(right) + "'");
      }
      String of = Phrase.last(phrase.left());
      String with = Phrase.last(right);
      ColocationConstraint basic =
          new ColocationConstraint(
              with,
              phrase.settings().score(score),
              ConstraintOptions.role(Phrase.before(phrase.left(), "started")),
              ConstraintOptions.role(Phrase.before(right, "started")));
      String id =
          phrase.setting(
              "id", "colocation-%s-%s-%s".formatted(of, with, Score.format(basic.score())));
      DetailedColocation colocation = DetailedColocation.of(basic, phrase.settings());
      put(
          spec,
          of,
          with,
          id,
          name ->
              new DetailedColocation(
                  new ColocationConstraint(name, basic.score(), basic.role(), basic.withRole()),
                  colocation.attribute(),
                  colocation.influence()));
      spec.commandLine()
          .getOut()
          .println(ConstraintEntry.describe(of, basic) + colocation.details());
      return ExitStatus.DONE;
    }
  }

  /** Returns what tells the id of an order from that of the order of starts. */
  static String actions(ActionOrder order) {
    return order.plain() != null
        ? ""
        : "-" + AttributeValue.wordOf(order.first()) + "-" + AttributeValue.wordOf(order.then());
  }

  /**
   * Stores a constraint of one resource on another.
   *
   * @param make makes the constraint from the other resource's real name, because the user may have
   *     named a clone as pcs does
   */
  private static void put(
      CommandSpec spec,
      String of,
      String on,
      String id,
      Function<String, ExtendedConstraint> make) {
    CommandInput.checked(() -> Names.requireValid("constraint", id));
    RootCommand pk = (RootCommand) spec.root().userObject();
    try (ClusterClient client = pk.connect()) {
      ClusterView view = client.view();
      ResourceTarget target = ResourceTarget.of(view, of);
      ResourceTarget whole = target.whole(view);
      ExtendedConstraint added = make.apply(ResourceTarget.of(view, on).name());
      if (whole.ids().stream().anyMatch(ResourceTarget.of(view, on).ids()::contains)) {
        throw new HaException(
            of.equals(on)
                ? of + " is named twice; name two resources"
                : "%s and %s are both in the group %s, which already orders and colocates them"
                    .formatted(of, on, whole.name()));
      }
      ConstraintEntry.requireNew(view, id, null);
      String holder = target.holder(view);
      SortedMap<String, String> override = new TreeMap<>();
      override.put(AddedConstraint.PREFIX + id, AddedConstraint.stored(added));
      ResourceEdit.requirePossible(target.first(), override);
      // No node is awaited: only the DC heeds a new order or colocation, in its next decision.
      ConfigEdit.write(
          client,
          CommandAuthor.note(spec, "constraint " + id),
          Checks.ALL,
          before -> {
            if (ConstraintEntry.added(before).size() >= ConstraintCommand.MAX_CONSTRAINTS) {
              throw new HaException(
                  "there can be at most " + ConstraintCommand.MAX_CONSTRAINTS + " constraints");
            }
            return GroupSettings.of(before).withOverrides(List.of(holder), override);
          });
      warning(view, added).ifPresent(spec.commandLine().getOut()::println);
    }
  }

  /** Warns of a colocation by an attribute that no node has. An agent may still set it. */
  static Optional<String> warning(ClusterView view, ExtendedConstraint added) {
    return added instanceof DetailedColocation one
            && !one.attribute().equals(RuleText.NODE_NAME)
            && view.cib().nodes().values().stream()
                .noneMatch(node -> node.attributes().containsKey(one.attribute()))
        ? Optional.of(
            "Warning: no node has the attribute %s, so all nodes count as one place: set it with pk node attribute"
                .formatted(one.attribute()))
        : Optional.empty();
  }
}
