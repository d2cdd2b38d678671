package io.pacekeeper.cli.agents;

import io.pacekeeper.api.Names;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.cli.shared.ConfigEdit;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.core.cib.ClusterProperty;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.OtherMeanings;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.fencing.FencingSetup;
import io.pacekeeper.core.policy.model.AttributeSet;
import io.pacekeeper.core.policy.model.NodeDefinition;
import io.pacekeeper.core.policy.model.TicketState;
import io.pacekeeper.core.policy.rule.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The documents that a CIB becomes.
 *
 * @param nodes the settings of all its nodes, by name
 */
record ImportedCluster(
    PacemakerCluster cib, ConfigDocument config, SortedMap<String, NodeDocument> nodes) {
  /** Properties that Pacemaker writes itself. */
  private static final Pattern IRRELEVANT =
      Pattern.compile(
          "dc-version|cluster-(infrastructure|name)|last-lrm-refresh|have-watchdog|expected-quorum-votes");

  static ImportedCluster of(PacemakerCluster cib, List<FencingTopology> topologies) {
    ConfigEdit edit = new ConfigEdit(ConfigDocument.EMPTY);
    cib.values(cib.input().options(), cib.context())
        .forEach((name, value) ->
            cib.attempt(
                "property " + name,
                () -> setProperty(cib, edit, name.replaceFirst("^fencing-", "stonith-"), value)));
    new ImportedResources(cib, edit).addAll();
    new ImportedConstraints(cib, edit).addAll();
    new ImportRemainder(cib).name();
    cib.differences().addAll(OtherMeanings.between(ConfigDocument.EMPTY, edit.config()));
    edit.fencing((devices, levels) -> levels.addAll(topologies));
    for (TicketState ticket : cib.input().tickets()) {
      TicketStatus status =
          !ticket.granted()
              ? TicketStatus.REVOKED
              : ticket.standby() ? TicketStatus.STANDBY : TicketStatus.GRANTED;
      edit.update(config -> config.withTicket(ticket.id(), status));
    }
    FencingSetup fencing = FencingSetup.of(edit.config());
    EffectiveResources.of(edit.config())
        .warnings()
        .forEach(one -> cib.unsupported().add(one.text()));
    fencing.warnings().forEach(one -> cib.unsupported().add(one.text()));
    fencing.unusedHeuristics().forEach(one -> cib.differences().add(one.text()));
    if (edit.config().administered().fencing().devices().isEmpty()) {
      cib.differences()
          .add(
              "there is no fencing device: the resources of a lost host wait for pk fence confirm");
    }
    SortedMap<String, NodeDocument> nodes = new TreeMap<>();
    for (NodeDefinition node : cib.input().nodes()) {
      cib.attempt(
          "node " + node.name(),
          () -> nodes.put(Names.requireValid("node", node.name()), settings(cib, node)));
    }
    return new ImportedCluster(cib, edit.config(), nodes);
  }

  private static void setProperty(
      PacemakerCluster cib, ConfigEdit edit, String name, String value) {
    if (name.equals("stonith-enabled")) {
      if (!Words.isTrue(value)) {
        cib.differences().add("fencing cannot be turned off");
      }
    } else if (ClusterProperty.byName().containsKey(name)) {
      edit.update(
          config -> config.withOptions(ClusterProperty.of(name).set(config.options(), value)));
    } else if (!IRRELEVANT.matcher(name).matches()) {
      cib.differences().add("the property " + name + " has no effect here");
    }
  }

  private static NodeDocument settings(PacemakerCluster cib, NodeDefinition node) {
    SortedMap<String, String> attributes = cib.values(node.attributes(), cib.context());
    SortedMap<String, Integer> capacity = new TreeMap<>();
    List<AttributeSet> amounts = new ArrayList<>(node.utilization());
    cib.input().status().stream()
        .filter(state -> state.id().equals(node.id()))
        .forEach(state -> amounts.addAll(state.utilization()));
    cib.values(amounts, cib.context())
        .forEach((name, amount) -> capacity.put(name, AttributeValue.number(amount)));
    return new NodeDocument(
        claims(attributes.remove("standby")),
        claims(attributes.remove("maintenance")),
        attributes,
        List.of(),
        capacity);
  }

  private static List<Claim> claims(@Nullable String flag) {
    return Words.truth(flag, false) ? List.of(NodeDocument.unnamed()) : List.of();
  }
}
