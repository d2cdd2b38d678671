package io.pacekeeper.core.controller.dc.declarations;

import com.google.common.base.Equivalence;
import com.google.common.collect.Maps;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.dc.nodes.NodeTracker;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DeclaredKinds;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.node.SparedResources;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.release.Declaration;
import io.pacekeeper.core.release.Declaration.Presence;
import io.pacekeeper.core.release.InForce;
import io.pacekeeper.core.release.ReleaseNote;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Puts a release in force, by copying its declarations into the document {@code config}. {@link
 * InForce} chooses the release among those that the nodes declare. For that choice, this class
 * tracks how long each node has been down, and how long each resource has gone without a node that
 * declares it.
 *
 * <p>The write also checks the version of each {@code declared/<node>}, so it fails if a node has
 * changed its declarations since they were read.
 *
 * <p>See {@code docs/design/deployments.md#one-release-is-in-force}.
 */
public final class DeclarationUpdate {
  /** How long a node may take to restart, and to declare its services again. */
  static final long GRACE = Duration.ofSeconds(30).toNanos();

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final CheckpointSurvey checkpoints;

  /** When each node that is down counts as lost. */
  private final Map<String, Long> absenceEnds = new HashMap<>();

  /** When the grace of each undeclared resource ends. */
  private final Map<String, Long> graceEnds = new HashMap<>();

  /** What was read when nothing was left to do. */
  private List<Seen> settled = List.of();

  /** What was read for the last steps. */
  private List<Seen> proposed = List.of();

  private long wakeAtNanos = Long.MAX_VALUE;

  /** A version of a document, and the state of its node. */
  private record Seen(long modified, Presence presence, boolean mayBeActive) {}

  public DeclarationUpdate(
      NodeIdentity self, ClusterDocuments documents, Outbox out, Runnable onNews) {
    this.self = self;
    this.documents = documents;
    this.checkpoints = new CheckpointSurvey(documents, out, onNews);
  }

  /**
   * Returns the steps that change the configuration; none if it is as it should be.
   *
   * @param refused whether the store has refused the last steps, so that they are not sent again
   */
  public List<Transaction.Step> steps(
      SortedMap<String, NodeTracker.Entry> nodes, boolean refused, Moment now) {
    wakeAtNanos = Long.MAX_VALUE;
    settled = refused ? proposed : settled;
    Stored stored = documents.get(DocumentKey.CONFIG);
    ConfigDocument config = stored == null ? null : stored.as(ConfigDocument.class);
    if (stored == null || config == null) {
      return List.of();
    }
    List<Transaction.Step> steps = new ArrayList<>();
    SortedMap<Long, List<Declaration>> byAge = new TreeMap<>();
    List<Seen> seen = new ArrayList<>(List.of(new Seen(stored.modified(), Presence.UP, true)));
    absenceEnds.keySet().retainAll(nodes.keySet());
    nodes.forEach((node, entry) -> {
      if (isListed(documents, node, entry)) {
        Stored declared = documents.get(DocumentKey.declared(node));
        Declaration one = declaration(node, entry, declared, now);
        long modified = declared == null ? 0 : declared.modified();
        byAge.computeIfAbsent(modified, age -> new ArrayList<>()).add(one);
        seen.add(new Seen(modified, one.presence(), one.mayBeActive()));
        if (declared != null) {
          steps.add(new Transaction.Check(declared.key(), declared.version()));
        }
      }
    });
    if (seen.equals(settled)) {
      return List.of();
    }
    Set<String> overdue = Maps.filterValues(graceEnds, end -> now.nanos() - end >= 0).keySet();
    Set<String> active = possiblyActive(nodes.values());
    nodes.keySet().forEach(node -> active.addAll(SparedResources.on(documents, node, config)));
    InForce next =
        InForce.of(
            config,
            distinct(byAge.values().stream().flatMap(List::stream).toList()),
            active,
            groupsLeftAlone(),
            overdue,
            checkpoints.current(now));
    if (next.usesCheckpoints()) {
      if (!checkpoints.isAnswered(now)) {
        checkpoints.ask();
        return List.of();
      }
      wakeAtNanos = WakeTimes.earlier(wakeAtNanos, checkpoints.endNanos());
    }
    graceEnds.keySet().retainAll(next.undeclared());
    next.undeclared().forEach(id -> isOver(graceEnds, id, now));
    if (next.applications().equals(config.applications())) {
      settled = next.waits() || next.usesCheckpoints() ? List.of() : seen;
      return List.of();
    }
    proposed = seen;
    String what = ReleaseNote.of(config.applications(), next.applications());
    ChangeNote note = new ChangeNote(self.node(), "the DC", now.wall(), self.node(), what);
    ConfigDocument changed = DeclaredProperties.apply(config, next.applications()).with(note);
    steps.add(new Transaction.Set(DocumentKey.CONFIG, stored.version(), changed));
    return steps;
  }

  /** Returns whether the declarations of a node count, although it may be down. */
  static boolean isListed(ClusterDocuments documents, String node, NodeTracker.Entry entry) {
    return !entry.reading().ended() || documents.has(DocumentKey.report(node));
  }

  private Declaration declaration(
      String node, NodeTracker.Entry entry, @Nullable Stored stored, Moment now) {
    DeclaredDocument declared = stored == null ? null : stored.as(DeclaredDocument.class);
    Membership membership = entry.facts().membership();
    if (entry.reading().ended() || entry.lapsed()) {
      Presence presence = isOver(absenceEnds, node, now) ? Presence.LOST : Presence.AWAY;
      return new Declaration(declared, presence, membership != Membership.OFFLINE);
    }
    absenceEnds.remove(node);
    MemberDocument member = entry.facts().member();
    DeclaredKinds kinds = member == null ? null : member.kinds();
    // A JVM that has just joined finds the declarations of the former one there.
    boolean outdated =
        declared != null && kinds != null && kinds.version() != declared.declarations().version();
    if (membership != Membership.ONLINE || outdated) {
      return new Declaration(declared, Presence.AWAY, true);
    }
    boolean idle = IdleNodes.isIdle(entry.facts(), declared, documents);
    return new Declaration(declared, idle ? Presence.IDLE : Presence.UP, true);
  }

  /** Returns whether a grace is over. It begins with the first call. */
  private boolean isOver(Map<String, Long> ends, String name, Moment now) {
    long end = ends.computeIfAbsent(name, any -> now.nanos() + GRACE);
    if (now.nanos() - end >= 0) {
      return true;
    }
    wakeAtNanos = WakeTimes.earlier(wakeAtNanos, end);
    return false;
  }

  /** Nodes of one release share one document, which has to be looked at only once. */
  private static List<Declaration> distinct(Collection<Declaration> all) {
    Map<List<Object>, Declaration> first = new LinkedHashMap<>();
    for (Declaration one : all) {
      first.putIfAbsent(
          List.of(Equivalence.identity().wrap(one.document()), one.presence(), one.mayBeActive()),
          one);
    }
    return List.copyOf(first.values());
  }

  private static Set<String> possiblyActive(Collection<NodeTracker.Entry> nodes) {
    Set<String> active = new HashSet<>();
    for (NodeTracker.Entry entry : nodes) {
      entry
          .facts()
          .resources()
          .forEach((name, state) -> {
            if (state.phase().isPossiblyActive()) {
              active.add(InstanceName.resource(name));
            }
          });
    }
    return active;
  }

  private Set<String> groupsLeftAlone() {
    Map<String, Boolean> leftAlone = new HashMap<>();
    for (ResourceDefinition one : documents.effective().definitions().values()) {
      GroupMembership group = one.group();
      if (group != null) {
        leftAlone.merge(group.name(), one.maintenance() || !one.managed(), Boolean::logicalAnd);
      }
    }
    return Maps.filterValues(leftAlone, Boolean::booleanValue).keySet();
  }

  public long wakeAtNanos() {
    return wakeAtNanos;
  }
}
