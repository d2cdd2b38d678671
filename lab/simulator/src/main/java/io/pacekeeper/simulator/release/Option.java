package io.pacekeeper.simulator.release;

import com.google.common.collect.ImmutableList;
import java.util.Locale;

/**
 * What a release may say of a service, and the values that are drawn. An option that is not set has
 * its default. {@code EverythingChangesTest} fails if a part of a declaration is missing here.
 */
enum Option {
  KIND(30, "clone", "promotable", "numbered", "clone", "numbered", "numbered-promotable"),
  MAX(14, "2", "3", "4"),
  NODE_MAX(4, "2", "4"),
  MIN(1, "1"),
  INTERLEAVE(1, "true"),
  ORDERED(1, "true"),
  PROMOTED_MAX(2, "2"),
  PROMOTED_NODE_MAX(2, "2"),
  GROUP(16, "front", "front", "front", "back"),
  POSITION(4, "1", "2", "3"),
  AFTER(10, "db", "pool", "api", "job", "mail", "front"),
  AFTER_KIND(2, "OPTIONAL", "SERIALIZE"),
  AFTER_SYMMETRICAL(2, "false"),
  AFTER_ROLE(4, "PROMOTED"),
  WITH(8, "db", "pool", "api", "job", "mail", "front"),
  WITH_SCORE(3, "100", "-100", "-1000000"),
  WITH_OWN_ROLE(4, "PROMOTED"),
  WITH_ROLE(4, "PROMOTED"),
  /** A node or a rule, which the service avoids unless it has another score. */
  LOCATION(8, "node1", "node2", "tier ne blue", "tier ne green"),
  LOCATION_SCORE(3, "100", "1000000"),
  LOCATION_ROLE(4, "PROMOTED"),
  MONITOR(12, "3", "5", "8"),
  MONITOR_TIMEOUT(1, "30"),
  MONITOR_ON_FAIL(1, "STOP"),
  PROMOTED_MONITOR(6, "4", "6"),
  START_TIMEOUT(1, "30"),
  START_ON_FAIL(1, "STOP"),
  STOP_TIMEOUT(1, "30"),
  STOP_ON_FAIL(1, "BLOCK"),
  PROMOTE_TIMEOUT(1, "30"),
  PROMOTE_ON_FAIL(1, "DEMOTE"),
  DEMOTE_TIMEOUT(1, "30"),
  DEMOTE_ON_FAIL(1, "STOP"),
  PRIORITY(1, "10"),
  STICKINESS(1, "0", "200", "1000000"),
  TARGET_ROLE(1, "STOPPED", "UNPROMOTED"),
  MANAGED(1, "false"),
  MAINTENANCE(1, "true"),
  REQUIRES(1, "QUORUM", "NOTHING"),
  MIGRATION_THRESHOLD(1, "3"),
  FAILURE_TIMEOUT(1, "600"),
  TICKET(1, "site", "licence"),
  TICKET_LOSS(2, "FREEZE", "DEMOTE"),
  MEMORY(1, "10", "20"),
  ALLOW_UNHEALTHY_NODES(1, "true"),
  MULTIPLE_ACTIVE(1, "STOP_ONLY", "BLOCK"),
  MIGRATE_TIMEOUT(2, "20", "30"),
  NOTIFY_TIMEOUT(2, "20", "30"),
  /** Only the node in this place has the code, as a worker does. */
  ONLY_IN_PLACE(3, "1", "2"),
  /** Never drawn. A clone without a max does not become shards by keeping an earlier number. */
  UNSHARDED(0, "true"),
  /** Never drawn. Shards that keep an earlier number replace none. */
  NUMBER_KEPT(0, "true");

  /** How often it changes, compared with the others. */
  final int weight;

  final ImmutableList<String> values;

  Option(int weight, String... values) {
    this.weight = weight;
    this.values = ImmutableList.copyOf(values);
  }

  /** Returns whether the members of a group have to agree on it. */
  boolean isOfGroup() {
    return compareTo(PROMOTED_NODE_MAX) <= 0;
  }

  /** Returns whether it means something beside the other settings of a service. */
  boolean appliesTo(Service service) {
    Kind kind = service.kind();
    return switch (this) {
      case MAX, MIN, INTERLEAVE, ORDERED, NOTIFY_TIMEOUT -> kind.cloned();
      case NODE_MAX -> kind.numbered();
      case PROMOTED_NODE_MAX -> kind.numbered() && kind.promotable();
      case PROMOTED_MAX,
          PROMOTED_MONITOR,
          PROMOTE_TIMEOUT,
          PROMOTE_ON_FAIL,
          DEMOTE_TIMEOUT,
          DEMOTE_ON_FAIL ->
          kind.promotable();
      case POSITION -> service.has(GROUP);
      case AFTER_KIND, AFTER_SYMMETRICAL, AFTER_ROLE -> service.has(AFTER);
      case WITH_SCORE, WITH_ROLE -> service.has(WITH);
      case WITH_OWN_ROLE -> service.has(WITH) && kind.promotable();
      case LOCATION_SCORE -> service.has(LOCATION);
      case LOCATION_ROLE -> service.has(LOCATION) && kind.promotable();
      case MONITOR_TIMEOUT, MONITOR_ON_FAIL -> service.has(MONITOR);
      case TICKET_LOSS -> service.has(TICKET);
      default -> true;
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
