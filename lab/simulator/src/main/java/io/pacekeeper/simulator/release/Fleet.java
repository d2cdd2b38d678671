package io.pacekeeper.simulator.release;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What was deployed: the nodes that run now, and every release that has ever run. */
final class Fleet {
  private final Map<String, Release> lastReleases = new HashMap<>();
  private final Map<String, Node> running = new TreeMap<>();
  private final Set<Release> shipped = new LinkedHashSet<>();

  void started(Node node) {
    lastReleases.put(node.name(), node.release());
    running.put(node.name(), node);
    shipped.add(node.release());
  }

  void ended(String node) {
    running.remove(node);
  }

  boolean runs(String node) {
    return running.containsKey(node);
  }

  Node node(String name) {
    return Objects.requireNonNull(running.get(name), name);
  }

  List<Node> nodes() {
    return List.copyOf(running.values());
  }

  List<Node> nodes(Release release) {
    return running.values().stream().filter(node -> node.release().equals(release)).toList();
  }

  /** Returns the running releases, apart from the neighbour's and those with a lower version. */
  List<Release> contenders() {
    List<Release> all =
        running.values().stream()
            .filter(node -> !node.isNeighbour())
            .map(Node::release)
            .distinct()
            .toList();
    return all.stream()
        .filter(one ->
            all.stream()
                .filter(other -> other.application().equals(one.application()))
                .noneMatch(other -> other.version() > one.version()))
        .toList();
  }

  Set<Release> shipped() {
    return shipped;
  }

  /**
   * Returns the numbers with which the numbered instances of a release may run. Under the same
   * version, even of a renamed application, nodes go on with the number that is in force. Shards
   * carry it across versions. A group has it as a whole.
   */
  Set<Integer> numbers(Release release, Service service) {
    Set<Integer> numbers = new TreeSet<>();
    boolean sharded =
        release.groupOf(service).stream()
            .flatMap(member ->
                shipped.stream().flatMap(one -> Stream.ofNullable(one.services().get(member.id()))))
            .anyMatch(Service::isSharded);
    for (Release other : shipped) {
      for (Service member : release.groupOf(service)) {
        Service theirs = other.services().get(member.id());
        if ((sharded || other.version() == release.version())
            && theirs != null
            && theirs.kind().numbered()) {
          numbers.add(theirs.max());
        }
      }
    }
    return numbers;
  }

  /** Returns the release that a node has, or had when it ended. */
  Release lastRelease(String node) {
    return Objects.requireNonNull(lastReleases.get(node), node);
  }
}
