package io.pacekeeper.cli.agents;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multimap;
import io.pacekeeper.core.policy.model.Attribute;
import io.pacekeeper.core.policy.model.AttributeSet;
import io.pacekeeper.core.policy.model.CloneDefinition;
import io.pacekeeper.core.policy.model.ColocationDefinition;
import io.pacekeeper.core.policy.model.ConstraintDefinition;
import io.pacekeeper.core.policy.model.GroupDefinition;
import io.pacekeeper.core.policy.model.LocationDefinition;
import io.pacekeeper.core.policy.model.NodeDefinition;
import io.pacekeeper.core.policy.model.OrderDefinition;
import io.pacekeeper.core.policy.model.PolicyInput;
import io.pacekeeper.core.policy.model.PrimitiveDefinition;
import io.pacekeeper.core.policy.model.ResourceDefinition;
import io.pacekeeper.core.policy.model.TicketDefinition;
import io.pacekeeper.core.policy.rule.Words;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Names what an import does not carry over. It knows what is carried over, so a setting that nobody
 * has thought of is named, too.
 */
record ImportRemainder(PacemakerCluster cib) {
  private static final Pattern CARRIED_META =
      Pattern.compile(
          "is-managed|maintenance|priority|allow-unhealthy-nodes|multiple-active|target-role"
              + "|migration-threshold|resource-stickiness|failure-timeout|allow-migrate|requires"
              + "|container|critical|clone-(max|min|node-max)|globally-unique|interleave|ordered"
              + "|collocated|notify|promotable|(promoted|master)(-node)?-max");
  private static final Set<String> CARRIED_ATTRIBUTES =
      Set.of("id", "class", "provider", "type", "template");
  private static final Set<String> CARRIED_LIMITS =
      Set.of("id", "name", "interval", "timeout", "on-fail", "role", "enabled");
  private static final Set<String> DEVICE_LIMITS =
      Set.of("id", "name", "interval", "timeout", "enabled");

  void name() {
    PolicyInput input = cib.input();
    Multimap<String, String> dropped = LinkedHashMultimap.create();
    input.resources().forEach(one -> resource(one, dropped));
    meta("the defaults", input.resourceDefaults(), dropped);
    limits("the defaults", names(input.operationDefaults()), CARRIED_LIMITS, dropped);
    for (NodeDefinition node : input.nodes()) {
      if (node.score() != null && Words.score(node.score()) != 0) {
        cib.unsupported().add("score of the node " + node.name() + ": use locations");
      }
    }
    names(input.resourceParameterDefaults())
        .forEach(name ->
            cib.unsupported().add("default parameter " + name + ": give it to each resource"));
    input
        .status()
        .forEach(node ->
            names(node.attributes())
                .filter(name -> name.matches("standby|maintenance"))
                .forEach(name ->
                    dropped.put("the transient attribute " + name, String.valueOf(node.name()))));
    input.constraints().forEach(this::constraint);
    dropped
        .asMap()
        .forEach((what, owners) ->
            cib.differences()
                .add("%s of %s is not imported".formatted(what, String.join(", ", owners))));
    if (Stream.concat(names(input.resourceDefaults()), names(input.operationDefaults()))
        .findAny()
        .isPresent()) {
      cib.differences()
          .add("defaults become settings of each resource: for new ones, use pk resource defaults");
    }
    input
        .tags()
        .forEach(tag ->
            cib.differences()
                .add("the tag or template " + tag.id() + " is replaced by its resources"));
  }

  private void resource(ResourceDefinition resource, Multimap<String, String> dropped) {
    String id = resource.id();
    meta(id, resource.meta(), dropped);
    resource.attributes().keySet().stream()
        .filter(name -> !CARRIED_ATTRIBUTES.contains(name))
        .sorted()
        .forEach(name -> dropped.put("the " + name, id));
    switch (resource) {
      case GroupDefinition group -> group.members().forEach(member -> resource(member, dropped));
      case CloneDefinition clone -> {
        resource(clone.child(), dropped);
        if (!id.equals(clone.child().id() + "-clone")) {
          cib.differences().add("the clone %s is named %s-clone".formatted(id, clone.child().id()));
        }
      }
      case PrimitiveDefinition primitive -> primitive(primitive, dropped);
    }
  }

  private void primitive(PrimitiveDefinition primitive, Multimap<String, String> dropped) {
    String id = primitive.id();
    boolean device = primitive.standard().equals("stonith");
    if (device) {
      names(primitive.meta())
          .filter(name -> !name.equals("target-role"))
          .forEach(name -> dropped.put("the meta attribute " + name, id));
    } else if (!primitive.standard().equals("ocf")) {
      names(primitive.parameters()).forEach(name -> dropped.put("the parameter " + name, id));
    }
    if (primitive.standard().equals("service")) {
      cib.differences().add(id + " has the class service, and is taken for a systemd unit");
    }
    for (var operation : primitive.operations()) {
      String name = operation.name();
      boolean recurs = Words.interval(operation.attributes().getOrDefault("interval", "0")) > 0;
      if (name.equals("monitor")
          ? recurs
          : !device && ImportedResources.OPERATIONS.contains(name)) {
        limits(
            id,
            Stream.concat(operation.attributes().keySet().stream(), names(operation.meta())),
            device ? DEVICE_LIMITS : CARRIED_LIMITS,
            dropped);
        if (device) {
          names(operation.parameters()).forEach(one -> dropped.put(one + " in an operation", id));
        }
      } else {
        dropped.put(
            "the operation " + name + (name.equals("monitor") && !recurs ? " with interval 0" : ""),
            id);
      }
    }
  }

  private static void meta(
      String owner, List<AttributeSet> sets, Multimap<String, String> dropped) {
    names(sets)
        .filter(name -> !CARRIED_META.matcher(name).matches())
        .forEach(name -> dropped.put("the meta attribute " + name, owner));
  }

  private static void limits(
      String owner, Stream<String> names, Set<String> carried, Multimap<String, String> dropped) {
    names
        .filter(name -> !carried.contains(name))
        .sorted()
        .forEach(name -> dropped.put(name + " in an operation", owner));
  }

  private void constraint(ConstraintDefinition constraint) {
    if ((constraint instanceof OrderDefinition order
            && (order.firstInstance() != null || order.thenInstance() != null))
        || (constraint instanceof ColocationDefinition with
            && (with.instance() != null || with.withInstance() != null))
        || (constraint instanceof TicketDefinition ticket && ticket.instance() != null)) {
      cib.unsupported()
          .add("constraint " + constraint.id() + ": it names one instance: name the whole clone");
    } else if (constraint instanceof LocationDefinition location && location.pattern() != null) {
      cib.differences()
          .add(
              "the pattern of "
                  + location.id()
                  + " is replaced by the resources that it matches now");
    }
  }

  private static Stream<String> names(List<AttributeSet> sets) {
    return sets.stream().flatMap(set -> set.attributes().stream()).map(Attribute::name);
  }
}
