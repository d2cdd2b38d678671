package io.pacekeeper.store.json;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.MonitorDefinition;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.Requires;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Rule;
import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.FencingDocument.Means;
import io.pacekeeper.core.document.FencingOptions;
import io.pacekeeper.core.document.NoQuorumPolicy;
import io.pacekeeper.core.document.Transfer;
import io.pacekeeper.core.document.TransitionOptions;
import io.pacekeeper.core.protocol.FeatureSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The JSON format of the configuration. Default values are left out. */
final class ConfigFormat {
  private static final String RESOURCES = "resources";

  /** Releases up to 0.11.0 stored some resources in these fields, to hide them from older nodes. */
  private static final List<String> FORMER_FIELDS =
      List.of("resourcesOfFeatureSet5", "jobsOfServices");

  private static final ResourceDefinition DEFAULTS = ResourceDefinition.ofDefaults("any");

  private ConfigFormat() {}

  static void write(JsonWriter out, ConfigDocument config) {
    out.number("featureSet", config.featureSet(), FeatureSet.OLDEST)
        .object("options", options(config.options()));
    SortedMap<String, Integer> nodes = config.nodes();
    if (nodes != null) {
      JsonWriter ids = JsonWriter.empty();
      nodes.forEach(ids::number);
      out.object("nodes", ids);
    }
    JsonWriter participation = JsonWriter.empty();
    config
        .participation()
        .forEach((node, entry) -> {
          JsonWriter one = JsonWriter.empty();
          AdministrationFormats.participation(one, entry);
          participation.object(node, one);
        });
    out.objectUnlessEmpty("participation", participation)
        .objects("applications", config.applications(), ConfigFormat::application);
    JsonWriter overrides = JsonWriter.empty();
    config.overrides().forEach(overrides::texts);
    out.objectUnlessEmpty("overrides", overrides)
        .array("constraints", config.constraints(), AdministrationFormats::location);
    if (!config.tickets().isEmpty()) {
      out.objects("tickets", config.tickets(), (ticket, status) -> ticket.word("status", status));
    }
    if (!config.properties().isEmpty()) {
      out.texts("properties", config.properties());
    }
    if (!config.agentValues().isEmpty()) {
      out.texts("agentValues", config.agentValues());
    }
    Transfer transfer = config.transfer();
    if (transfer != null) {
      out.object(
          "transfer",
          JsonWriter.empty()
              .word("stage", transfer.stage())
              .text("id", transfer.id())
              .text("by", transfer.by())
              .text("at", transfer.at()));
    }
    AdministrationFormats.writeChanges(out, config.changes());
  }

  static ConfigDocument read(JsonReader fields) {
    JsonReader options = fields.objectOrNull("options");
    return new ConfigDocument(
        fields.integer("featureSet", FeatureSet.OLDEST),
        options == null ? ClusterOptions.DEFAULTS : options(options),
        nodes(fields.objectOrNull("nodes")),
        fields.objects(
            "participation", (node, entry) -> AdministrationFormats.participation(entry)),
        fields.objects("applications", (name, application) -> application(application)),
        overrides(fields.objectOrNull("overrides")),
        fields.array("constraints", AdministrationFormats::location),
        AdministrationFormats.readChanges(fields),
        fields.objects("tickets", (name, ticket) -> ticket.word("status", TicketStatus.class)),
        fields.texts("properties"),
        fields.texts("agentValues"),
        transfer(fields.objectOrNull("transfer")));
  }

  private static @Nullable Transfer transfer(@Nullable JsonReader fields) {
    return fields == null
        ? null
        : new Transfer(
            fields.word("stage", Transfer.Stage.class),
            fields.text("id"),
            fields.text("by"),
            fields.instant("at"));
  }

  static void write(JsonWriter out, DeclaredDocument declared) {
    application(out.text("application", declared.application()), declared.declarations());
    out.textArray("checkpoints", declared.checkpoints())
        .textArray("turnedOff", declared.turnedOff());
  }

  static DeclaredDocument declared(JsonReader fields) {
    return new DeclaredDocument(
        fields.text("application"),
        application(fields),
        Set.copyOf(fields.textArray("checkpoints")),
        Set.copyOf(fields.textArray("turnedOff")));
  }

  private static @Nullable SortedMap<String, Integer> nodes(@Nullable JsonReader fields) {
    if (fields == null) {
      return null;
    }
    SortedMap<String, Integer> nodes = new TreeMap<>();
    fields.names().forEach(node -> nodes.put(node, fields.integer(node)));
    return nodes;
  }

  private static JsonWriter options(ClusterOptions options) {
    JsonWriter out = JsonWriter.empty();
    writeOptions(out, options);
    PlacementFormats.write(out, options.placement());
    return out;
  }

  private static void writeOptions(JsonWriter out, ClusterOptions options) {
    ClusterOptions absent = ClusterOptions.DEFAULTS;
    out.flag("symmetricCluster", options.symmetricCluster(), absent.symmetricCluster())
        .flag("maintenanceMode", options.maintenanceMode(), absent.maintenanceMode())
        .flag("stopAllResources", options.stopAllResources(), absent.stopAllResources())
        .flag("startFailureIsFatal", options.startFailureIsFatal(), absent.startFailureIsFatal())
        .flag("startFailureIsFinal", options.startFailureIsFinal(), absent.startFailureIsFinal())
        .text("maxLease", options.maxLease(), absent.maxLease())
        .word("stonithAction", options.fencing().action(), absent.fencing().action())
        .text("stonithTimeout", options.fencing().timeout(), absent.fencing().timeout())
        .number(
            "stonithMaxAttempts", options.fencing().maxAttempts(), absent.fencing().maxAttempts())
        .flag("concurrentFencing", options.fencing().concurrent(), absent.fencing().concurrent())
        .text(
            "priorityFencingDelay",
            options.fencing().priorityDelay(),
            absent.fencing().priorityDelay())
        .flag("startupFencing", options.fencing().startup(), absent.fencing().startup())
        .word("fencing", options.fencing().weakest(), absent.fencing().weakest())
        .word("noQuorumPolicy", options.noQuorumPolicy(), absent.noQuorumPolicy())
        .text("clusterDelay", options.clusterDelay(), absent.clusterDelay())
        .number("historyLimit", options.historyLimit(), absent.historyLimit())
        .number("batchLimit", options.transition().batchLimit(), absent.transition().batchLimit())
        .number(
            "nodeActionLimit",
            options.transition().nodeActionLimit(),
            absent.transition().nodeActionLimit())
        .flag(
            "shutdownLock", options.transition().shutdownLock(), absent.transition().shutdownLock())
        .text(
            "shutdownLockLimit",
            options.transition().shutdownLockLimit(),
            absent.transition().shutdownLockLimit())
        .number("moveLimit", options.transition().moveLimit(), absent.transition().moveLimit())
        .number(
            "migrationLimit",
            options.transition().migrationLimit(),
            absent.transition().migrationLimit())
        .number("minMembers", options.transition().minMembers(), absent.transition().minMembers());
  }

  private static ClusterOptions options(JsonReader fields) {
    ClusterOptions absent = ClusterOptions.DEFAULTS;
    return new ClusterOptions(
        fields.flag("symmetricCluster", absent.symmetricCluster()),
        fields.flag("maintenanceMode", absent.maintenanceMode()),
        fields.flag("stopAllResources", absent.stopAllResources()),
        fields.flag("startFailureIsFatal", absent.startFailureIsFatal()),
        fields.duration("maxLease", absent.maxLease()),
        fencing(fields, absent.fencing()),
        fields.word("noQuorumPolicy", NoQuorumPolicy.class, absent.noQuorumPolicy()),
        fields.duration("clusterDelay", absent.clusterDelay()),
        fields.integer("historyLimit", absent.historyLimit()),
        transition(fields, absent.transition()),
        PlacementFormats.options(fields),
        fields.flag("startFailureIsFinal", absent.startFailureIsFinal()));
  }

  private static TransitionOptions transition(JsonReader fields, TransitionOptions absent) {
    return new TransitionOptions(
        fields.integer("batchLimit", absent.batchLimit()),
        fields.integer("nodeActionLimit", absent.nodeActionLimit()),
        fields.flag("shutdownLock", absent.shutdownLock()),
        fields.duration("shutdownLockLimit", absent.shutdownLockLimit()),
        fields.integer("moveLimit", absent.moveLimit()),
        fields.integer("migrationLimit", absent.migrationLimit()),
        fields.integer("minMembers", absent.minMembers()));
  }

  private static FencingOptions fencing(JsonReader fields, FencingOptions absent) {
    return new FencingOptions(
        fields.word("stonithAction", FencingAction.class, absent.action()),
        fields.duration("stonithTimeout", absent.timeout()),
        fields.integer("stonithMaxAttempts", absent.maxAttempts()),
        fields.flag("concurrentFencing", absent.concurrent()),
        fields.duration("priorityFencingDelay", absent.priorityDelay()),
        fields.flag("startupFencing", absent.startup()),
        fields.word("fencing", Means.class, absent.weakest()));
  }

  private static void application(JsonWriter out, Application application) {
    out.number("version", application.version())
        .objects(RESOURCES, application.resources(), ConfigFormat::resource)
        .objectUnlessEmpty("fencing", FencingFormats.definition(application.fencing()))
        .texts("properties", application.properties())
        .textArray("withheld", application.withheld())
        .texts("refused", application.refused());
  }

  private static Application application(JsonReader fields) {
    long version = fields.number("version");
    SortedMap<String, ResourceDefinition> resources =
        fields.objects(RESOURCES, ConfigFormat::resource);
    // If an older node has declared the resource since, its definition wins: that is the one it
    // runs.
    for (String field : FORMER_FIELDS) {
      fields
          .objects(field, ConfigFormat::resource)
          .forEach((id, one) -> resources.putIfAbsent(id, one));
    }
    return new Application(
        version,
        resources,
        FencingFormats.definition(fields.objectOrNull("fencing")),
        fields.texts("properties"),
        Set.copyOf(fields.textArray("withheld")),
        fields.texts("refused"));
  }

  private static void resource(JsonWriter out, ResourceDefinition resource) {
    ResourceDefinition absent = DEFAULTS;
    out.number("priority", resource.priority(), absent.priority())
        .number("stickiness", resource.stickiness(), absent.stickiness())
        .word("targetRole", FallbackValues.known(resource.targetRole()), absent.targetRole())
        .word("role", FallbackValues.role(resource.targetRole()), Role.STARTED)
        .flag("managed", resource.managed(), absent.managed())
        .flag("maintenance", resource.maintenance(), absent.maintenance())
        .word("requires", resource.requires(), absent.requires())
        .number("migrationThreshold", resource.migrationThreshold(), absent.migrationThreshold())
        .text("failureTimeout", resource.failureTimeout(), absent.failureTimeout())
        .objectUnlessEmpty("start", operation(resource.start(), absent.start()))
        .objectUnlessEmpty("stop", operation(resource.stop(), absent.stop()))
        .array("monitors", resource.monitors(), ConfigFormat::monitor)
        .array("locations", resource.locations(), ConfigFormat::location);
    CompositionFormats.write(out, resource);
    PlacementFormats.write(out, resource);
    HandlingFormat.write(out, resource.handling());
  }

  private static ResourceDefinition resource(String id, JsonReader fields) {
    ResourceDefinition absent = DEFAULTS;
    JsonReader group = fields.objectOrNull("group");
    ClonePolicy cloning = CompositionFormats.clone(group == null ? fields : group);
    return new ResourceDefinition(
        id,
        fields.integer("priority", absent.priority()),
        fields.integer("stickiness", absent.stickiness()),
        FallbackValues.targetRole(fields, absent.targetRole()),
        fields.flag("managed", absent.managed()),
        fields.flag("maintenance", absent.maintenance()),
        fields.word("requires", Requires.class, absent.requires()),
        fields.integer("migrationThreshold", absent.migrationThreshold()),
        fields.duration("failureTimeout", absent.failureTimeout()),
        operation(fields.objectOrNull("start"), absent.start()),
        operation(fields.objectOrNull("stop"), absent.stop()),
        fields.array("monitors", ConfigFormat::monitor),
        fields.array("locations", ConfigFormat::location),
        CompositionFormats.group(group),
        cloning,
        CompositionFormats.constraints(fields),
        PlacementFormats.needs(fields),
        HandlingFormat.read(fields, cloning));
  }

  static JsonWriter operation(OperationDefinition operation, OperationDefinition absent) {
    return JsonWriter.empty()
        .text("timeout", operation.timeout(), absent.timeout())
        .word("onFail", FallbackValues.known(operation.onFail()), absent.onFail())
        .flag(FallbackValues.DEMOTES, operation.onFail() == OnFail.DEMOTE, false);
  }

  static OperationDefinition operation(@Nullable JsonReader fields, OperationDefinition absent) {
    return fields == null
        ? absent
        : new OperationDefinition(
            fields.duration("timeout", absent.timeout()),
            FallbackValues.onFail(fields, absent.onFail()));
  }

  private static void monitor(JsonWriter out, MonitorDefinition monitor) {
    out.text("interval", monitor.interval())
        .text("timeout", monitor.timeout())
        .word("onFail", FallbackValues.known(monitor.onFail()))
        .flag(FallbackValues.DEMOTES, monitor.onFail() == OnFail.DEMOTE, false)
        .word("role", monitor.role(), Role.STARTED);
  }

  private static MonitorDefinition monitor(JsonReader fields) {
    return new MonitorDefinition(
        fields.duration("interval"),
        fields.duration("timeout"),
        FallbackValues.onFail(fields, null),
        fields.word("role", Role.class, Role.STARTED));
  }

  static void location(JsonWriter out, LocationConstraint location) {
    out.text("node", location.node());
    Rule rule = location.rule();
    if (rule != null) {
      out.object(
          "rule",
          JsonWriter.empty()
              .word("join", rule.join())
              .array("expressions", rule.expressions(), ConfigFormat::expression));
    }
    out.number("score", location.score()).word("role", location.role(), Role.STARTED);
  }

  static LocationConstraint location(JsonReader fields) {
    JsonReader rule = fields.objectOrNull("rule");
    return new LocationConstraint(
        fields.textOrNull("node"),
        rule == null
            ? null
            : new Rule(
                rule.word("join", Rule.Join.class),
                rule.array("expressions", ConfigFormat::expression)),
        fields.integer("score"),
        fields.word("role", Role.class, Role.STARTED));
  }

  private static void expression(JsonWriter out, Rule.Expression expression) {
    out.text("attribute", expression.attribute())
        .word("operator", expression.operator())
        .text("value", expression.value());
  }

  private static Rule.Expression expression(JsonReader fields) {
    return new Rule.Expression(
        fields.text("attribute"),
        fields.word("operator", Rule.Operator.class),
        fields.textOrNull("value"));
  }

  private static SortedMap<String, SortedMap<String, String>> overrides(
      @Nullable JsonReader fields) {
    SortedMap<String, SortedMap<String, String>> overrides = new TreeMap<>();
    if (fields != null) {
      for (String resource : fields.names()) {
        overrides.put(resource, fields.texts(resource));
      }
    }
    return overrides;
  }
}
