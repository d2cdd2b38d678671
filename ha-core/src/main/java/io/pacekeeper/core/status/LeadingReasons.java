package io.pacekeeper.core.status;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.api.internal.StoredText;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.GroupSettings;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.constraint.Edge.Act;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.NotedMove;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.policy.explain.Cause;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.explain.Summary;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Builds the first sentences of a resource's explanation: who has requested what, when and why, as
 * in "ann disabled ledger at 2026-03-01T02:00:00Z: new schema." If the cluster has moved the
 * resource by itself, the sentences say why.
 *
 * <p>This information comes from the stored documents, because the scheduler sees only a target
 * role or a score. A {@link Claim}, such as a request to stop, names its owner. But the author of a
 * move or ban is recorded only in the list of recent changes, and is unknown once that entry has
 * been dropped.
 */
final class LeadingReasons {
  private static final int MAX_SENTENCES = 5;
  private static final String FORGOTTEN = " The history no longer says who, or when.";

  private final DocumentSet documents;
  private final DirectivesDocument directives;
  private final GroupSettings groups;
  private final Cib cib;
  private final Instant now;
  private final String name;
  private final String id;
  private final ResourceDefinition definition;
  private final @Nullable Arrival arrival;

  /** The names under which an operator may have moved or banned this resource or its group. */
  private final Set<String> names = new HashSet<>();

  private final List<String> sentences = new ArrayList<>();

  /** The nodes that the sentences already name as unavailable to the resource. */
  private final Set<String> avoided = new HashSet<>();

  private boolean stopped;

  /** Whether a requested stop keeps the resource from running, whatever the nodes could take. */
  private final boolean unwanted;

  private boolean moved;

  LeadingReasons(DocumentSet documents, GroupSettings groups, Cib cib, String name, Instant now) {
    this.documents = documents;
    this.directives =
        Objects.requireNonNullElse(
            documents.get(DocumentKey.DIRECTIVES, DirectivesDocument.class),
            DirectivesDocument.EMPTY);
    this.groups = groups;
    this.cib = cib;
    this.now = now;
    this.name = name;
    this.id = InstanceName.resource(name);
    this.definition = Objects.requireNonNull(cib.resources().get(id));
    this.arrival = definition.isAnonymousClone() ? null : Arrival.of(documents, cib, name);
    String group = groups.groupOf(id);
    List<String> unit = new ArrayList<>(group == null ? List.of(id) : groups.members(group));
    unit.add(group == null ? id : group);
    for (String one : unit) {
      names.addAll(List.of(one, one + "-clone", one + name.substring(id.length())));
    }

    this.unwanted =
        definition.targetRole() == TargetRole.STOPPED || new RequestedStops(cib).source(id) != null;

    addStops();
    addClaims(directives.maintenance(), "put the cluster in maintenance");
    addClaimsOn(directives.resourceMaintenance(), id, "put %s in maintenance", "");
    addMove();
    addBans();
    cib.nodes().values().forEach(this::addClaimsOnNode);
    addArrival();
  }

  boolean isEmpty() {
    return sentences.isEmpty();
  }

  /**
   * Returns these sentences followed by the scheduler's summary. Removes the reasons from the
   * summary that the sentences already give.
   */
  String before(Summary summary) {
    List<String> all =
        new ArrayList<>(sentences.subList(0, Math.min(MAX_SENTENCES, sentences.size())));
    if (sentences.size() > MAX_SENTENCES) {
      all.add("Further reasons: " + (sentences.size() - MAX_SENTENCES) + ".");
    }
    Summary rest = stopped ? summary.without(Cause.Kind.DISABLED) : summary;
    all.add((moved ? rest.without(Cause.Kind.HIGHER_SCORE) : rest).words() + ".");
    return String.join(" ", all);
  }

  /**
   * Adds a sentence on who has disabled the resource. If the resource itself is enabled, says who
   * has disabled a resource that it needs.
   */
  private void addStops() {
    if (definition.targetRole() == TargetRole.STOPPED) {
      addStopsOf(id, "");
      stopped = !sentences.isEmpty();
      return;
    }
    List<Act> asked =
        cib.resources().keySet().stream()
            .filter(one -> Claim.anyHolds(groups.claims(directives.stopped(), one), now))
            .map(one -> Act.reaching(one, false))
            .toList();
    String needed = new RequestedStops(cib, asked).source(id);
    if (needed != null) {
      addStopsOf(needed, ", which " + id + " needs,");
    }
  }

  private void addStopsOf(String resource, String remark) {
    boolean job = Objects.requireNonNull(cib.resources().get(resource)).handling().job();
    addClaimsOn(directives.stopped(), resource, job ? "paused %s" : "disabled %s", remark);
  }

  private void addClaimsOn(
      SortedMap<String, List<Claim>> stored, String resource, String deed, String remark) {
    for (Claim claim : Claim.holding(groups.claims(stored, resource), now)) {
      boolean own = DirectivesDocument.of(stored, resource).contains(claim);
      String subject = called(own ? resource : String.valueOf(groups.groupOf(resource))) + remark;
      if (claim.isOfRestart()) {
        String owner = claim.owner().substring(Claim.RESTART.length());
        add(owner + " began a restart of " + subject + at(claim.since()));
      } else {
        addClaims(List.of(claim), deed.formatted(subject));
      }
    }
  }

  /** Adds a sentence for each unexpired claim, and returns whether there was any. */
  private boolean addClaims(List<Claim> claims, String deed) {
    for (Claim claim : Claim.holding(claims, now)) {
      String why = claim.reason().isEmpty() ? "" : ": " + claim.reason();
      add(claim.owner() + " " + deed + at(claim.since()) + until(", ", claim.until()) + why);
    }
    return Claim.anyHolds(claims, now);
  }

  private List<ResourceLocation> locations() {
    return directives.locations().stream()
        .filter(one -> one.holds(now) && names.contains(one.resource()))
        .toList();
  }

  /**
   * Adds a sentence for each move that an operator has requested and that is still in force. If
   * there is none, describes the last finished move, provided that the resource has stayed on that
   * move's target node since.
   */
  private void addMove() {
    NotedMove last = NotedMove.last(directives.changes(), names);
    for (ResourceLocation move : locations()) {
      if (move.location().score() > 0) {
        moved = true;
        String node = String.valueOf(move.location().node());
        boolean promoted = move.location().role() == Role.PROMOTED;
        String lasts = ", and that stays in force" + until(" ", move.until());
        sentences.add(
            last != null && last.node().equals(node)
                ? describe(last) + lasts + "."
                : "Somebody " + deed(move.resource(), node, promoted) + lasts + "." + FORGOTTEN);
      }
    }
    Instant since = last == null ? null : since(last.node(), last.promoted());
    if (!moved && last != null && since != null && last.hasLasted(since)) {
      moved = true;
      add(describe(last));
    }
  }

  private String describe(NotedMove move) {
    String deed = deed(move.name(), move.node(), move.promoted());
    return move.note().by() + " " + deed + at(move.note().at());
  }

  private String deed(String subject, String node, boolean promoted) {
    String what = (promoted ? "the primary of " : "") + withGroup(subject);
    return (since(node, promoted) == null ? "asked to move " : "moved ") + what + " to " + node;
  }

  /**
   * Returns since when the resource has been active on a node. Returns null if it is not active
   * there, or if {@code promoted} is true and it is not the primary there.
   */
  private @Nullable Instant since(String node, boolean promoted) {
    NodeState there = cib.nodes().get(node);
    ResourceState state = there == null ? null : there.resource(name);
    return state == null
            || state.phase() != ResourceState.Phase.STARTED
            || (promoted && state.promotion().stage() != Stage.PROMOTED)
        ? null
        : state.since();
  }

  private void addBans() {
    for (ResourceLocation ban : locations()) {
      // Skip bans from promotion, because those are only a step of a switchover.
      if (ban.location().score() < 0 && ban.location().role() != Role.PROMOTED) {
        String node = String.valueOf(ban.location().node());
        Set<String> texts =
            Set.of(
                StoredText.ban(ban.resource(), node),
                StoredText.ban(ban.resource() + "-clone", node));
        ChangeNote note = last(directives.changes(), one -> texts.contains("" + one.what()));
        String deed = " banned " + withGroup(ban.resource()) + " from " + node;
        String end = until(", ", ban.until()) + ".";
        sentences.add(
            note == null
                ? "Somebody" + deed + end + FORGOTTEN
                : note.by() + deed + at(note.at()) + end);
        avoided.add(node);
      }
    }
  }

  /**
   * Adds sentences on who has put a node in maintenance or standby, if that affects this resource.
   */
  private void addClaimsOnNode(NodeState node) {
    NodeDocument settings = settings(node.name());
    boolean there = node.resource(name).phase().isPossiblyActive();

    if (there || (!unwanted && node.agents().contains(id))) {
      Predicate<Claim> bears = claim -> there || mayHaveKeptAway(claim, node.name());
      addClaims(
          settings.maintenance().stream().filter(bears).toList(),
          "put " + node.name() + " in maintenance");
      if (addClaims(settings.standby().stream().filter(bears).toList(), standby(node.name()))) {
        avoided.add(node.name());
      }
    }
  }

  /**
   * Returns whether the request for a node's standby or maintenance may be the reason why the
   * resource runs elsewhere. The request cannot be the reason if the resource was already on its
   * current node when the request was made.
   */
  private boolean mayHaveKeptAway(Claim claim, String node) {
    if (arrival == null) {
      return true;
    }
    return !moved
        && (arrival.from() == null
            ? arrival.mayFollow(claim.since())
            : node.equals(arrival.from()));
  }

  /**
   * Adds a sentence on why the cluster moved the resource to its current node, unless an earlier
   * sentence already explains that.
   */
  private void addArrival() {
    Arrival came = arrival;
    String from = came == null ? null : came.from();
    if (came == null || from == null || moved || stopped || avoided.contains(from)) {
      return;
    }
    String move = "%s moved from %s to %s%s".formatted(name, from, came.node(), at(came.since()));
    add(move + ". The reason then: " + came.reason());
  }

  private NodeDocument settings(String node) {
    return Objects.requireNonNullElse(
        documents.get(DocumentKey.node(node), NodeDocument.class), NodeDocument.EMPTY);
  }

  private static @Nullable ChangeNote last(List<ChangeNote> notes, Predicate<ChangeNote> which) {
    return notes.stream().filter(which).reduce((earlier, later) -> later).orElse(null);
  }

  private static String standby(String node) {
    return "put " + node + " in standby";
  }

  private String called(String subject) {
    return groups.names().contains(InstanceName.resource(subject))
        ? "the group " + subject
        : subject;
  }

  /**
   * Returns how a sentence names {@code subject}, the resource that an operator has moved or
   * banned. If that is another member of this resource's group, the group is named too, because a
   * group's members move together.
   */
  private String withGroup(String subject) {
    String group = groups.groupOf(InstanceName.resource(subject));
    return group == null || InstanceName.isOf(name, subject)
        ? called(subject)
        : subject + " with its group " + group;
  }

  private void add(String sentence) {
    sentences.add(sentence.matches("(?s).*[.!?]") ? sentence : sentence + ".");
  }

  /**
   * Returns " at" and the time, or nothing for a claim that an older version stored without a time.
   */
  private static String at(Instant time) {
    return time.equals(Instant.EPOCH) ? "" : " at " + time.truncatedTo(ChronoUnit.SECONDS);
  }

  private static String until(String separator, @Nullable Instant end) {
    return end == null ? "" : separator + "until " + end.truncatedTo(ChronoUnit.SECONDS);
  }
}
