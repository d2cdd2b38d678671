package io.pacekeeper.core.cib;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.ResourceNeeds;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.internal.InvalidDefinitionException;
import io.pacekeeper.core.constraint.DetailedColocation;
import io.pacekeeper.core.constraint.ExtendedConstraint;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Applies the meta attributes and limits of an administrator to the definition of a resource. */
public final class Overrides {
  /** The prefix of an override of an operation: {@code op.start.timeout}. */
  private static final String OPERATION = "op.";

  /** The prefix of an override of the utilization: {@code utilization.memory}. */
  public static final String UTILIZATION = "utilization.";

  private Overrides() {}

  /** Applies those defaults of administrators that fit the resource. */
  public static ResourceDefinition withDefaults(
      ResourceDefinition definition, ConfigDocument config) {
    Map<String, String> defaults = config.overrides().get(ConfigDocument.ADMINISTRATOR);
    if (defaults == null) {
      return definition;
    }
    Map<String, String> fitting = new TreeMap<>(defaults);
    timeouts(definition)
        .forEach((operation, advised) ->
            fitting.computeIfPresent(
                OPERATION + operation + ".timeout",
                (name, value) -> shortens(value, advised) ? null : value));
    return apply(definition, fitting, new ArrayList<>());
  }

  /** A stop that gets less time than its agent advises may time out, and have its host fenced. */
  private static boolean shortens(String timeout, Duration advised) {
    try {
      return !advised.equals(OperationDefinition.DEFAULT_TIMEOUT)
          && AttributeValue.duration(timeout).compareTo(advised) < 0;
    } catch (IllegalArgumentException unreadable) {
      return false;
    }
  }

  private static Map<String, Duration> timeouts(ResourceDefinition definition) {
    Map<String, Duration> all = new TreeMap<>();
    all.put("start", definition.start().timeout());
    all.put("stop", definition.stop().timeout());
    definition
        .monitors()
        .forEach(one ->
            all.put(one.role() == Role.PROMOTED ? "promoted-monitor" : "monitor", one.timeout()));
    ClonePolicy cloning = definition.cloning();
    PromotionPolicy promotion = cloning == null ? null : cloning.promotion();
    if (promotion != null) {
      all.put("promote", promotion.promote().timeout());
      all.put("demote", promotion.demote().timeout());
    }
    return all;
  }

  /** Returns the definition with the overrides applied. Each invalid one adds a warning. */
  static ResourceDefinition apply(
      ResourceDefinition definition, Map<String, String> overrides, List<Problem> warnings) {
    ResourceDefinition result = definition;
    for (Map.Entry<String, String> override : overrides.entrySet()) {
      try {
        result = apply(result, override.getKey(), override.getValue());
      } catch (IllegalArgumentException unreadable) {
        warnings.add(
            Problem.brief(
                "resource %s: %s=%s in config is ignored: %s"
                    .formatted(
                        definition.id(),
                        override.getKey(),
                        override.getValue(),
                        unreadable.getMessage()),
                "correct or remove that setting"));
      }
    }
    return result;
  }

  /**
   * Returns a definition with one override applied.
   *
   * @throws IllegalArgumentException if there is no such attribute or the value is invalid. The
   *     message lists the valid values.
   */
  public static ResourceDefinition apply(ResourceDefinition definition, String name, String value) {
    if (definition.isSharded() && name.equals("clone-max")) {
      throw new IllegalArgumentException(
          "another number of shards gives keys to other shards, so declare it in the code, with @Shards(value = NEW, from = OLD)");
    }
    EditedDefinition edited = new EditedDefinition(definition);
    MetaAttribute.Setter meta = MetaAttribute.setter(name);
    if (meta != null) {
      meta.writer().accept(edited, value);
    } else if (name.startsWith(UTILIZATION)) {
      String of = name.substring(UTILIZATION.length());
      edited.utilization.put(of, ResourceNeeds.requireAmount(of, AttributeValue.number(value)));
    } else if (ExtendedConstraint.isOne(name, value)) {
      // ConstraintAssembly puts the rest in force.
      if (ExtendedConstraint.parse(value) instanceof DetailedColocation one) {
        edited.constraints = new AddedConstraint(null, one.basic()).in(edited.constraints);
      }
    } else if (name.startsWith(AddedConstraint.PREFIX)) {
      edited.constraints = AddedConstraint.parse(value).in(edited.constraints);
    } else {
      operation(edited, name, value);
    }
    return built(edited);
  }

  /**
   * Returns a valid value for a meta attribute, a utilization or a limit, to check its name with.
   */
  public static String exampleValue(String name) {
    MetaAttribute.Setter meta = MetaAttribute.setter(name);
    if (meta != null) {
      return meta.example();
    }
    if (name.startsWith(UTILIZATION)) {
      return "0";
    }
    return name.endsWith(".on-fail") ? "block" : "1s";
  }

  /** Builds the definition. Error messages leave out the name of the resource. */
  private static ResourceDefinition built(EditedDefinition edited) {
    try {
      return edited.build();
    } catch (InvalidDefinitionException e) {
      throw new IllegalArgumentException(e.problem(), e);
    }
  }

  private static void operation(EditedDefinition edited, String name, String value) {
    String[] words = name.split("\\.", -1);
    if (!name.startsWith(OPERATION) || words.length != 3) {
      throw new IllegalArgumentException(
          "it must be "
              + String.join(", ", MetaAttribute.settableNames(MetaAttribute.Scope.values()))
              + ", a limit such as op.start.timeout, or what it takes, such as utilization.memory");
    }
    edited.operation(words[1], words[2], value);
  }
}
