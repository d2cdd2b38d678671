package io.pacekeeper.simulator.release;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.MigrationPolicy;
import io.pacekeeper.api.MonitorDefinition;
import io.pacekeeper.api.MultipleActive;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.Requires;
import io.pacekeeper.api.ResourceConstraints;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.ResourceHandling;
import io.pacekeeper.api.ResourceNeeds;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Rule;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.api.TicketConstraint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What a release says of one service: the options that it sets. */
record Service(String id, Map<Option, String> settings) {
  private static final int USUAL_TIMEOUT = 20;

  Service {
    settings = ImmutableSortedMap.copyOf(settings);
  }

  /** Returns a copy with another value, or with the default for an empty one. */
  Service with(Option option, String value) {
    Map<Option, String> changed = new TreeMap<>(settings);
    changed.put(option, value);
    changed.values().removeIf(String::isEmpty);
    Service raw = new Service(id, changed);
    changed.keySet().removeIf(other -> !other.appliesTo(raw));
    return new Service(id, changed);
  }

  boolean has(Option option) {
    return settings.containsKey(option);
  }

  /** Returns a value, which is empty if it is not set. */
  String get(Option option) {
    return settings.getOrDefault(option, "");
  }

  Kind kind() {
    return Kind.of(get(Option.KIND));
  }

  /** Returns the declared number of instances, or 0 for one on each node. */
  int max() {
    return number(Option.MAX, 0);
  }

  boolean isIn(int place) {
    return number(Option.ONLY_IN_PLACE, place) == place;
  }

  /**
   * Returns the declaration.
   *
   * @param symmetric whether the service may run on nodes that no location names
   * @throws IllegalArgumentException if no application can declare this
   */
  ResourceDefinition definition(boolean symmetric) {
    return new ResourceDefinition(
        id,
        number(Option.PRIORITY, 0),
        number(Option.STICKINESS, 1),
        word(Option.TARGET_ROLE, TargetRole.STARTED),
        !has(Option.MANAGED),
        has(Option.MAINTENANCE),
        word(Option.REQUIRES, Requires.FENCING),
        number(Option.MIGRATION_THRESHOLD, 0),
        seconds(Option.FAILURE_TIMEOUT, 0),
        operation(Option.START_TIMEOUT, Option.START_ON_FAIL, OnFail.RESTART),
        operation(Option.STOP_TIMEOUT, Option.STOP_ON_FAIL, OnFail.FENCE),
        monitors(),
        locations(symmetric),
        has(Option.GROUP)
            ? new GroupMembership(get(Option.GROUP), number(Option.POSITION, 0))
            : null,
        cloning(),
        new ResourceConstraints(colocations(), orders(), tickets()),
        new ResourceNeeds(
            has(Option.MEMORY)
                ? ImmutableSortedMap.of("memory", number(Option.MEMORY, 0))
                : ImmutableSortedMap.of(),
            has(Option.ALLOW_UNHEALTHY_NODES)),
        handling());
  }

  private List<MonitorDefinition> monitors() {
    Duration timeout = seconds(Option.MONITOR_TIMEOUT, USUAL_TIMEOUT);
    OnFail onFail = word(Option.MONITOR_ON_FAIL, OnFail.RESTART);
    List<MonitorDefinition> monitors = new ArrayList<>();
    if (has(Option.MONITOR)) {
      monitors.add(new MonitorDefinition(seconds(Option.MONITOR, 0), timeout, onFail));
    }
    if (has(Option.PROMOTED_MONITOR)) {
      Duration interval = seconds(Option.PROMOTED_MONITOR, 0);
      monitors.add(new MonitorDefinition(interval, timeout, onFail, Role.PROMOTED));
    }
    return monitors;
  }

  private List<LocationConstraint> locations(boolean symmetric) {
    List<LocationConstraint> locations = new ArrayList<>();
    if (has(Option.LOCATION)) {
      String where = get(Option.LOCATION);
      boolean isRule = where.contains(" ");
      locations.add(
          new LocationConstraint(
              isRule ? null : where,
              isRule ? Rule.parse(where) : null,
              number(Option.LOCATION_SCORE, -Score.INFINITY),
              word(Option.LOCATION_ROLE, Role.STARTED)));
    }
    if (!symmetric) {
      locations.add(LocationConstraint.byRule(Rule.parse("defined #uname"), 1));
    }
    return locations;
  }

  private @Nullable ClonePolicy cloning() {
    Kind kind = kind();
    PromotionPolicy promotion =
        new PromotionPolicy(
            number(Option.PROMOTED_MAX, 1),
            number(Option.PROMOTED_NODE_MAX, 1),
            operation(Option.PROMOTE_TIMEOUT, Option.PROMOTE_ON_FAIL, OnFail.RESTART),
            operation(Option.DEMOTE_TIMEOUT, Option.DEMOTE_ON_FAIL, OnFail.RESTART));
    return !kind.cloned()
        ? null
        : new ClonePolicy(
            max(),
            number(Option.NODE_MAX, 1),
            number(Option.MIN, 0),
            has(Option.INTERLEAVE),
            has(Option.ORDERED),
            kind.numbered(),
            kind.promotable() ? promotion : null,
            isSharded(),
            from());
  }

  /** Shards ask for half of all changes of their number: from 2 to 3, to 4, and to 2 again. */
  private int from() {
    if (!isSharded() || has(Option.NUMBER_KEPT)) {
      return 0;
    }
    return max() == 2 ? 4 : max() - 1;
  }

  /** Numbered instances are shards wherever their other options allow it. */
  boolean isSharded() {
    return kind().numbered()
        && !kind().promotable()
        && max() > 0
        && !has(Option.UNSHARDED)
        && !has(Option.INTERLEAVE)
        && !has(Option.ORDERED);
  }

  private List<ColocationConstraint> colocations() {
    return !has(Option.WITH)
        ? List.of()
        : List.of(
            new ColocationConstraint(
                get(Option.WITH),
                number(Option.WITH_SCORE, Score.INFINITY),
                word(Option.WITH_OWN_ROLE, Role.STARTED),
                word(Option.WITH_ROLE, Role.STARTED)));
  }

  private List<OrderConstraint> orders() {
    OrderKind kind = word(Option.AFTER_KIND, OrderKind.MANDATORY);
    boolean symmetrical = !has(Option.AFTER_SYMMETRICAL) && kind != OrderKind.SERIALIZE;
    Role role = word(Option.AFTER_ROLE, Role.STARTED);
    return has(Option.AFTER)
        ? List.of(new OrderConstraint(get(Option.AFTER), kind, symmetrical, role))
        : List.of();
  }

  private List<TicketConstraint> tickets() {
    LossPolicy policy = word(Option.TICKET_LOSS, LossPolicy.STOP);
    return has(Option.TICKET)
        ? List.of(new TicketConstraint(get(Option.TICKET), policy, Role.STARTED))
        : List.of();
  }

  private ResourceHandling handling() {
    Duration migrate = seconds(Option.MIGRATE_TIMEOUT, 0);
    return new ResourceHandling(
        word(Option.MULTIPLE_ACTIVE, MultipleActive.STOP_START),
        has(Option.MIGRATE_TIMEOUT) ? new MigrationPolicy(migrate, migrate) : null,
        has(Option.NOTIFY_TIMEOUT) ? seconds(Option.NOTIFY_TIMEOUT, 0) : null,
        null,
        has(Option.STOP_TIMEOUT),
        has(Option.STOP_TIMEOUT));
  }

  private OperationDefinition operation(Option timeout, Option onFail, OnFail usual) {
    return new OperationDefinition(seconds(timeout, USUAL_TIMEOUT), word(onFail, usual));
  }

  private int number(Option option, int usual) {
    return has(option) ? Integer.parseInt(get(option)) : usual;
  }

  private Duration seconds(Option option, int usual) {
    return Duration.ofSeconds(number(option, usual));
  }

  private <E extends Enum<E>> E word(Option option, E usual) {
    return has(option) ? Enum.valueOf(usual.getDeclaringClass(), get(option)) : usual;
  }

  @Override
  public String toString() {
    return settings.isEmpty() ? id : id + settings;
  }
}
