package io.pacekeeper.core.controller.state;

import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NoQuorumPolicy;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.node.Documents;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The documents that this node has read, and the configuration that follows from them. */
public final class ClusterDocuments implements Documents {
  private static final DirectivesDocument LEFT_ALONE =
      DirectivesDocument.EMPTY.withMaintenance(
          List.of(NodeDocument.unnamed()), new ChangeNote("nobody", "unreadable", Instant.EPOCH));

  private final DocumentCache cache;
  private Instant wall = Instant.EPOCH;
  private @Nullable ConfigDocument config;
  private long configModified = -1;
  private @Nullable DirectivesDocument directives;
  private long directivesModified = -1;
  private @Nullable EffectiveResources effective;
  private Instant effectiveSince = Instant.MIN;

  public ClusterDocuments(DocumentCache cache) {
    this.cache = cache;
  }

  @Override
  public @Nullable Stored get(DocumentKey key) {
    return cache.get(key);
  }

  @Override
  public List<Stored> all(Kind kind) {
    return cache.all(kind);
  }

  /** Returns every document. */
  public List<Stored> all() {
    return cache.all();
  }

  /** Returns the documents as they are now, whatever is read later. */
  public Documents copy() {
    return cache.copy();
  }

  /** Returns the last readable configuration, or null if there never was one. */
  public @Nullable ConfigDocument config() {
    Stored stored = get(DocumentKey.CONFIG);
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
    Stored stored = get(DocumentKey.DIRECTIVES);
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
    return ended == null || ended.isOfNobody() || isLeaseEnough();
  }

  /** Returns whether the end of a node's lease lets its resources start elsewhere. */
  public boolean isLeaseEnough() {
    ConfigDocument read = config();
    return read == null
        ? get(DocumentKey.CONFIG) == null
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

  /** Returns whether a node is in maintenance, alone or with the whole cluster. */
  public boolean isInMaintenance(String node) {
    NodeDocument said = get(DocumentKey.node(node), NodeDocument.class);
    return effective().options().maintenanceMode() || (said != null && said.isMaintenance(wall));
  }

  /** Returns whether the cluster wants a member to take part. */
  public boolean wants(String member, MemberDocument document) {
    ConfigDocument read = config();
    return read == null || read.wants(member, document);
  }

  /** Returns the wall-clock time of the current step. */
  public Instant wall() {
    return wall;
  }

  public void setWall(Instant now) {
    wall = now;
  }

  /** Returns the {@code no-quorum-policy} that was read last. */
  public NoQuorumPolicy noQuorumPolicy() {
    ConfigDocument known = config();
    return known == null ? NoQuorumPolicy.STOP : known.options().noQuorumPolicy();
  }
}
