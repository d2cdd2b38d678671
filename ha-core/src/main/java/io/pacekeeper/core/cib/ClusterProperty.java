package io.pacekeeper.core.cib;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.FencingDocument.Means;
import io.pacekeeper.core.document.NoQuorumPolicy;
import java.time.Duration;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/** A cluster property that administrators can read and set. */
public final class ClusterProperty {
  private static final SortedMap<String, ClusterProperty> ALL = all();

  private final String name;
  private final String help;
  private final Function<ClusterOptions, String> reader;
  private final BiFunction<ClusterOptions, String, ClusterOptions> writer;

  private ClusterProperty(
      String name,
      String help,
      Function<ClusterOptions, String> reader,
      BiFunction<ClusterOptions, String, ClusterOptions> writer) {
    this.name = name;
    this.help = help;
    this.reader = reader;
    this.writer = writer;
  }

  /** Returns all properties, by name. */
  public static SortedMap<String, ClusterProperty> byName() {
    return ALL;
  }

  /**
   * Returns the one of this name.
   *
   * @throws IllegalArgumentException if there is none, with those that there are
   */
  public static ClusterProperty of(String name) {
    ClusterProperty property = ALL.get(name);
    if (name.equals("stonith-enabled")) {
      throw new IllegalArgumentException(
          "there is no stonith-enabled, so leave it out: a lost node is always fenced, and without a device the resources of its agents wait for pk fence confirm");
    }
    if (name.equals("stonith-watchdog-timeout")) {
      throw new IllegalArgumentException(
          "there is no stonith-watchdog-timeout, so leave it out: Java services end with the lease of their node, and for agents use pk fence device create");
    }
    if (property == null) {
      throw new IllegalArgumentException(
          "unknown property " + name + "; known properties: " + String.join(", ", ALL.keySet()));
    }
    return property;
  }

  /** Returns the properties that differ from their default, with their values. */
  public static SortedMap<String, String> changed(ClusterOptions options) {
    SortedMap<String, String> changed = new TreeMap<>();
    ALL.forEach((name, property) -> {
      if (!property.value(options).equals(property.defaultValue())) {
        changed.put(name, property.value(options));
      }
    });
    return changed;
  }

  /** Returns the name, which is Pacemaker's if there is one. */
  public String name() {
    return name;
  }

  /** Returns a description of one or two sentences. */
  public String help() {
    return help;
  }

  /** Returns its value among these options. */
  public String value(ClusterOptions options) {
    return reader.apply(options);
  }

  /** Returns the default value. */
  public String defaultValue() {
    return value(ClusterOptions.DEFAULTS);
  }

  /**
   * Returns these options with another value of it.
   *
   * @throws IllegalArgumentException if it cannot have that value, with what it must be
   */
  public ClusterOptions set(ClusterOptions options, String value) {
    try {
      return writer.apply(options, value);
    } catch (IllegalArgumentException wrong) {
      throw new IllegalArgumentException(
          "invalid value %s=%s: %s".formatted(name, value, wrong.getMessage()), wrong);
    }
  }

  /** Returns these options with its default. */
  public ClusterOptions unset(ClusterOptions options) {
    return set(options, defaultValue());
  }

  private static SortedMap<String, ClusterProperty> all() {
    SortedMap<String, ClusterProperty> all = new TreeMap<>();
    addBehaviour(all);
    addFencing(all);
    addTransition(all);
    PlacementProperties.addTo(all);
    return ImmutableSortedMap.copyOfSorted(all);
  }

  static void add(
      SortedMap<String, ClusterProperty> all,
      String name,
      String help,
      Function<ClusterOptions, String> reader,
      BiConsumer<EditedOptions, String> writer) {
    all.put(
        name,
        new ClusterProperty(
            name,
            help,
            reader,
            (options, value) -> {
              EditedOptions edited = new EditedOptions(options);
              writer.accept(edited, value);
              return edited.build();
            }));
  }

  private static void addBehaviour(SortedMap<String, ClusterProperty> all) {
    add(
        all,
        "symmetric-cluster",
        "Whether resources may run on every node. If false, they run only on nodes that a "
            + "location constraint allows.",
        options -> Boolean.toString(options.symmetricCluster()),
        (edited, value) -> edited.symmetricCluster = AttributeValue.flag(value));
    add(
        all,
        "maintenance-mode",
        "Whether the cluster leaves all resources alone: it does not start, stop or monitor "
            + "them. See also pk maintenance, which records who wants this and until when.",
        options -> Boolean.toString(options.maintenanceMode()),
        (edited, value) -> edited.maintenanceMode = AttributeValue.flag(value));
    add(
        all,
        "stop-all-resources",
        "Whether all resources are stopped.",
        options -> Boolean.toString(options.stopAllResources()),
        (edited, value) -> edited.stopAllResources = AttributeValue.flag(value));
    add(
        all,
        "start-failure-is-fatal",
        "Whether a failed start bans the resource from that node until it is cleaned up. auto is "
            + "like true, but a Java service is tried again when no other node is left.",
        options ->
            options.startFailureIsFatal() && !options.startFailureIsFinal()
                ? "auto"
                : Boolean.toString(options.startFailureIsFatal()),
        EditedOptions::startFailure);
    add(
        all,
        "max-lease",
        "The assumed duration of a lease that was deleted or cannot be read. It cannot be "
            + "shorter than the lease of a running node, and no node can join with a longer "
            + "lease.",
        options -> AttributeValue.durationOf(options.maxLease()),
        (edited, value) -> edited.maxLease = positive(value));
    add(
        all,
        "no-quorum-policy",
        "What a node does before its lease ends because it has lost its connection: stop, "
            + "demote, suicide, freeze or ignore. Resources that may run only once are stopped in "
            + "any case.",
        options -> AttributeValue.wordOf(options.noQuorumPolicy()),
        (edited, value) ->
            edited.noQuorumPolicy = AttributeValue.word(NoQuorumPolicy.class, value));
    add(
        all,
        "cluster-delay",
        "How long a node that renews its lease may take to answer, in addition to the "
            + "longest start and stop that it could be running, before its lease is ended.",
        options -> AttributeValue.durationOf(options.clusterDelay()),
        (edited, value) -> edited.clusterDelay = AttributeValue.duration(value));
    add(
        all,
        "history-limit",
        "How many entries the history keeps, 1 to " + ClusterOptions.MAX_HISTORY + ".",
        options -> Integer.toString(options.historyLimit()),
        (edited, value) -> edited.historyLimit = AttributeValue.number(value));
  }

  private static FencingAction fencingAction(String value) {
    return switch (value.trim().toLowerCase(Locale.ROOT)) {
      case "reboot" -> FencingAction.REBOOT;
      case "off", "poweroff" -> FencingAction.OFF;
      default ->
          throw new IllegalArgumentException("stonith-action is off or reboot, not " + value);
    };
  }

  private static void addFencing(SortedMap<String, ClusterProperty> all) {
    add(
        all,
        "stonith-action",
        "What a fencing device does to the host of a node: reboot or off.",
        options -> AttributeValue.wordOf(options.fencing().action()),
        (edited, value) -> edited.fencingAction = fencingAction(value));
    add(
        all,
        "stonith-timeout",
        "The timeout of a fencing device at each level whose definition has none.",
        options -> AttributeValue.durationOf(options.fencing().timeout()),
        (edited, value) -> edited.fencingTimeout = positive(value));
    add(
        all,
        "stonith-max-attempts",
        "The number of rounds through all levels after which fencing of a node is retried "
            + "less often.",
        options -> Integer.toString(options.fencing().maxAttempts()),
        (edited, value) -> edited.fencingAttempts = AttributeValue.number(value));
    add(
        all,
        "concurrent-fencing",
        "Whether several nodes can be fenced at the same time.",
        options -> Boolean.toString(options.fencing().concurrent()),
        (edited, value) -> edited.concurrentFencing = AttributeValue.flag(value));
    add(
        all,
        "priority-fencing-delay",
        "The additional delay before the node with the most important resources is fenced, "
            + "if at least half of the nodes are lost.",
        options -> AttributeValue.durationOf(options.fencing().priorityDelay()),
        (edited, value) -> edited.priorityFencingDelay = AttributeValue.duration(value));
    add(
        all,
        "startup-fencing",
        "Whether to fence nodes that have not been seen since the cluster started.",
        options -> Boolean.toString(options.fencing().startup()),
        (edited, value) -> edited.startupFencing = AttributeValue.flag(value));
    add(
        all,
        "fencing",
        "The weakest confirmation that counts as fencing a node: lease, or companion "
            + "where hosts can be suspended, because the end of a lease proves nothing there.",
        options -> AttributeValue.wordOf(options.fencing().weakest()),
        (edited, value) -> edited.weakest = AttributeValue.word(Means.class, value));
  }

  private static void addTransition(SortedMap<String, ClusterProperty> all) {
    add(
        all,
        "batch-limit",
        "The maximum number of unfinished actions in the cluster; 0 for no limit.",
        options -> Integer.toString(options.transition().batchLimit()),
        (edited, value) -> edited.transition.batchLimit = AttributeValue.number(value));
    add(
        all,
        "node-action-limit",
        "The maximum number of unfinished actions on one node; 0 for no limit.",
        options -> Integer.toString(options.transition().nodeActionLimit()),
        (edited, value) -> edited.transition.nodeActionLimit = AttributeValue.number(value));
    add(
        all,
        "shutdown-lock",
        "Whether the resources of a node that leaves stay stopped until it comes back, "
            + "instead of moving. Clones are not affected.",
        options -> Boolean.toString(options.transition().shutdownLock()),
        (edited, value) -> edited.transition.shutdownLock = AttributeValue.flag(value));
    add(
        all,
        "shutdown-lock-limit",
        "The maximum time that such resources wait for their node, in whole seconds; 0 for "
            + "no limit.",
        options -> AttributeValue.durationOf(options.transition().shutdownLockLimit()),
        (edited, value) -> edited.transition.shutdownLockLimit = AttributeValue.duration(value));
    add(
        all,
        "move-limit",
        "How often a resource may be stopped or demoted on the same node within an hour while "
            + "nothing fails or is changed. Then it is left as it is until something changes. 0 "
            + "for no limit.",
        options -> Integer.toString(options.transition().moveLimit()),
        (edited, value) -> edited.transition.moveLimit = AttributeValue.number(value));
    add(
        all,
        "migration-limit",
        "The maximum number of live migrations to or from one node at a time; 0 for no limit.",
        options -> Integer.toString(options.transition().migrationLimit()),
        (edited, value) -> edited.transition.migrationLimit = AttributeValue.number(value));
    add(
        all,
        "min-members",
        "How many nodes must be online for a resource to start, also after a failure. With "
            + "fewer, active resources keep running.",
        options -> Integer.toString(options.transition().minMembers()),
        (edited, value) -> edited.transition.minMembers = AttributeValue.number(value));
  }

  private static Duration positive(String value) {
    Duration duration = AttributeValue.duration(value);
    if (!duration.isPositive()) {
      throw new IllegalArgumentException("it must be longer than zero");
    }
    return duration;
  }
}
