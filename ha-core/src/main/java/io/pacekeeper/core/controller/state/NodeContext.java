package io.pacekeeper.core.controller.state;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.MemberDocument.LeftAlone;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.lease.HeldLease;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What all parts of a controller share: the state of this node and of its connection. */
public final class NodeContext {
  /** Where a node is between joining and leaving. */
  public enum Phase {
    /** It is joining. */
    JOINING,
    /** It waits until an administrator lets it join. */
    WAITING,
    /** It takes part. */
    JOINED,
    /** It is leaving: its resources are moved away or stopped. */
    LEAVING,
    /** It has lost its lease. It stops its resources, and then joins again as a new incarnation. */
    LOST,
    /** It has left for good. */
    FINISHED
  }

  private static final DirectivesDocument LEFT_ALONE =
      DirectivesDocument.EMPTY.withMaintenance(
          List.of(NodeDocument.unnamed()), new ChangeNote("nobody", "unreadable", Instant.EPOCH));

  public final ControllerOptions options;
  public final Outbox out;
  public final DocumentCache documents;
  public final DocumentKey leaseKey;
  public final DocumentKey memberKey;
  public final DocumentKey ordersKey;
  public final DocumentKey reportKey;

  /** The resources that the application has code for, as it declares them. */
  public final SortedMap<String, ResourceDefinition> declared = new TreeMap<>();

  /** The incarnations of this JVM that are over, and of which nothing is active any more. */
  public final Set<String> lived = new HashSet<>();

  /** Why each fencing device of this node cannot be used; empty if it can. */
  public final SortedMap<String, String> devices = new TreeMap<>();

  public final NodeAttributes attributes;

  /** The id of this JVM, which stays the same when the node joins again. */
  public final String process;

  private Phase phase = Phase.JOINING;
  private String incarnation;
  private @Nullable HeldLease lease;
  private long joinedNanos;
  private boolean releasing;
  private long declarations;
  private @Nullable String leaveReason;
  private @Nullable String obstacle;
  private @Nullable String unguarded;
  private @Nullable String notice;
  private @Nullable String decisionProblem;
  private @Nullable String restlessNotice;
  private SortedSet<String> restless = new TreeSet<>();
  private Instant wall = Instant.EPOCH;

  private boolean connected;
  private long session;
  private boolean committed;
  private boolean observes;
  private boolean readWanted;
  private boolean read;
  private boolean fresh;

  private @Nullable ConfigDocument config;
  private long configModified = -1;
  private @Nullable DirectivesDocument directives;
  private long directivesModified = -1;
  private @Nullable EffectiveResources effective;
  private Instant effectiveSince = Instant.MIN;

  public NodeContext(ControllerOptions options, Outbox out, DocumentCache documents) {
    this.options = options;
    this.out = out;
    this.documents = documents;
    this.incarnation = options.incarnations().get();
    this.process = incarnation;
    this.leaseKey = DocumentKey.lease(options.node());
    this.memberKey = DocumentKey.member(options.node());
    this.ordersKey = DocumentKey.orders(options.node());
    this.reportKey = DocumentKey.report(options.node());
    this.attributes = new NodeAttributes(options.settings().attributes());
    options.resources().forEach(definition -> declared.put(definition.id(), definition));
    options.fencing().devices().keySet().forEach(device -> devices.put(device, ""));
  }

  /** Returns the last readable configuration, or null if there never was one. */
  public @Nullable ConfigDocument config() {
    Stored stored = documents.get(DocumentKey.CONFIG);
    ConfigDocument read = stored == null ? null : stored.as(ConfigDocument.class);
    if (stored != null && read != null && stored.modified() != configModified) {
      configModified = stored.modified();
      config = read;
      effective = null;
    }
    return config;
  }

  /**
   * Returns the last readable directives of administrators. If they exist and were never readable,
   * every resource is in maintenance, so that nothing changes.
   */
  public DirectivesDocument directives() {
    Stored stored = documents.get(DocumentKey.DIRECTIVES);
    long modified = stored == null ? -1 : stored.modified();
    if (modified != directivesModified) {
      directivesModified = modified;
      DirectivesDocument read = stored == null ? null : stored.as(DirectivesDocument.class);
      directives = stored == null || read != null ? read : directives;
      effective = null;
    }
    DirectivesDocument known = directives;
    if (known != null) {
      return known;
    }
    return stored == null ? DirectivesDocument.EMPTY : LEFT_ALONE;
  }

  /**
   * Returns whether the end of this lease proves that its incarnation is dead. It always does if
   * the lease names no incarnation, because nothing else could confirm its death. If the
   * configuration is unreadable, the end of a lease proves nothing.
   */
  public boolean expiryProvesDeath(@Nullable LeaseDocument ended) {
    if (ended == null || ended.isOfNobody()) {
      return true;
    }
    ConfigDocument read = config();
    return read == null
        ? documents.get(DocumentKey.CONFIG) == null
        : read.options().fencing().isLeaseEnough();
  }

  /**
   * Returns the resources that the cluster is to run. The result depends only on the documents and
   * the time. If the clock is set back, claims that had expired are valid again.
   */
  public EffectiveResources effective() {
    ConfigDocument read = config();
    DirectivesDocument wanted = directives();
    EffectiveResources known = effective;
    if (known == null
        || wall.isBefore(effectiveSince)
        || (known.nextEnd() != null && !wall.isBefore(known.nextEnd()))) {
      known = EffectiveResources.of(read == null ? ConfigDocument.EMPTY : read, wanted, wall);
      effective = known;
      effectiveSince = wall;
    }
    return known;
  }

  /**
   * Returns the definition of a resource in the cluster, or else the one that this node declares.
   */
  public ResourceDefinition definition(String id) {
    ResourceDefinition known = effective().definitions().get(id);
    if (known == null) {
      known = declared.get(id);
    }
    return known == null ? ResourceDefinition.ofDefaults(id) : known;
  }

  public Phase phase() {
    return phase;
  }

  public void enter(Phase next) {
    phase = next;
  }

  /**
   * Returns the id of the node's current stay in the cluster: each time it joins it has another.
   */
  public String incarnation() {
    return incarnation;
  }

  /** Begins a new incarnation; nothing of the last one may be active any more. */
  public void beginIncarnation() {
    lived.add(incarnation);
    incarnation = options.incarnations().get();
  }

  public @Nullable HeldLease lease() {
    return lease;
  }

  public void setLease(@Nullable HeldLease held) {
    lease = held;
  }

  /** Returns when this incarnation joined. */
  public long joinedNanos() {
    return joinedNanos;
  }

  public void setJoinedNanos(long nanos) {
    joinedNanos = nanos;
  }

  /** Returns whether the lease is being released or has been: nothing may be started any more. */
  public boolean isReleasing() {
    return releasing;
  }

  public void setReleasing(boolean releases) {
    releasing = releases;
  }

  /** Returns how often the declared resources have changed, so that nobody has to compare them. */
  public long declarations() {
    return declarations;
  }

  public void declare(ResourceDefinition definition) {
    declared.put(definition.id(), definition);
    declarations++;
  }

  public void withdraw(String resource) {
    declared.remove(resource);
    declarations++;
  }

  /** Returns why the application wants the node to leave, or null if it does not. */
  public @Nullable String leaveReason() {
    return leaveReason;
  }

  public void setLeaveReason(String reason) {
    leaveReason = reason;
  }

  /** Returns why nothing can run on this node, or null if it can. */
  public @Nullable String obstacle() {
    return obstacle;
  }

  public void setObstacle(@Nullable String reason) {
    obstacle = reason;
  }

  /** Returns why no companion guards this node; empty if one does, null if that is not known. */
  public @Nullable String unguarded() {
    return unguarded;
  }

  public void setUnguarded(@Nullable String reason) {
    unguarded = reason;
  }

  /** Returns what the status is to say of this node, or null for nothing. */
  public @Nullable String notice() {
    String all =
        Stream.of(notice, decisionProblem, restlessNotice)
            .filter(Objects::nonNull)
            .collect(Collectors.joining("; "));
    return all.isEmpty() ? null : all;
  }

  /** Returns why this node cannot decide as the DC, or null if it can. */
  public @Nullable String decisionProblem() {
    return decisionProblem;
  }

  public void setDecisionProblem(@Nullable String problem) {
    decisionProblem = problem;
  }

  /**
   * Sets which resources this node leaves alone, as the DC, because they moved again and again.
   *
   * @param text what the status says of them, or null if there are none
   */
  public void setRestless(SortedSet<String> resources, @Nullable String text) {
    restless = new TreeSet<>(resources);
    restlessNotice = text;
  }

  /** Returns what this node leaves as it is, as the DC. */
  public LeftAlone leftAlone() {
    return decisionProblem == null && restless.isEmpty()
        ? LeftAlone.NOTHING
        : new LeftAlone(decisionProblem != null, restless);
  }

  /** Returns whether the DC says that it cannot decide, so that it moves nothing. */
  public boolean isDcUnableToDecide() {
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    if (term == null || term.incarnation().equals(incarnation)) {
      return decisionProblem != null;
    }
    MemberDocument dc = documents.get(DocumentKey.member(term.node()), MemberDocument.class);
    return dc != null && dc.incarnation().equals(term.incarnation()) && dc.leftAlone().everything();
  }

  /** Sets what is wrong with the declarations of this node, or null. */
  public void setNotice(@Nullable String problem) {
    notice = problem;
  }

  /** Returns the wall-clock time of the current step. */
  public Instant wall() {
    return wall;
  }

  public void setWall(Instant now) {
    wall = now;
  }

  public String node() {
    return options.node();
  }

  public Effect.Interest interest() {
    return new Effect.Interest(options.node(), observes, documents.wantsAllReports());
  }

  public boolean takesPart() {
    return phase == Phase.JOINED || phase == Phase.LEAVING;
  }

  /** Returns whether the term names this incarnation. */
  public boolean isDc() {
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    return term != null && term.incarnation().equals(incarnation);
  }

  /** Returns whether the cluster wants a member to take part. */
  public boolean wants(String member, MemberDocument document) {
    ConfigDocument read = config();
    return read == null || read.wants(member, document);
  }

  /**
   * Returns until when operations may begin: the end of the lease minus the time that stopping may
   * take.
   */
  public long beginUntilNanos() {
    HeldLease held = lease;
    if (held == null) {
      throw new IllegalStateException("no lease is held");
    }
    LeaseOptions terms = options.lease();
    return held.untilNanos() - terms.stopBudget().toNanos() - terms.killBudget().toNanos();
  }

  /** Returns whether the lease allows this node to start operations and to decide. */
  public boolean hasLease(Moment now) {
    HeldLease held = lease;
    return held != null && !held.lost() && now.nanos() - beginUntilNanos() < 0;
  }

  /**
   * Returns whether this node may act on what it has read: it takes part, is connected, and has a
   * lease.
   */
  public boolean mayAct(Moment now) {
    return takesPart() && connected && read && !releasing && hasLease(now);
  }

  public boolean isConnected() {
    return connected;
  }

  public long session() {
    return session;
  }

  /** The cluster layer has connected; everything that was read before may be outdated. */
  public void connect(long newSession) {
    connected = true;
    session = newSession;
    committed = false;
    waitForRead();
  }

  /** The cluster layer has lost its connection. */
  public void disconnect() {
    connected = false;
    read = false;
    fresh = false;
  }

  /** Returns whether the node reads all documents, as the DC and the first candidates do. */
  public boolean observes() {
    return observes;
  }

  public void setObserves(boolean all) {
    observes = all;
  }

  /** Returns whether a write of this node was committed since it connected. */
  public boolean hasCommitted() {
    return committed;
  }

  /** A write was committed; returns whether it is the first one since the node connected. */
  public boolean countCommit() {
    boolean first = !committed;
    committed = true;
    return first;
  }

  /**
   * A write got no clear answer and may still happen. Only a read after a later write shows whether
   * it did.
   */
  public void commitIsUncertain() {
    committed = false;
    fresh = false;
  }

  /** Returns whether the documents are to be read again as soon as possible. */
  public boolean wantsRead() {
    return readWanted;
  }

  /** Has the documents read again; what is known may be used meanwhile. */
  public void requestRead() {
    readWanted = true;
  }

  /** Has the documents read again; the DC decides nothing until then. */
  public void reread() {
    readWanted = true;
    fresh = false;
  }

  /** Has the documents read again; the node acts on none of them until then. */
  public void waitForRead() {
    reread();
    read = false;
  }

  /** The read that was wanted is about to be sent. */
  public void beginRead() {
    readWanted = false;
  }

  /**
   * A read has been answered. It is outdated if another one has been requested since it was sent.
   *
   * @param interest which documents were read
   * @param afterCommit whether a write had been committed before the read was sent
   */
  public void finishRead(Effect.Interest interest, boolean afterCommit) {
    read = interest.equals(interest()) && !readWanted;
    fresh = read && afterCommit && interest.everything();
  }

  /** Returns whether all documents of interest have been read since the node connected. */
  public boolean hasRead() {
    return read;
  }

  /** Returns whether all documents have been read after a write of this node was committed. */
  public boolean isFresh() {
    return fresh;
  }
}
