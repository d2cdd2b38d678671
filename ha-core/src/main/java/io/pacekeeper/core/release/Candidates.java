package io.pacekeeper.core.release;

import com.google.common.collect.Maps;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.release.Declaration.Presence;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Ranks the application releases that the nodes declare, to choose the one that is in force. For
 * each application, the highest version that a node is running wins. There are two special cases:
 *
 * <ul>
 *   <li>A node that has just gone down is expected back for 30 s. During that time its release
 *       counts as running, but only if the release is already in force. A new DC starts the 30 s
 *       again, so without this condition an election could bring back the release of a node that is
 *       long gone.
 *   <li>A release that only idle nodes declare, such as nodes in standby, ranks last. A higher
 *       version on idle nodes wins only if the application's other nodes declare no services. The
 *       fencing settings of such a release always apply.
 * </ul>
 */
final class Candidates {
  /** The releases of which a node runs, or has just run. */
  final List<Release> running = new ArrayList<>();

  /** The releases of the other nodes, unless a higher version has replaced them. */
  final List<Release> down = new ArrayList<>();

  /** Those of {@link #down} on whose nodes something may still be active. */
  final List<Release> unconfirmed = new ArrayList<>();

  /** Those of {@link #down} whose nodes take part, and wait with a higher version. */
  final List<Release> ahead = new ArrayList<>();

  private final List<Release> idle = new ArrayList<>();

  /** The releases of which only idle nodes take part. */
  final List<Release> onlyIdle = new ArrayList<>();

  private final ConfigDocument config;
  private final Selection inForce;
  private final Map<String, Long> versions = new HashMap<>();

  Candidates(
      ConfigDocument config,
      Selection inForce,
      Collection<Declaration> nodes,
      StoredCheckpoints checkpoints) {
    this.config = config;
    this.inForce = inForce;
    List<Release> unknown = new ArrayList<>();
    for (Declaration node : nodes) {
      DeclaredDocument document = node.document();
      if (document != null) {
        add(node, Numbers.asInForce(config, document, checkpoints));
      } else if (node.presence() == Presence.LOST) {
        standIns().forEach(release -> add(node, release));
      } else {
        unknown = standIns();
      }
    }
    rank(running);
    rank(idle);
    running.addAll(0, unknown);
    running.forEach(one -> versions.merge(one.application(), one.version(), Math::max));
    addIdle();
    running.removeIf(one -> one.version() < version(one.application()));
    List<Release> known = List.copyOf(down);
    down.removeIf(one -> isReplaced(one, known));
    unconfirmed.removeIf(one -> isReplaced(one, known));
  }

  private void addIdle() {
    idle.stream().filter(one -> !running.contains(one)).forEach(onlyIdle::add);
    Set<String> served = new HashSet<>();
    running.stream()
        .filter(one -> !one.services().isEmpty())
        .forEach(one -> served.add(one.application()));
    for (Release release : idle) {
      String application = release.application();
      if (served.contains(application) && release.version() > version(application)) {
        ahead.add(release);
        down.add(release);
      } else {
        running.add(release);
        versions.merge(application, release.version(), Math::max);
      }
    }
  }

  /** Returns the version that is to be in force. */
  long version(String application) {
    Application before = config.applications().get(application);
    return versions.getOrDefault(application, before == null ? 1 : before.version());
  }

  /** A node whose declarations are unknown could have anything that is in force. */
  private List<Release> standIns() {
    List<Release> releases = new ArrayList<>();
    config
        .applications()
        .forEach((name, application) -> {
          if (!name.equals(ConfigDocument.ADMINISTRATOR)) {
            releases.add(new Release(name, application.without(application.withheld())));
          }
        });
    return releases;
  }

  private void add(Declaration node, Release release) {
    if (node.presence() == Presence.IDLE) {
      idle.add(release);
    } else if (node.presence() == Presence.UP
        || (node.presence() == Presence.AWAY && isInForce(release))) {
      running.add(release);
    } else {
      down.add(release);
      if (node.mayBeActive()) {
        unconfirmed.add(release);
      }
    }
  }

  private boolean isInForce(Release release) {
    Application own = config.applications().get(release.application());
    return own != null
        && own.version() == release.version()
        && own.resources()
            .entrySet()
            .containsAll(
                Maps.filterKeys(release.services(), id -> !own.refused().containsKey(id))
                    .entrySet())
        && own.withheld().stream().noneMatch(release.services()::containsKey)
        && missingProperties(release) == 0;
  }

  private boolean isReplaced(Release release, List<Release> known) {
    String application = release.application();
    return release.version() < version(application)
        && (versions.containsKey(application)
            || known.stream()
                .anyMatch(other ->
                    other.application().equals(application)
                        && other.version() == version(application)));
  }

  /** What is in force stays while a node runs it. Otherwise the oldest declaration wins. */
  private void rank(List<Release> releases) {
    record Ranked(Release release, boolean differs, long missingProperties, int properties) {}
    List<Release> ranked =
        releases.stream()
            .map(one ->
                new Ranked(
                    one, inForce.contradicts(one), missingProperties(one), one.properties().size()))
            .sorted(
                Comparator.comparing(Ranked::differs)
                    .thenComparingLong(Ranked::missingProperties)
                    .thenComparingInt(one -> -one.properties()))
            .map(Ranked::release)
            .toList();
    releases.clear();
    releases.addAll(ranked);
  }

  private long missingProperties(Release release) {
    Map<String, String> known = inForce.properties(release.application());
    return release.properties().entrySet().stream()
        .filter(property -> !known.entrySet().contains(property))
        .count();
  }
}
