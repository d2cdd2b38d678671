package io.pacekeeper.agents.tools;

import com.google.common.xml.XmlEscapers;
import io.pacekeeper.agents.tools.Attribute.Scope;
import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.core.cib.ClusterProperty;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.constraint.RuleLocations.Preference;
import io.pacekeeper.core.constraint.RuleText;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.node.ExternalStates;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterView;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Puts a cluster into the words of Pacemaker's tools. */
final class ClusterTexts {
  private final ClusterView view;
  private final ConfigDocument config;
  private final Map<String, String> texts = new HashMap<>();

  /** Agents search this by lines, and rely on the order of the attributes. */
  private final StringBuilder xml = new StringBuilder();

  private final StringBuilder text = new StringBuilder();

  private ClusterTexts(ClusterView view) {
    this.view = view;
    this.config = StoredAttributes.config(view);
  }

  static KnownCluster of(ClusterView view) {
    return new ClusterTexts(view).all();
  }

  private KnownCluster all() {
    add(Scope.CLUSTER, "", config.agentValues());
    add(Scope.CLUSTER, "", ClusterProperty.changed(view.cib().options()));

    element("<pacemaker-result request='crm_mon'>");
    element("  <nodes>");
    text.append("Node List:\n");
    view.cib().nodes().values().forEach(this::addNode);
    element("  </nodes>");
    element("  <resources>");
    text.append("\nActive Resources:\n");
    view.cib().resources().keySet().forEach(id -> texts.put("places/" + id, ""));
    for (NodeState node : view.cib().nodes().values()) {
      node.resources().forEach((name, state) -> addInstance(node.name(), name, state));
    }
    view.cib().resources().values().forEach(this::addClone);
    element("  </resources>");
    element("  <bans>");
    view.cib().nodes().values().forEach(this::addBans);
    element("  </bans>");
    element("  <status code='0' message='OK'/>");
    element("</pacemaker-result>");
    texts.put("xml", xml.toString());
    texts.put("text", text.toString());
    return new KnownCluster(texts);
  }

  private void addNode(NodeState node) {
    String name = node.name();
    boolean pending = node.membership() == Membership.PENDING;
    boolean member = pending || node.membership() == Membership.ONLINE;
    boolean online = member || mayReturn(name);
    addLine("nodes", name);
    if (member) {
      addLine("members", name);
    }
    texts.put("id/" + name, id(name));
    addHost(name);
    element(
        "    <node name='?' id='?' online='?' standby='?' maintenance='?' pending='?' unclean='?' shutdown='?' type='member'/>",
        name,
        id(name),
        online,
        node.standby(),
        node.maintenance(),
        pending,
        node.membership() == Membership.UNCLEAN,
        node.leaving());
    text.append("  * Node %s: %s\n".formatted(name, member ? "online" : node.membership()));

    try {
      NodeDocument settings = StoredAttributes.settings(view, name);
      Map<String, String> transients =
          new HashMap<>(settings.transients().of(StoredAttributes.incarnation(view, name)));
      transients
          .entrySet()
          .removeIf(one ->
              one.getKey().startsWith(NodeDocument.Transients.SCORE) && one.getValue().isEmpty());
      add(Scope.TRANSIENT, name, transients);
      add(Scope.PERMANENT, name, settings.attributes());
      add(Scope.CAPACITY, name, node.capacity());
    } catch (IllegalArgumentException e) {
      // The agents of other nodes go on.
      texts.put("unreadable/" + name, String.valueOf(e.getMessage()));
    }
  }

  private void addHost(String node) {
    ReportDocument report = report(node);
    for (ResourceDefinition one : view.cib().resources().values()) {
      if (one.agent() != null && one.cloning() != null && ExternalStates.mayRun(report, one.id())) {
        addLine("hosts/" + one.id(), node);
      }
    }
  }

  private @Nullable ReportDocument report(String node) {
    try {
      return view.document(DocumentKey.report(node), ReportDocument.class);
    } catch (IllegalArgumentException e) {
      return null; // What is unreadable is unknown.
    }
  }

  /** Such a node keeps its promotion scores, and agents correct only those of online nodes. */
  private boolean mayReturn(String node) {
    try {
      return !StoredAttributes.incarnation(view, node).isEmpty();
    } catch (IllegalArgumentException e) {
      return true; // Its lease is unreadable.
    }
  }

  /**
   * Only a closed cluster numbers its nodes. Elsewhere the number must not depend on the others.
   */
  private String id(String node) {
    Map<String, Integer> numbers = config.nodes();
    int derived = Math.max(1, node.hashCode() & Integer.MAX_VALUE);
    return Integer.toString(numbers == null ? derived : numbers.getOrDefault(node, derived));
  }

  private void addInstance(String node, String name, ResourceState state) {
    if (!state.phase().isPossiblyActive() || state.isUnprobed()) {
      return;
    }
    String id = InstanceName.resource(name);
    ResourceDefinition definition = view.cib().resources().get(id);
    AgentDefinition agent = definition == null ? null : definition.agent();
    String type = agent == null ? "java" : agent.name();
    boolean promoted = state.promotion().stage().isPossiblyPromoted();
    String role = role(state, definition != null && definition.isPromotable());
    boolean blocked = state.phase() == Phase.BLOCKED;
    boolean failed = blocked || (state.phase() == Phase.FAILED && !state.outdated());
    element(
        "    <resource id='?' resource_agent='?' role='?' active='true' orphaned='?' blocked='?' failed='?' nodes_running_on='1'>",
        name,
        type,
        role,
        definition == null,
        blocked,
        failed);
    element("      <node name='?' id='?'/>", node, id(node));
    element("    </resource>");
    text.append("  * %s\t(%s):\t %s %s\n".formatted(name, type, failed ? "FAILED" : role, node));
    addLine("places/" + id, promoted ? node + " Promoted" : node);
  }

  private void addClone(ResourceDefinition definition) {
    if (definition.agent() != null && definition.cloning() != null) {
      element(
          "    <clone id='?' managed='?' disabled='?'/>",
          definition.id(),
          view.cib().manages(definition),
          definition.targetRole() == TargetRole.STOPPED);
    }
  }

  private void addBans(NodeState node) {
    for (ResourceDefinition definition : view.cib().resources().values()) {
      if (definition.agent() != null) {
        definition.locations().stream()
            .filter(node::isMatchedBy)
            .forEach(one -> addBan(definition.id(), node, one, Objects.toString(one.rule(), "")));
      }
    }
    for (Preference one : view.cib().graph().locations().on(node.name(), node.attributes())) {
      addBan(one.resource(), node, one.location(), RuleText.format(one.source().location().rule()));
    }
  }

  private void addBan(String resource, NodeState node, LocationConstraint location, String rule) {
    if (location.score() == -Score.INFINITY) {
      element(
          "    <ban resource='?' node='?' promoted-only='?' rule='?'/>",
          resource,
          node.name(),
          location.role() == Role.PROMOTED,
          rule);
    }
  }

  /** Agents look for "Promoted" to find out whether a primary serves. */
  private static String role(ResourceState state, boolean promotable) {
    return switch (state.promotion().stage()) {
      case PROMOTING, UNKNOWN -> "Promoting";
      case DEMOTING -> "Demoting";
      case PROMOTED, UNPROMOTED ->
          switch (state.phase()) {
            case STARTING, UNKNOWN -> "Starting";
            case STOPPING -> "Stopping";
            default ->
                state.isPossiblyPromoted() ? "Promoted" : promotable ? "Unpromoted" : "Started";
          };
    };
  }

  private void element(String pattern, Object... values) {
    String[] parts = pattern.replace('\'', '"').split("\\?", -1);
    for (int i = 0; i < values.length; i++) {
      xml.append(parts[i]).append(XmlEscapers.xmlAttributeEscaper().escape(values[i].toString()));
    }
    xml.append(parts[values.length]).append('\n');
  }

  private void addLine(String key, String line) {
    texts.merge(key, line + "\n", String::concat);
  }

  private void add(Scope scope, String node, Map<String, ?> values) {
    values.forEach(
        (name, value) -> texts.put(new Attribute(scope, node, name).key(), String.valueOf(value)));
  }
}
