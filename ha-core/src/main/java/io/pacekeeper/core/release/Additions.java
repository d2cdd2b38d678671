package io.pacekeeper.core.release;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.InstanceLimit;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.constraint.Groups;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.ResourceKind;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the shards or numbered instances that a release adds fit within the cluster's
 * limits on instances and checkpoints. A service gets either all of its new instances or none, so
 * that it never runs with only some of its shards. The instances that are already in force are
 * counted first. The remaining room goes to the services that grow, beginning with the service that
 * adds the fewest instances.
 *
 * <p>If a service does not fit, its new definition is refused, and the service and its group keep
 * their current definitions. A new service has no current definition, so it is left out. Other new
 * services whose constraints name it are then left out too.
 *
 * <p>See {@code docs/design/deployments.md#new-shards}.
 */
final class Additions {
  private final ConfigDocument config;
  private final SortedMap<String, Application> next;
  private final Set<String> withCheckpoints = new HashSet<>();
  private final @Nullable StoredCheckpoints read;
  private final StoredCheckpoints stored;
  private final Map<String, ResourceDefinition> before;
  private final Map<String, ResourceDefinition> after;
  private final Map<String, Integer> had;
  private final Map<String, Integer> wanted;
  private final Groups groups;

  /** The reason for each refused service. */
  private final Map<String, String> refused = new HashMap<>();

  /** The same for the services and groups that the cluster lacks because of that. */
  private final Map<String, String> absent = new HashMap<>();

  private long freeInstances;
  private long freeCheckpoints;
  private boolean usesCheckpoints;

  Additions(
      ConfigDocument config,
      SortedMap<String, Application> next,
      List<DeclaredDocument> documents,
      @Nullable StoredCheckpoints read) {
    this.config = config;
    this.next = next;
    this.read = read;
    this.stored = Objects.requireNonNullElse(read, StoredCheckpoints.NONE);
    this.before = Release.definitions(config.applications());
    this.after = Release.definitions(next);
    this.had = InstanceLimit.wanted(config);
    this.wanted = InstanceLimit.wanted(config.withApplications(next));
    this.groups = new Groups(after);
    documents.forEach(one -> withCheckpoints.addAll(one.checkpoints()));
    withCheckpoints.retainAll(after.keySet());
    freeInstances = InstanceLimit.MAX_INSTANCES - sum(had.keySet(), this::had);
    freeCheckpoints = stored.room() - sum(withCheckpoints, this::reservedCheckpoints);
    wanted.keySet().stream()
        .filter(this::changes)
        .map(groups::around)
        .distinct()
        .sorted(Comparator.comparingLong(unit -> sum(unit, this::addedInstances)))
        .forEachOrdered(this::decide);
    refuseDependents();
  }

  /** Returns whether there can be anything to refuse. */
  static boolean arePossible(ConfigDocument config, SortedMap<String, Application> next) {
    return next.values().stream()
            .flatMap(one -> one.resources().values().stream())
            .anyMatch(ResourceDefinition::isGloballyUnique)
        && !next.equals(config.applications());
  }

  /** Returns whether the result depends on the stored checkpoints. */
  boolean usesCheckpoints() {
    return usesCheckpoints;
  }

  /** Returns the next applications without what is refused. */
  SortedMap<String, Application> admitted() {
    TreeMap<String, Application> admitted = new TreeMap<>(next);
    admitted.replaceAll((name, chosen) -> withoutRefused(chosen));
    return admitted;
  }

  private Application withoutRefused(Application chosen) {
    Map<String, String> reasons = Maps.filterKeys(refused, chosen.resources().keySet()::contains);
    SortedMap<String, ResourceDefinition> services = new TreeMap<>(chosen.resources());
    services.keySet().removeAll(reasons.keySet());
    services.putAll(Maps.filterKeys(before, reasons::containsKey));
    return new Application(
        chosen.version(),
        services,
        chosen.fencing(),
        chosen.properties(),
        chosen.withheld(),
        reasons);
  }

  /** Decides about a service, or about all members of a group. */
  private void decide(List<String> unit) {
    long instances = sum(unit, this::addedInstances);
    long checkpoints = sum(unit, this::addedCheckpoints);
    boolean uses =
        unit.stream()
            .anyMatch(id ->
                addedInstances(id) > 0
                    && (withCheckpoints.contains(id) || (service(id).isSharded() && had(id) == 0)));
    usesCheckpoints |= uses;
    String name = name(unit);
    String renumbering = renumbering(unit);
    if (uses && read == null) {
      refuse(
          unit,
          name
              + " waits until the DC can read the checkpoints: if that lasts, see pk checkpoint show");
    } else if (renumbering != null) {
      refuse(unit, renumbering);
    } else if (instances > Math.max(0, freeInstances)) {
      refuse(
          unit,
          "%s needs %s more shards or numbered instances, and the limit of %s leaves room for %s: declare fewer"
              .formatted(name, instances, InstanceLimit.MAX_INSTANCES, Math.max(0, freeInstances)));
    } else if (checkpoints > Math.max(0, freeCheckpoints)) {
      refuse(unit, StoredCheckpoints.shortage(name, checkpoints, freeCheckpoints));
    } else {
      freeInstances -= instances;
      freeCheckpoints -= checkpoints;
    }
  }

  /** A group runs with one number. Returns why its members cannot all keep theirs, or null. */
  private @Nullable String renumbering(List<String> unit) {
    int number = ResourceKind.of(service(unit.get(0))).numbers();
    Set<String> numbers = new TreeSet<>();
    boolean unasked = false;
    for (String id : unit) {
      ClonePolicy known = Numbers.ofShards(config, service(id), stored);
      if (known != null && number > 0) {
        numbers.add(id + " has " + known.max());
        unasked |= Numbers.isUnasked(service(id), number, known);
      }
    }
    return unasked
        ? "the members of %s differ in their shards (%s): give each its present number as from"
            .formatted(name(unit), Differences.list(numbers))
        : null;
  }

  private void refuse(List<String> unit, String reason) {
    unit.stream().filter(this::changes).forEach(id -> refused.putIfAbsent(id, reason));
    unit.stream().filter(id -> !before.containsKey(id)).forEach(id -> absent.put(id, reason));
    if (absent.keySet().containsAll(unit)) {
      absent.put(name(unit), reason);
    }
  }

  private void refuseDependents() {
    int known = 0;
    while (known < absent.size()) {
      known = absent.size();
      for (String id : new TreeSet<>(Sets.difference(after.keySet(), before.keySet()))) {
        for (String named : ConstraintGraph.namedBy(service(id))) {
          String reason = absent.get(named);
          if (reason != null && !absent.containsKey(id)) {
            refuse(groups.around(id), reason);
          }
        }
      }
    }
  }

  private String name(List<String> unit) {
    GroupMembership group = service(unit.get(0)).group();
    return group == null ? unit.get(0) : group.name();
  }

  private ResourceDefinition service(String id) {
    return Objects.requireNonNull(after.get(id));
  }

  private boolean changes(String id) {
    return !service(id).equals(before.get(id));
  }

  private int had(String id) {
    return had.getOrDefault(id, 0);
  }

  private long addedInstances(String id) {
    return Math.max(0, wanted.getOrDefault(id, 0) - had(id));
  }

  /** Returns the room for instances that are no addition, and have not started yet. */
  private long reservedCheckpoints(String id) {
    Integer instances = wanted.get(id);
    if (instances == null) {
      return stored.has(id) ? 0 : 1;
    }
    return stored.missing(id, Math.min(instances, had(id)));
  }

  private long addedCheckpoints(String id) {
    Integer instances = wanted.get(id);
    return instances == null || !withCheckpoints.contains(id)
        ? 0
        : stored.missing(id, instances) - reservedCheckpoints(id);
  }

  private static long sum(Collection<String> ids, ToLongFunction<String> count) {
    return ids.stream().mapToLong(count).sum();
  }
}
