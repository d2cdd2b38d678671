package io.pacekeeper.core.release;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What a node declares that is not in force, and why. */
public final class Differences {
  private static final int MAX_NAMES = 10;

  private final ConfigDocument config;
  private final DeclaredDocument document;
  private final Application ours;
  private final Application inForce;
  private final Set<String> different = new TreeSet<>();

  /** Those of them that the application has not had in force at all. */
  private final Set<String> added = new TreeSet<>();

  /** The services whose declaration is that of another application. */
  private final Set<String> foreign = new TreeSet<>();

  public Differences(ConfigDocument config, DeclaredDocument document) {
    this.config = config;
    this.document = document;
    this.ours = document.declarations();
    this.inForce =
        config
            .applications()
            .getOrDefault(document.application(), new Application(ours.version(), new TreeMap<>()));
    compare("", inForce.resources(), ours.resources());
    for (Application other : config.applications().values()) {
      different.stream()
          .filter(id -> other.resources().containsKey(id) && !inForce.resources().containsKey(id))
          .forEach(foreign::add);
    }
    compare("fencing device ", inForce.fencing().devices(), ours.fencing().devices());
    compare("fencing topology of ", inForce.topologies(), ours.topologies());
    compare("cluster property ", inForce.properties(), ours.properties());
  }

  private <T> void compare(String kind, Map<String, T> there, Map<String, T> own) {
    own.forEach((id, declaration) -> {
      if (!declaration.equals(there.get(id))) {
        different.add(kind + id);
      }
      if (!there.containsKey(id)) {
        added.add(kind + id);
      }
    });
  }

  /** Returns what the node is to be told, or null if all that it declares is in force. */
  public @Nullable String notice() {
    if (ours.version() < inForce.version()) {
      return behind();
    }
    if (different.isEmpty()) {
      return null;
    }
    Map<String, String> refused = refused();
    if (!refused.isEmpty()) {
      Map<String, Set<String>> byReason = new TreeMap<>();
      refused.forEach(
          (id, reason) -> byReason.computeIfAbsent(reason, any -> new TreeSet<>()).add(id));
      return byReason.entrySet().stream()
          .limit(MAX_NAMES)
          .map(one -> "of %s, because %s".formatted(list(one.getValue()), one.getKey()))
          .collect(
              Collectors.joining(
                  "; and that ",
                  "the cluster refuses this declaration ",
                  byReason.size() > MAX_NAMES
                      ? "; and " + (byReason.size() - MAX_NAMES) + " more"
                      : ""));
    }
    if (onlyAdds()) {
      return "this node declares %s, which the cluster has not added yet: if that lasts, finish the rollout, or see the log of the DC"
          .formatted(list(added));
    }
    return "this node declares %s differently from version %s of application %s in the cluster, so the cluster's declaration is used%s"
        .formatted(list(different), inForce.version(), document.application(), remedy());
  }

  /** Returns whether all that differs is new, and nothing is known to stand in its way. */
  public boolean onlyAdds() {
    return added.equals(different)
        && foreign.isEmpty()
        && refused().isEmpty()
        && ours.version() >= inForce.version()
        && Numbers.disputed(config, ours).isEmpty();
  }

  private Map<String, String> refused() {
    return Maps.filterKeys(inForce.refused(), different::contains);
  }

  private String behind() {
    Set<String> missing = new TreeSet<>(ours.resources().keySet());
    missing.removeAll(inForce.resources().keySet());
    return "this node declares version %s of application %s, the cluster runs version %s%s: upgrade this node, or roll back the others"
        .formatted(
            ours.version(),
            document.application(),
            inForce.version(),
            missing.isEmpty() ? "" : ", which does not have " + list(missing));
  }

  private String remedy() {
    Map<String, ClonePolicy> renumbered = Numbers.disputed(config, ours);
    for (ResourceDefinition service : ours.resources().values()) {
      ClonePolicy own = service.cloning();
      ClonePolicy kept = renumbered.get(service.id());
      if (own != null && kept != null && Numbers.needsFrom(own, kept)) {
        return "; %s keeps its %s shards, because another number gives keys to other shards: declare %2$s, or ask for the change with @Shards(value = %3$s, from = %2$s) or shards(%3$s, %2$s)"
            .formatted(service.id(), kept.max(), own.max());
      }
    }
    if (!renumbered.isEmpty()) {
      return ": raise the application's version to change the numbered instances of "
          + list(renumbered.keySet());
    }
    if (!foreign.isEmpty()) {
      return " while a node of another application has %s: finish the rollout, or rename one of them"
          .formatted(list(foreign));
    }
    if (ours.version() > inForce.version()) {
      return " until a node of version %s may run services".formatted(ours.version());
    }
    return inForce.withheld().isEmpty()
        ? " until all nodes declare the same"
        : " until all nodes declare the same, or the stops that the release waits for are done";
  }

  /** The names go into documents, which have to stay small. */
  static String list(Set<String> names) {
    return String.join(", ", Iterables.limit(names, MAX_NAMES))
        + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
  }

  /** Returns whether the differences end when all nodes have this release. */
  public boolean endWithRollout(Collection<DeclaredDocument> all) {
    if (!foreign.isEmpty() || !refused().isEmpty() || !Numbers.disputed(config, ours).isEmpty()) {
      return false;
    }
    return different.isEmpty()
        || !inForce.withheld().isEmpty()
        || all.stream()
            .anyMatch(other ->
                other.application().equals(document.application())
                    && !other.declaresTheSameAs(document));
  }
}
