package io.pacekeeper.core.cib;

import static java.util.Objects.requireNonNull;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.MultipleActive;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TargetRole;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A meta attribute of a resource, with its name in Pacemaker. One row of this table lets {@code pk}
 * show it, describe it, and store a value for {@link Overrides}.
 */
public final class MetaAttribute {
  /** The resources that have an attribute. */
  public enum Scope {
    ANY,
    CLONE,
    PROMOTABLE;

    private boolean includes(ResourceDefinition definition) {
      return switch (this) {
        case ANY -> true;
        case CLONE -> definition.cloning() != null;
        case PROMOTABLE -> definition.isPromotable();
      };
    }
  }

  /** In the order in which they are shown. */
  private static final List<MetaAttribute> ALL =
      List.of(
          any("target-role", of -> AttributeValue.wordOf(of.targetRole()))
              .settable("Started", (edited, value) -> edited.targetRole = role(value)),
          any("is-managed", ResourceDefinition::managed)
              .settable("true", (edited, value) -> edited.managed = AttributeValue.flag(value)),
          any("maintenance", ResourceDefinition::maintenance)
              .settable("true", (edited, value) -> edited.maintenance = AttributeValue.flag(value)),
          any("priority", of -> Score.format(of.priority()))
              .settable("0", (edited, value) -> edited.priority = AttributeValue.score(value)),
          any("resource-stickiness", of -> Score.format(of.stickiness()))
              .settable("0", (edited, value) -> edited.stickiness = AttributeValue.score(value)),
          any("migration-threshold", ResourceDefinition::migrationThreshold)
              .settable(
                  "0",
                  (edited, value) -> edited.migrationThreshold = AttributeValue.threshold(value)),
          any("failure-timeout", of -> AttributeValue.durationOf(of.failureTimeout()))
              .settable(
                  "1s", (edited, value) -> edited.expireFailures(AttributeValue.duration(value))),
          any("requires", of -> AttributeValue.wordOf(of.requires())),
          any("allow-unhealthy-nodes", of -> of.needs().allowUnhealthyNodes())
              .settable(
                  "true",
                  (edited, value) -> edited.allowUnhealthyNodes = AttributeValue.flag(value)),
          any("multiple-active", of -> AttributeValue.wordOf(of.handling().multipleActive()))
              .settable(
                  "block",
                  (edited, value) ->
                      edited.multipleActive(AttributeValue.word(MultipleActive.class, value))),
          any("allow-migrate", of -> of.handling().migration() != null)
              .settable(
                  "false", (edited, value) -> edited.allowMigration(AttributeValue.flag(value))),
          ofClone("clone-max", ClonePolicy::max)
              .settable(
                  "1",
                  (edited, value) ->
                      edited.instances(clone -> clone.max = AttributeValue.number(value))),
          ofClone("clone-node-max", ClonePolicy::nodeMax)
              .settable(
                  "1",
                  (edited, value) ->
                      edited.instances(clone -> clone.nodeMax = AttributeValue.number(value))),
          ofClone("clone-min", ClonePolicy::min)
              .settable(
                  "1",
                  (edited, value) ->
                      edited.instances(clone -> clone.min = AttributeValue.number(value))),
          ofClone("interleave", ClonePolicy::interleave)
              .settable(
                  "true",
                  (edited, value) ->
                      edited.instances(clone -> clone.interleave = AttributeValue.flag(value))),
          ofClone("ordered", ClonePolicy::ordered)
              .settable(
                  "true",
                  (edited, value) ->
                      edited.instances(clone -> clone.ordered = AttributeValue.flag(value))),
          ofClone("globally-unique", ClonePolicy::globallyUnique),
          ofPromotable("promoted-max", PromotionPolicy::max)
              .settable("1", EditedDefinition::promotedMax),
          ofPromotable("promoted-node-max", PromotionPolicy::nodeMax)
              .settable("1", EditedDefinition::promotedNodeMax));

  /** How administrators set an attribute; {@code example} is a valid value. */
  record Setter(String example, BiConsumer<EditedDefinition, String> writer) {}

  private final String name;
  private final Scope scope;
  private final Function<ResourceDefinition, Object> reader;

  /** Null if only the code of a resource sets it. */
  private final @Nullable Setter setter;

  private MetaAttribute(
      String name,
      Scope scope,
      Function<ResourceDefinition, Object> reader,
      @Nullable Setter setter) {
    this.name = name;
    this.scope = scope;
    this.reader = reader;
    this.setter = setter;
  }

  /** Returns the names of the attributes of these scopes that administrators can set. */
  public static List<String> settableNames(Scope... scopes) {
    List<Scope> wanted = List.of(scopes);
    return ALL.stream()
        .filter(one -> one.setter != null && wanted.contains(one.scope))
        .map(one -> one.name)
        .toList();
  }

  /** Returns the attributes that a resource has, by name, in the order of the table. */
  public static Map<String, String> valuesOf(ResourceDefinition definition) {
    Map<String, String> values = new LinkedHashMap<>();
    for (MetaAttribute one : ALL) {
      if (one.scope.includes(definition)) {
        values.put(one.name, one.reader.apply(definition).toString());
      }
    }
    return values;
  }

  /** Returns the default of each attribute, by name. */
  public static Map<String, String> defaults() {
    EditedDefinition promotable = new EditedDefinition(ResourceDefinition.ofDefaults("defaults"));
    promotable.cloning = ClonePolicy.DEFAULTS;
    promotable.promoting(PromotionPolicy.DEFAULTS);
    return valuesOf(promotable.build());
  }

  /** Returns null unless administrators can set an attribute of this name. */
  static @Nullable Setter setter(String name) {
    for (MetaAttribute one : ALL) {
      if (one.name.equals(name)) {
        return one.setter;
      }
    }
    return null;
  }

  private static MetaAttribute any(String name, Function<ResourceDefinition, Object> reader) {
    return new MetaAttribute(name, Scope.ANY, reader, null);
  }

  private static MetaAttribute ofClone(String name, Function<ClonePolicy, Object> reader) {
    return new MetaAttribute(
        name, Scope.CLONE, of -> reader.apply(requireNonNull(of.cloning())), null);
  }

  private static MetaAttribute ofPromotable(String name, Function<PromotionPolicy, Object> reader) {
    return new MetaAttribute(
        name,
        Scope.PROMOTABLE,
        of -> reader.apply(requireNonNull(requireNonNull(of.cloning()).promotion())),
        null);
  }

  private MetaAttribute settable(String example, BiConsumer<EditedDefinition, String> writer) {
    return new MetaAttribute(name, scope, reader, new Setter(example, writer));
  }

  private static TargetRole role(String value) {
    return switch (value.toLowerCase(Locale.ROOT)) {
      case "started" -> TargetRole.STARTED;
      case "promoted" -> TargetRole.PROMOTED;
      case "unpromoted" -> TargetRole.UNPROMOTED;
      case "stopped" -> TargetRole.STOPPED;
      default ->
          throw new IllegalArgumentException(
              "it must be Started or Stopped, or Promoted or Unpromoted");
    };
  }
}
