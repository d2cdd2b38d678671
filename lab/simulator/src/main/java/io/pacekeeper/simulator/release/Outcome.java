package io.pacekeeper.simulator.release;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.simulator.release.ObservedCalls.Instance;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cluster at one moment.
 *
 * @param definitions those that it shows as in force
 * @param active what the services themselves know to be active
 */
record Outcome(
    Map<String, ResourceDefinition> definitions,
    ClusterOptions options,
    ClusterStatus status,
    List<Instance> active) {
  private static final Pattern SHORTENED = Pattern.compile("and [0-9]+ more|more resources lack");

  long instances(String id, boolean onlyPromoted) {
    return active.stream()
        .filter(one -> one.id().equals(id) && (one.promoted || !onlyPromoted))
        .count();
  }

  Set<String> nodes(String id) {
    return active.stream()
        .filter(one -> one.id().equals(id))
        .map(one -> one.node)
        .collect(Collectors.toSet());
  }

  /** Returns whether the cluster neither starts nor stops a service, so that its past decides. */
  boolean leavesAlone(String id) {
    ResourceDefinition service = definitions.get(id);
    return options.maintenanceMode()
        || (service != null && (!service.managed() || service.maintenance()));
  }

  /** Numbered instances do not move, so their past decides on how many nodes one is promoted. */
  boolean promotesByChance(String id) {
    ResourceDefinition service = definitions.get(id);
    ClonePolicy cloning = service == null ? null : service.cloning();
    PromotionPolicy promotion = cloning == null ? null : cloning.promotion();
    return service != null
        && service.isGloballyUnique()
        && promotion != null
        && (promotion.max() > promotion.nodeMax()
            || service.locations().stream().anyMatch(one -> one.role() == Role.PROMOTED));
  }

  /** Returns whether the status has a problem or a warning about a service. */
  boolean names(String id) {
    return Pattern.compile("\\b" + id + "\\b").matcher(said()).find()
        || SHORTENED.matcher(said()).find();
  }

  String said() {
    return status.health() + " " + status.problems() + " " + status.warnings();
  }

  /** Returns how the definition of a service differs from that in another cluster, or null. */
  @Nullable String difference(String id, Outcome expected) {
    ResourceDefinition is = definitions.get(id);
    ResourceDefinition should = expected.definitions.get(id);
    if (Objects.equals(is, should)) {
      return null;
    } else if (is == null || should == null) {
      return id + (is == null ? " is not defined" : " is still defined");
    }
    List<String> parts = new ArrayList<>();
    for (RecordComponent part : ResourceDefinition.class.getRecordComponents()) {
      if (!Objects.equals(read(part, is), read(part, should))) {
        parts.add(
            "%s %s instead of %s".formatted(part.getName(), read(part, is), read(part, should)));
      }
    }
    return id + " has " + String.join(", and ", parts);
  }

  static @Nullable Object read(RecordComponent part, Record from) {
    try {
      return part.getAccessor().invoke(from);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(part + " cannot be read", e);
    }
  }
}
