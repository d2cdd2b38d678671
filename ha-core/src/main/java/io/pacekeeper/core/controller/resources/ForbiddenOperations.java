package io.pacekeeper.core.controller.resources;

import com.google.common.collect.Sets;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.Prohibitions;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeProfile;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.ReportDocument.Confirmed;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.document.Stored;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Drops the operations that an administrator has forbidden since the DC ordered them, such as a
 * start on a node that is now in standby. The node's report then confirms which versions of the
 * administrators' documents the node obeys, and commands wait for that confirmation.
 *
 * <p>This class also drops a start if this node's code and the release in force disagree on the
 * kind of the resource, for example on whether it has shards.
 *
 * <p>See {@code docs/design/commands.md#a-command-that-forbids-something-waits-for-the-nodes}.
 */
public final class ForbiddenOperations {
  /** Two drops within this time mean that the DC orders what this node takes for forbidden. */
  private static final long DISAGREEMENT = Duration.ofSeconds(2).toNanos();

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final Outbox out;
  private final ReadState reads;
  private final NodeProfile profile;
  private final LocalResourceTable table;
  private final DocumentKey settingsKey;

  /** The last readable versions of the administrators' documents. */
  private Confirmed read = Confirmed.NOTHING;

  private NodeDocument settings = NodeDocument.EMPTY;
  private @Nullable Basis basis;
  private Prohibitions prohibitions = Prohibitions.NONE;
  private Confirmed confirmed = Confirmed.NOTHING;

  /** What is confirmed as soon as the operations in {@link #notBegun} have begun; or null. */
  private @Nullable Confirmed confirming;

  private final Set<Long> notBegun = new HashSet<>();
  private @Nullable Long droppedAtNanos;
  private boolean droppedAgain;

  /** What the prohibitions were computed from. */
  private record Basis(
      EffectiveResources effective,
      @Nullable MemberDocument member,
      NodeDocument settings,
      boolean standby,
      boolean maintenance) {
    /** Compares by identity, because this happens in every step. */
    @SuppressWarnings("ReferenceEquality")
    boolean isSame(@Nullable Basis other) {
      return other != null
          && effective == other.effective
          && member == other.member
          && settings == other.settings
          && standby == other.standby
          && maintenance == other.maintenance;
    }
  }

  public ForbiddenOperations(
      NodeIdentity self,
      ClusterDocuments documents,
      Outbox out,
      ReadState reads,
      NodeProfile profile,
      LocalResources services) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.reads = reads;
    this.profile = profile;
    this.table = services.table;
    this.settingsKey = DocumentKey.node(self.node());
  }

  /** Drops what is forbidden. Call this before operations are started. */
  public void drop(Moment now) {
    update(now);
    if (prohibitions.isEmpty() && unfit().isEmpty()) {
      return;
    }
    // A standby or a disable also ends a restart that was under way.
    table.endUptimes(service ->
        !service.isPossiblyActive() && prohibitions.forbids(Operation.START, service.id));
    boolean dropped = false;
    for (LocalResource service : table.busy.values()) {
      dropped |= drop(service);
    }
    if (dropped) {
      table.markChanged();
      droppedAgain = isRecent(droppedAtNanos, now);
      droppedAtNanos = now.nanos();
      if (droppedAgain && reads.isConnected()) {
        // This node may have missed the end of the prohibition.
        out.add(
            new Effect.Refresh(Set.of(DocumentKey.CONFIG, DocumentKey.DIRECTIVES, settingsKey)));
      }
    }
  }

  /** A start of what is withheld may have overtaken the configuration with its new kind. */
  private Set<String> unfit() {
    return Sets.union(profile.misfits(), documents.effective().kinds().withheld());
  }

  private boolean drop(LocalResource service) {
    if (prohibitions.forbids(Operation.PROMOTE, service.id)) {
      service.promotion.renounce();
    }
    boolean dropped = false;
    if (isForbidden(service, service.orders.start())
        || (service.orders.start() != null && unfit().contains(service.resource))) {
      service.orders.dropStart();
      dropped = true;
    }
    if (isForbidden(service, service.orders.promote())) {
      service.orders.dropPromotion();
      dropped = true;
    }
    if (isForbidden(service, service.orders.stop())
        && !service.orders.hasBegunToEnd(service.orders.stop())) {
      service.orders.dropStop();
      dropped = true;
    }
    if (isForbidden(service, service.orders.demote())
        && !service.orders.hasBegunToEnd(service.orders.demote())) {
      service.orders.dropDemotion();
      dropped = true;
    }
    return dropped;
  }

  private boolean isForbidden(LocalResource service, @Nullable OrderedAction action) {
    return action != null && prohibitions.forbids(action.operation(), service.resource);
  }

  private void update(Moment now) {
    Stored stored = documents.get(settingsKey);
    NodeDocument readable = stored == null ? NodeDocument.EMPTY : stored.as(NodeDocument.class);
    settings = readable == null ? settings : readable;
    read =
        new Confirmed(
            version(DocumentKey.CONFIG, read.config()),
            version(DocumentKey.DIRECTIVES, read.directives()),
            version(settingsKey, read.settings()));
    if (read.directives() == 0 && documents.has(DocumentKey.DIRECTIVES)) {
      // They were never readable here. The DC may still know them, so its orders hold.
      basis = null;
      prohibitions = Prohibitions.NONE;
      return;
    }
    Basis current =
        new Basis(
            documents.effective(),
            documents.get(self.memberKey, MemberDocument.class),
            settings,
            settings.isStandby(now.wall()),
            settings.isMaintenance(now.wall()));
    if (!current.isSame(basis)) {
      basis = current;
      prohibitions =
          Prohibitions.of(current.effective(), self.node(), settings, current.member(), now.wall());
    }
  }

  private long version(DocumentKey key, long lastReadable) {
    Stored stored = documents.get(key);
    return stored == null ? 0 : stored.problem() == null ? stored.modified() : lastReadable;
  }

  /**
   * Confirms the documents that were read, once no operation from before them is about to begin.
   * While nothing is forbidden nobody waits for that, so nothing is written.
   */
  public void confirm() {
    if (confirming == null
        && !prohibitions.isEmpty()
        && !read.equals(confirmed)
        && table.busy.values().stream().noneMatch(this::isAboutToEnd)) {
      confirming = read;
      for (long operation : table.runningOperations()) {
        notBegun.add(operation);
        out.add(new Effect.AskBegun(operation));
      }
    }
    Confirmed next = confirming;
    if (next != null) {
      notBegun.retainAll(table.runningOperations());
      if (notBegun.isEmpty()) {
        confirmed = next;
        confirming = null;
        table.markChanged();
        confirm();
      }
    }
  }

  /** Returns whether a forbidden stop or demotion is still to come, because it is too late. */
  private boolean isAboutToEnd(LocalResource service) {
    boolean waits =
        service.isToStop()
            ? !service.isStopping()
            : service.isHandingOver() || (service.isToEnd() && !service.isDemoting());
    return waits
        && service.phase() != Phase.BLOCKED
        && prohibitions.forbids(Operation.STOP, service.resource);
  }

  /** An operation that was asked about has begun. */
  public void begun(long operation) {
    notBegun.remove(operation);
  }

  /** Returns what the report confirms. */
  public Confirmed confirmed() {
    return confirmed;
  }

  /** Returns whether the DC keeps ordering what is forbidden, so that reports have to slow down. */
  public boolean disagreesWithDc(Moment now) {
    return droppedAgain && isRecent(droppedAtNanos, now);
  }

  private static boolean isRecent(@Nullable Long nanos, Moment now) {
    return nanos != null && now.nanos() - nanos < DISAGREEMENT;
  }
}
