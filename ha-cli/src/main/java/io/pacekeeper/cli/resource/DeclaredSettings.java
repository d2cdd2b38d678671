package io.pacekeeper.cli.resource;

import io.pacekeeper.api.MigrationPolicy;
import io.pacekeeper.api.MonitorDefinition;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.core.cib.MetaAttribute;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * The effective settings of a resource, and the source of each.
 *
 * @param attributes the meta attributes, with the names of {@code pk resource meta}
 * @param operations the operations
 */
record DeclaredSettings(List<Setting> attributes, List<Operation> operations) {
  /** From the declaration in code. */
  static final String CODE = "code";

  /** From {@code pk resource meta}, {@code update} or {@code utilization}. */
  static final String ADMINISTRATOR = "administrator";

  /** From {@code pk resource disable} or {@code maintenance}, which last until they are ended. */
  static final String REQUEST = "request";

  /**
   * One meta attribute.
   *
   * @param name its name
   * @param value its value
   * @param source where the value comes from
   * @param isDefault whether the value is the default
   */
  record Setting(String name, String value, String source, boolean isDefault) {}

  /**
   * One operation.
   *
   * @param name its name, as in {@code pk resource update}
   * @param limits its interval, timeout and on-fail, by name
   * @param overridden which of them an administrator has set
   */
  record Operation(String name, Map<String, String> limits, Set<String> overridden) {}

  /**
   * Returns the settings of a resource.
   *
   * @param declared the definition from code
   * @param effective the definition in force
   * @param overrides the settings of administrators, by name
   */
  static DeclaredSettings of(
      ResourceDefinition declared,
      ResourceDefinition effective,
      SortedMap<String, String> overrides) {
    Map<String, String> before = attributes(declared);
    Map<String, String> absent = MetaAttribute.defaults();
    List<Setting> attributes = new ArrayList<>();
    attributes(effective)
        .forEach((name, value) -> {
          String source = value.equals(before.get(name)) ? CODE : REQUEST;
          source =
              overrides.containsKey(name) && !isRequested(name, value, overrides)
                  ? ADMINISTRATOR
                  : source;
          attributes.add(new Setting(name, value, source, value.equals(absent.get(name))));
        });
    return new DeclaredSettings(attributes, operations(effective, overrides));
  }

  /** Returns whether a request to stop or maintain the resource has overruled the setting. */
  private static boolean isRequested(
      String name, String value, SortedMap<String, String> overrides) {
    String override = overrides.getOrDefault(name, "").toLowerCase(Locale.ROOT);
    return (name.equals("target-role") && value.equals("stopped") && !override.equals("stopped"))
        || (name.equals("maintenance")
            && value.equals("true")
            && Set.of("false", "off", "no", "n", "0").contains(override));
  }

  private static Map<String, String> attributes(ResourceDefinition of) {
    Map<String, String> all = new LinkedHashMap<>();
    MetaAttribute.valuesOf(of)
        .forEach((name, value) ->
            all.put(of.isSharded() && name.equals("clone-max") ? "shards" : name, value));
    of.needs()
        .utilization()
        .forEach((name, amount) -> all.put("utilization." + name, String.valueOf(amount)));
    return all;
  }

  private static List<Operation> operations(
      ResourceDefinition of, SortedMap<String, String> overrides) {
    List<Operation> all = new ArrayList<>();
    all.add(operation("start", of.start(), overrides));
    all.add(operation("stop", of.stop(), overrides));
    PromotionPolicy promotion = of.cloning() == null ? null : of.cloning().promotion();
    if (promotion != null) {
      all.add(operation("promote", promotion.promote(), overrides));
      all.add(operation("demote", promotion.demote(), overrides));
    }
    MigrationPolicy migration = of.handling().migration();
    if (migration != null) {
      all.add(timed("migrate-to", migration.toTimeout()));
      all.add(timed("migrate-from", migration.fromTimeout()));
    }
    Duration notifyTimeout = of.handling().notifyTimeout();
    if (notifyTimeout != null) {
      all.add(timed("notify", notifyTimeout));
    }
    for (MonitorDefinition monitor : of.monitors()) {
      String name = monitor.role() == Role.PROMOTED ? "promoted-monitor" : "monitor";
      Map<String, String> limits = new LinkedHashMap<>();
      limits.put("interval", AttributeValue.durationOf(monitor.interval()));
      limits.put("timeout", AttributeValue.durationOf(monitor.timeout()));
      limits.put("on-fail", AttributeValue.wordOf(monitor.onFail()));
      all.add(new Operation(name, limits, overridden(name, overrides)));
    }
    return all;
  }

  private static Operation operation(
      String name, OperationDefinition of, SortedMap<String, String> overrides) {
    Map<String, String> limits = new LinkedHashMap<>();
    limits.put("timeout", AttributeValue.durationOf(of.timeout()));
    limits.put("on-fail", AttributeValue.wordOf(of.onFail()));
    return new Operation(name, limits, overridden(name, overrides));
  }

  private static Set<String> overridden(String operation, SortedMap<String, String> overrides) {
    String prefix = "op." + operation + ".";
    Set<String> names = new TreeSet<>();
    overrides.keySet().stream()
        .filter(name -> name.startsWith(prefix))
        .forEach(name -> names.add(name.substring(prefix.length())));
    return names;
  }

  private static Operation timed(String name, Duration timeout) {
    return new Operation(name, Map.of("timeout", AttributeValue.durationOf(timeout)), Set.of());
  }
}
