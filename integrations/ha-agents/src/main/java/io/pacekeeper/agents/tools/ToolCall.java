package io.pacekeeper.agents.tools;

import io.pacekeeper.agents.tools.Attribute.Scope;
import io.pacekeeper.api.Durations;
import io.pacekeeper.core.cib.ClusterProperty;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.protocol.InstanceName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One call of a tool.
 *
 * @param resource the instance whose score is meant unless another one is named
 * @param ending whether the caller is being stopped or demoted
 * @param meta the meta attributes of the caller, as it has them in its environment
 */
record ToolCall(
    String node,
    AgentAttributes attributes,
    String resource,
    boolean ending,
    Map<String, String> meta,
    Notes notes) {
  private static final int MAX_VALUE = 4096;
  private static final String SCORE = NodeDocument.Transients.SCORE;

  /** Sets and ids only say where in its XML Pacemaker puts a value. */
  private static final String CRM_ATTRIBUTE =
      """
      -n|--name|--attr-name= -v|--update|--attr-value= -G|--query|--get-value -D|--delete|--delete-attr
      -N|--node|-U|--uname|--node-uname= -l|--lifetime|-t|--type= -d|--default= -q|-Q|--quiet
      -p|--promotion|-r|--resource? -z|--utilization -s|--set-name|--set= -i|--id= -V|--verbose
      """;

  private static final String ATTRD_UPDATER =
      """
      -n|--name= -v|-U|--update|-B|--update-both= -Q|--query -D|--delete -N|--node= -A|--all
      -d|--delay= -p|--private -S|--section= -s|--set= -l|--lifetime= -q|--quiet -V|--verbose
      """;

  /** What the node keeps in mind about the calling instance. */
  interface Notes {
    void written(Attribute attribute, @Nullable String value) throws IOException;
  }

  /** Returns the output of a tool. */
  String run(String tool, List<String> arguments) throws ToolFailure, IOException {
    return switch (tool) {
      case "crm_attribute", "crm_master" ->
          attribute(new ToolOptions(arguments, CRM_ATTRIBUTE), tool.equals("crm_master"));
      case "attrd_updater" -> updater(new ToolOptions(arguments, ATTRD_UPDATER));
      case "crm_node" ->
          nodes(
              new ToolOptions(
                  arguments, "-n|--name -l|--list -p|--partition -q|--quorum -i|--cluster-id"));
      case "crm_mon" ->
          status(new ToolOptions(arguments, "-1|--one-shot -X|--as-xml --output-as="));
      case "crm_resource" ->
          resources(
              new ToolOptions(
                  arguments,
                  "-r|--resource= -N|--node= -B|--ban -W|--locate -Q|--quiet -m|--meta -g|--get-parameter="));
      case "pacemakerd" -> version(new ToolOptions(arguments, "-$|--version"));
      // A value could be a password.
      default -> throw unsupported(arguments.isEmpty() ? "" : arguments.get(0).split("=", -1)[0]);
    };
  }

  /** Without this, agents take the name of the host for that of the node. */
  private static String version(ToolOptions options) throws ToolFailure {
    if (!options.has("-$")) {
      throw unsupported("without --version");
    }
    return "Pacemaker 3.0.0 (the tools of Pacekeeper)\n";
  }

  private String attribute(ToolOptions options, boolean master) throws ToolFailure, IOException {
    String name =
        name(
            options.valueOr(
                "-n", master || options.has("-p") ? SCORE + options.valueOr("-p", resource) : ""));
    Scope scope = scope(options, name);
    Attribute attribute = new Attribute(scope, scope == Scope.CLUSTER ? "" : target(options), name);
    if (options.has("-v") || options.has("-D")) {
      write(attribute, value(attribute, options));
      return "";
    }
    String found = attributes.read(attribute, ending);
    String value = found == null ? options.value("-d") : found;
    if (value == null) {
      throw missing("attribute " + name);
    }
    return options.has("-q")
        ? value + "\n"
        : "scope=%s  name=%s value=%s\n".formatted(scope.section, name, value);
  }

  private void write(Attribute attribute, @Nullable String value) throws ToolFailure, IOException {
    attributes.write(attribute, value, ending);
    notes.written(attribute, value);
  }

  private static boolean isForever(ToolOptions options) {
    return options.valueOr("-l", "").matches("forever|nodes");
  }

  private Scope scope(ToolOptions options, String name) throws ToolFailure, IOException {
    if (name.startsWith(SCORE)) {
      return isForever(options) ? Scope.PERMANENT : Scope.TRANSIENT;
    }
    if (options.has("-z")) {
      return Scope.CAPACITY;
    }
    String type = options.valueOr("-l", options.has("-N") ? "nodes" : "crm_config");
    return switch (type) {
      case "reboot", "status" -> Scope.TRANSIENT;
      case "forever", "nodes" -> Scope.PERMANENT;
      case "crm_config" -> Scope.CLUSTER;
      default -> throw unsupported("for " + type);
    };
  }

  private String updater(ToolOptions options) throws ToolFailure, IOException {
    Attribute attribute =
        new Attribute(Scope.TRANSIENT, target(options), name(options.valueOr("-n", "")));
    if (!options.has("-v") && !options.has("-D")) {
      return query(
          attribute.name(),
          options.has("-A") ? attributes.cluster(ending).nodes() : List.of(attribute.node()));
    }
    Duration delay = Durations.atMostTenYears(Durations.parse(options.valueOr("-d", "0")));
    if (delay.isZero()) {
      write(attribute, value(attribute, options));
    } else if (attribute.isScore()) {
      throw unsupported("with a delay for a promotion score");
    } else if (attribute.node().equals(node)) {
      attributes.dampen(attribute, value(attribute, options), delay);
      notes.written(attribute, null); // Such values are measured again and again.
    } else {
      throw unsupported("with a delay for another node");
    }
    return "";
  }

  private String query(String name, List<String> hosts) throws ToolFailure, IOException {
    StringBuilder lines = new StringBuilder();
    for (String host : hosts) {
      String value = attributes.readNewest(new Attribute(Scope.TRANSIENT, host, name), ending);
      if (value != null) {
        lines.append("name=\"%s\" host=\"%s\" value=\"%s\"\n".formatted(name, host, value));
      }
    }
    if (lines.isEmpty()) {
      throw missing("attribute " + name);
    }
    return lines.toString();
  }

  private String nodes(ToolOptions options) throws ToolFailure, IOException {
    if (options.has("-n")) {
      return node + "\n";
    }
    if (options.has("-q")) {
      return hasQuorum() ? "1\n" : "0\n";
    }
    KnownCluster cluster = attributes.cluster(ending);
    if (options.has("-p")) {
      return String.join(" ", cluster.members()) + "\n";
    }
    if (options.has("-i")) {
      return cluster.id(node) + "\n";
    }
    if (!options.has("-l")) {
      throw unsupported("without an option");
    }
    return cluster.nodes().stream()
        .map(one ->
            "%s %s %s\n"
                .formatted(
                    cluster.id(one), one, cluster.members().contains(one) ? "member" : "lost"))
        .collect(Collectors.joining());
  }

  private boolean hasQuorum() throws ToolFailure, IOException {
    try {
      return attributes.cluster(false).members().contains(node);
    } catch (ToolFailure e) {
      if (!ending) {
        throw e;
      }
      return false;
    }
  }

  private String status(ToolOptions options) throws ToolFailure, IOException {
    String format = options.valueOr("--output-as", options.has("-X") ? "xml" : "text");
    if (!format.matches("xml|text")) {
      throw unsupported("as " + format);
    }
    return attributes.cluster(ending).status(format.equals("xml"));
  }

  private String resources(ToolOptions options) throws ToolFailure, IOException {
    String id = InstanceName.resource(options.valueOr("-r", ""));
    if (options.has("-g")) {
      return metaAttribute(id, options) + "\n";
    }
    if (options.has("-B") && options.has("-N")) {
      attributes.store().ban(id, target(options));
      return "";
    }
    if (!options.has("-W")) {
      throw unsupported("without --locate, or --ban and --node");
    }
    String places = attributes.cluster(ending).places(id);
    if (places == null) {
      throw missing("resource " + id);
    }
    return places
        .lines()
        .map(place ->
            options.has("-Q")
                ? place.split(" ", -1)[0] + "\n"
                : "resource %s is running on: %s\n".formatted(id, place))
        .collect(Collectors.joining());
  }

  /** pgsqlms asks before each action, so the answer needs neither the store nor a definition. */
  private String metaAttribute(String id, ToolOptions options) throws ToolFailure, IOException {
    String name = options.valueOr("-g", "");
    String value = meta.get(name.replace('-', '_'));
    if (value == null || !options.has("-m") || !id.equals(InstanceName.resource(resource))) {
      throw unsupported("--get-parameter %s of %s".formatted(name, id));
    }
    return value;
  }

  /**
   * Returns the node that is meant. Agents put names into lower case, or use that of their host.
   */
  private String target(ToolOptions options) throws ToolFailure, IOException {
    String name = options.valueOr("-N", node);
    if (name.equals(node)) {
      return node;
    }
    List<String> nodes = attributes.cluster(true).nodes();
    if (nodes.contains(name)) {
      return name;
    }
    for (String one : nodes) {
      if (one.equalsIgnoreCase(name)) {
        return one;
      }
    }
    if (name.equalsIgnoreCase(node)
        || name.equalsIgnoreCase(Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).get(0))) {
      return node;
    }
    attributes.cluster(ending); // Only the store can say that there is none.
    throw missing("node " + name);
  }

  /** A name may become that of a file. */
  private static String name(String name) throws ToolFailure {
    if (!name.matches("(?!\\.)[!-~&&[^/]]{1,200}")) {
      throw unsupported("with the name '" + name + "'");
    }
    return name;
  }

  /** Returns the value to set, or null to delete it. */
  private static @Nullable String value(Attribute attribute, ToolOptions options)
      throws ToolFailure {
    String name = attribute.name();
    // In Pacemaker these are commands. Storing them would do nothing.
    if (attribute.scope() == Scope.CLUSTER
        ? ClusterProperty.byName().containsKey(name)
        : name.matches("standby|maintenance|terminate|fail-count-.*")) {
      throw unsupported("to set " + name);
    }
    String value = options.value("-v");
    if (value != null && value.length() > MAX_VALUE) {
      throw new ToolFailure(
          ToolFailure.USAGE,
          "the value of %s must have at most %s characters".formatted(name, MAX_VALUE));
    }
    if (value != null && attribute.scope() == Scope.CAPACITY && !value.matches("\\d{1,9}")) {
      throw new ToolFailure(
          ToolFailure.USAGE, "the capacity " + name + " must be a number of at most 9 digits");
    }
    return value;
  }

  private static ToolFailure missing(String what) {
    return new ToolFailure(ToolFailure.NO_SUCH_OBJECT, "there is no " + what);
  }

  private static ToolFailure unsupported(String how) {
    return new ToolFailure(ToolFailure.UNSUPPORTED, how);
  }
}
