package io.pacekeeper.core.controller.membership;

import com.google.common.collect.Maps;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.controller.ApplicationVersion;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.membership.Reporter.Compared;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.NodeProfile;
import io.pacekeeper.core.controller.state.Notices;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.protocol.FeatureSet;
import io.pacekeeper.core.release.Declaration;
import io.pacekeeper.core.release.Differences;
import io.pacekeeper.core.release.InForce;
import io.pacekeeper.core.release.StoredCheckpoints;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores what this node declares, and says what of it is not in force. The DC puts declarations
 * {@linkplain InForce in force}. A node does so itself only where no DC can.
 */
final class Declarer {
  /** How long the DC may take to put declarations in force before this node warns. */
  private static final long PATIENCE = Duration.ofSeconds(1).toNanos();

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final Outbox out;
  private final ReadState reads;
  private final NodeLifecycle lifecycle;
  private final NodeProfile profile;
  private final Notices notices;
  private boolean underWay;

  /** Beside older nodes it does not, because the nodes of one release store the same. */
  private boolean namesCheckpoints;

  /** The configuration that contains the declarations, or cannot take them. */
  private @Nullable Compared merged;

  /** The node's own document that holds the declarations. */
  private @Nullable Compared stored;

  /** The version of the declarations that the store has refused; -1 for none. */
  private long refused = -1;

  /** The configuration with which the declarations were compared. */
  private @Nullable Compared checked;

  /** What is wrong with the declarations, or null. */
  private @Nullable String notice;

  private @Nullable String lastNotice;
  private long tellAtNanos = Long.MAX_VALUE;

  Declarer(
      NodeIdentity self,
      ClusterDocuments documents,
      Outbox out,
      ReadState reads,
      NodeLifecycle lifecycle,
      NodeProfile profile,
      Notices notices) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.reads = reads;
    this.lifecycle = lifecycle;
    this.profile = profile;
    this.notices = notices;
  }

  void advance(Moment now) {
    if (underWay || lifecycle.phase() != NodeLifecycle.Phase.JOINED) {
      return;
    }
    Stored read = documents.get(DocumentKey.CONFIG);
    ConfigDocument config = read == null ? null : read.as(ConfigDocument.class);
    boolean names =
        (config == null ? empty() : config).featureSet() >= FeatureSet.CHECKED_ADDITIONS;
    if (names != namesCheckpoints) {
      namesCheckpoints = names;
      stored = null;
    }
    // First, because a DC would undo a change of config that no node's document backs.
    if (config != null && config.featureSet() >= FeatureSet.UNATTENDED) {
      store();
    }
    // An unreadable configuration is not changed.
    if (!underWay && (read == null || (config != null && !dcDecides(config)))) {
      merge(read, config, now);
    }
    if (read != null && config != null && !compared(read).equals(checked)) {
      checked = compared(read);
      notice = new Differences(config, declared()).notice();
      boolean waits = notice != null && tellAtNanos == Long.MAX_VALUE;
      tellAtNanos = waits ? now.nanos() + PATIENCE : tellAtNanos;
      tell(now);
    }
  }

  /** An older DC expects nodes to add their declarations, and an older cluster stores none. */
  private boolean dcDecides(ConfigDocument config) {
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    MemberDocument dc =
        term == null ? null : documents.get(DocumentKey.member(term.node()), MemberDocument.class);
    return config.featureSet() >= FeatureSet.UNATTENDED && (dc == null || dc.kinds() != null);
  }

  /** Shows and logs the notice, once it is due. */
  void tell(Moment now) {
    if (notice != null && (tellAtNanos == Long.MAX_VALUE || now.nanos() - tellAtNanos < 0)) {
      return;
    }
    tellAtNanos = Long.MAX_VALUE;
    notices.setNotice(notice);
    if (notice != null && !notice.equals(lastNotice)) {
      lastNotice = notice;
      out.publish(new ClusterEvent.Warned(self.node(), notice, Warning.Kind.CONFIGURATION));
    }
  }

  long wakeAtNanos() {
    return tellAtNanos;
  }

  private void store() {
    DocumentKey key = DocumentKey.declared(self.node());
    Stored read = documents.get(key);
    Compared compared = compared(read);
    if (compared.equals(stored)) {
      return;
    }
    if (refused == compared.declarations()) {
      // The former declarations must not count as this node's.
      if (read != null) {
        write(new Transaction.Delete(key, read.version()), answer -> {}, () -> stored = compared);
      }
      return;
    }
    DeclaredDocument ours = declared();
    if (read != null && ours.equals(read.document())) {
      stored = compared;
      return;
    }
    write(
        Transaction.write(key, read, ours),
        answer -> stored = new Compared(answer.written(key).modified(), compared.declarations()),
        () -> refused = compared.declarations());
  }

  private void merge(@Nullable Stored read, @Nullable ConfigDocument config, Moment now) {
    boolean vanished = read == null && documents.has(DocumentKey.TERM);
    if (vanished && !(lifecycle.isDc() && reads.isFresh() && documents.config() == null)) {
      return; // The cluster had a configuration once: it is for the DC to restore it.
    }
    Compared compared = compared(read);
    if (compared.equals(merged)) {
      return;
    }
    ConfigDocument before = config == null ? empty() : config;
    SortedMap<String, Application> applications =
        withOwn(before, vanished ? null : StoredCheckpoints.NONE);
    boolean same = applications.equals(before.applications());
    if (same && read != null) {
      merged = compared;
      return;
    }
    if (vanished) {
      warn("the configuration was missing: it is created again from the declarations of this node");
    }
    ChangeNote note = new ChangeNote(self.node(), "join of " + self.node(), now.wall());
    ConfigDocument next = same ? before : DeclaredProperties.apply(before, applications).with(note);
    write(Transaction.write(DocumentKey.CONFIG, read, next), answer -> {}, () -> merged = compared);
  }

  /**
   * Returns what is to be in force, as far as this node can tell. It knows neither what the others
   * declare nor what is active, so it changes no kind. An older DC knows nothing of withholding.
   */
  private SortedMap<String, Application> withOwn(
      ConfigDocument config, @Nullable StoredCheckpoints checkpoints) {
    SortedMap<String, Application> before = released(config.applications());
    InForce next =
        InForce.of(
            config.withApplications(before),
            List.of(Declaration.ofRunning(null), Declaration.ofRunning(declared())),
            profile.declared().keySet(),
            Set.of(),
            Set.of(),
            checkpoints);
    boolean awaitsStops =
        next.applications().values().stream().anyMatch(one -> !one.withheld().isEmpty());
    return awaitsStops ? before : next.applications();
  }

  private static SortedMap<String, Application> released(SortedMap<String, Application> all) {
    return Maps.transformValues(all, application -> application.withholding(Set.of()));
  }

  /**
   * Sends one step.
   *
   * @param onRefusal has to keep the same from being sent again
   */
  private void write(Transaction.Step step, Consumer<Outbox.Answer> onCommit, Runnable onRefusal) {
    underWay = true;
    out.commit(
        List.of(step),
        answer -> {
          underWay = false;
          if (answer.isCommitted()) {
            if (step instanceof Transaction.Delete) {
              reads.deleted(step.key());
            }
            onCommit.accept(answer);
          } else if (answer.result() == Outbox.Answer.Result.REFUSED) {
            onRefusal.run();
            warn("its declarations are refused: " + answer.detail());
          } else if (reads.isConnected()) {
            reads.waitForRead();
          }
        });
  }

  private Compared compared(@Nullable Stored read) {
    return new Compared(read == null ? -1 : read.modified(), profile.declarations());
  }

  private DeclaredDocument declared() {
    ApplicationVersion application = self.options.settings().application();
    return new DeclaredDocument(
        application.name(),
        new Application(
            application.version(),
            profile.declared(),
            self.options.fencing(),
            application.properties()),
        namesCheckpoints ? profile.withCheckpoints() : Set.of());
  }

  /** Returns the configuration of a new cluster. */
  private ConfigDocument empty() {
    return ConfigDocument.EMPTY.withFeatureSet(
        self.options.settings().joining().newestFeatureSet());
  }

  private void warn(String warning) {
    out.publish(new ClusterEvent.Warned(self.node(), warning, Warning.Kind.STORE));
  }

  boolean isIdle() {
    return !underWay;
  }
}
