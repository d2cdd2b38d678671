package io.pacekeeper.core.controller.dc;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.Agreement;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.cib.Overrides;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.roster.AbandonedReleases;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.node.Documents;
import io.pacekeeper.core.protocol.FeatureSet;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Puts in force what all nodes {@linkplain Agreement agree} on, and drops the resources that none
 * declares any more once they are stopped everywhere.
 */
final class DeclarationUpdate {
  /**
   * How long an undeclared resource stays as it is if others depend on it, or other hosts run its
   * agent. A node that has just been restarted may be about to add it again.
   */
  private static final long GRACE = Duration.ofSeconds(30).toNanos();

  private final NodeIdentity self;
  private final Documents documents;
  private final AbandonedReleases abandoned = new AbandonedReleases();

  /** The transactions that wrote the documents from which the agreement was made. */
  private List<Long> basis = List.of();

  private @Nullable Agreement agreement;
  private boolean inForce;

  /** When the grace of each undeclared resource ends. */
  private final Map<String, Long> graceEnds = new HashMap<>();

  private long wakeAtNanos = Long.MAX_VALUE;

  DeclarationUpdate(NodeIdentity self, Documents documents) {
    this.self = self;
    this.documents = documents;
  }

  /** Returns the steps that change the configuration; none if it is as it should be. */
  @SuppressWarnings("JdkObsolete") // The configuration takes a SortedMap.
  List<Transaction.Step> steps(SortedMap<String, NodeTracker.Entry> nodes, Moment now) {
    wakeAtNanos = Long.MAX_VALUE;
    Stored stored = documents.get(DocumentKey.CONFIG);
    ConfigDocument config = stored == null ? null : stored.as(ConfigDocument.class);
    if (stored == null || config == null || config.featureSet() < FeatureSet.UNATTENDED) {
      return List.of();
    }
    SortedMap<String, Application> lowered = abandoned.advance(documents, config, now);
    wakeAtNanos = abandoned.wakeAtNanos();
    if (!lowered.isEmpty()) {
      String what =
          "runs the services of an older version of %s again, because all newer nodes are down"
              .formatted(String.join(", ", lowered.keySet()));
      config.applications().forEach(lowered::putIfAbsent);
      return List.of(write(stored, config, lowered, what, now));
    }
    List<Stored> declared = declarations(nodes);
    if (declared == null) {
      return List.of();
    }
    Agreement agreed = agreement(stored, config, declared, now);
    if (inForce && agreed.undeclared().isEmpty()) {
      return List.of();
    }
    SortedMap<String, Application> next = new TreeMap<>(agreed.applications());
    Set<String> kept = possiblyActive(nodes);
    Set<String> waiting = Maps.filterValues(graceEnds, end -> now.nanos() - end < 0).keySet();
    if (!waiting.isEmpty()) {
      kept.addAll(Sets.intersection(waiting, agreed.needed()));
    }
    for (long end : Maps.filterKeys(graceEnds, waiting::contains).values()) {
      wakeAtNanos = WakeTimes.earlier(wakeAtNanos, end);
    }
    agreed
        .undeclared()
        .forEach(
            (name, ids) ->
                next.computeIfPresent(
                    name,
                    (same, application) ->
                        stopping(application, Sets.difference(ids, waiting))
                            .without(Sets.difference(ids, kept))));
    if (next.equals(config.applications())) {
      return List.of();
    }
    List<Transaction.Step> steps = new ArrayList<>();
    declared.forEach(one -> steps.add(new Transaction.Check(one.key(), one.version())));
    steps.add(write(stored, config, next, describe(config, next), now));
    return steps;
  }

  private Transaction.Step write(
      Stored stored,
      ConfigDocument config,
      SortedMap<String, Application> next,
      String what,
      Moment now) {
    ChangeNote note = new ChangeNote(self.node(), "the DC", now.wall(), self.node(), what);
    return new Transaction.Set(
        DocumentKey.CONFIG, stored.version(), DeclaredProperties.apply(config, next).with(note));
  }

  /** Returns what each node that has ever joined declares, or null if that is unknown for one. */
  private @Nullable List<Stored> declarations(SortedMap<String, NodeTracker.Entry> nodes) {
    List<Stored> declared = new ArrayList<>();
    for (Map.Entry<String, NodeTracker.Entry> node : nodes.entrySet()) {
      if (!node.getValue().reading().ended() || documents.has(DocumentKey.report(node.getKey()))) {
        Stored stored = documents.get(DocumentKey.declared(node.getKey()));
        if (stored == null || stored.document() == null) {
          return null;
        }
        declared.add(stored);
      }
    }
    return declared;
  }

  private Agreement agreement(
      Stored stored, ConfigDocument config, List<Stored> declared, Moment now) {
    List<Long> read = new ArrayList<>(List.of(stored.modified()));
    declared.forEach(one -> read.add(one.modified()));
    Agreement before = agreement;
    if (before != null && read.equals(basis)) {
      return before;
    }
    // Nodes of one release share one document, which has to be looked at only once.
    Set<DeclaredDocument> distinct = Sets.newIdentityHashSet();
    Agreement agreed =
        Agreement.of(
            config,
            declared.stream()
                .map(one -> Objects.requireNonNull(one.as(DeclaredDocument.class)))
                .filter(distinct::add)
                .toList());
    Set<String> undeclared = new HashSet<>();
    agreed.undeclared().values().forEach(undeclared::addAll);
    graceEnds.keySet().retainAll(undeclared);
    undeclared.forEach(id -> graceEnds.putIfAbsent(id, now.nanos() + GRACE));
    basis = read;
    agreement = agreed;
    inForce = agreed.applications().equals(config.applications());
    return agreed;
  }

  private static Set<String> possiblyActive(SortedMap<String, NodeTracker.Entry> nodes) {
    Set<String> active = new HashSet<>();
    for (NodeTracker.Entry entry : nodes.values()) {
      entry
          .facts()
          .resources()
          .forEach(
              (name, state) -> {
                if (state.phase().isPossiblyActive()) {
                  active.add(InstanceName.resource(name));
                }
              });
    }
    return active;
  }

  /** Java services stop because no node has their code, but other hosts can run an agent. */
  private static Application stopping(Application application, Set<String> ids) {
    SortedMap<String, ResourceDefinition> resources = new TreeMap<>(application.resources());
    for (String id : ids) {
      ResourceDefinition definition = Objects.requireNonNull(resources.get(id));
      if (definition.agent() != null) {
        resources.put(id, Overrides.apply(definition, "target-role", "Stopped"));
      }
    }
    return new Application(
        application.version(), resources, application.fencing(), application.properties());
  }

  private static String describe(ConfigDocument config, SortedMap<String, Application> next) {
    List<String> names = new ArrayList<>();
    config
        .applications()
        .forEach(
            (name, before) -> {
              if (!before.equals(next.get(name))) {
                names.add(name);
              }
            });
    return "takes over what all nodes declare for application " + String.join(", ", names);
  }

  long wakeAtNanos() {
    return wakeAtNanos;
  }
}
