package io.pacekeeper.core.controller.history;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.constraint.Edge;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells which instances are affected by what happens to a subject, which is a resource, a group or
 * a shard. The answers are computed for each subject, because there are few subjects.
 */
final class Ties {
  private final EffectiveResources effective;
  private final ConstraintGraph graph;
  private final Map<String, Set<String>> moving = new HashMap<>();
  private final Map<String, Set<String>> stopping = new HashMap<>();

  Ties(EffectiveResources effective) {
    this.effective = effective;
    this.graph = effective.graph();
  }

  /** Returns whether an instance is the subject, or has to run on the same node. */
  boolean movesWith(String name, String subject) {
    return isAmong(name, subject, movingWith(subject));
  }

  /** Returns whether an instance is the subject, or cannot run without it. */
  boolean stopsWith(String name, String subject) {
    return isAmong(name, subject, stoppingWith(subject));
  }

  Set<String> movingWith(String subject) {
    return moving.computeIfAbsent(InstanceName.resource(subject), this::findMoving);
  }

  Set<String> stoppingWith(String subject) {
    return stopping.computeIfAbsent(InstanceName.resource(subject), this::findStopping);
  }

  private static boolean isAmong(String name, String subject, Set<String> ids) {
    boolean otherShard =
        InstanceName.isNumbered(name)
            && InstanceName.isNumbered(subject)
            && InstanceName.instance(name) != InstanceName.instance(subject);
    return !otherShard && ids.contains(InstanceName.resource(name));
  }

  private Set<String> findMoving(String subject) {
    return ConstraintGraph.reach(graph.groups().named(subject), this::drawnBy);
  }

  /** Two services that each need an instance of the same clone do not move together. */
  private Stream<String> drawnBy(String id) {
    return graph
        .ties(id, Edge.class)
        .filter(Edge::keepsTogether)
        .filter(edge ->
            edge.first().resource().equals(id)
                || edge.origin() == Edge.Origin.GROUP
                || edge.first().promotes()
                || !isClone(edge.first().resource()))
        .map(edge -> edge.other(id));
  }

  private Set<String> findStopping(String subject) {
    return ConstraintGraph.reach(
        graph.groups().named(subject),
        id -> graph.followers(id, Edge.class).filter(Edge::binds).map(edge -> edge.other(id)));
  }

  private boolean isClone(String id) {
    ResourceDefinition definition = effective.definitions().get(id);
    return definition != null && definition.cloning() != null;
  }

  /** Returns whether the subject is a job. */
  boolean isJob(String subject) {
    ResourceDefinition definition = effective.definitions().get(InstanceName.resource(subject));
    return definition != null && definition.handling().job();
  }

  /** Returns whether an instance is one of many that have the same name. */
  boolean isAnonymous(String name) {
    ResourceDefinition definition = effective.definitions().get(name);
    return definition != null && definition.isAnonymousClone();
  }

  /** Returns the names by which a person may have called the subject of a move or ban. */
  Set<String> namesOf(String subject) {
    String id = InstanceName.resource(subject);
    List<String> named = graph.groups().named(id);
    List<String> members = named.isEmpty() ? List.of() : graph.groups().around(named.getFirst());
    Stream<String> groups =
        graph.groups().all().entrySet().stream()
            .filter(group -> group.getValue().equals(members))
            .map(Map.Entry::getKey);
    String number = subject.substring(id.length());
    return Set.copyOf(
        Stream.concat(Stream.concat(Stream.of(id), members.stream()), groups)
            .flatMap(one -> Stream.of(one + number, one + "-clone"))
            .toList());
  }
}
