package io.pacekeeper.cli.cluster;

import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.HostDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Participation;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.Stored;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node's participation, as its documents show it.
 *
 * @param name its name
 * @param lease its stored lease, or null if it never had one
 * @param member the document of the incarnation that takes part, or null
 * @param host the document of the JVM that waits to join, or null
 * @param report its report, or null if that is absent or unreadable
 * @param fencing its fencing document, or null
 * @param participation whether it should take part
 */
record NodeSnapshot(
    String name,
    @Nullable Stored lease,
    @Nullable MemberDocument member,
    @Nullable HostDocument host,
    @Nullable ReportDocument report,
    @Nullable FencingDocument fencing,
    Participation participation) {

  enum State {
    /** The node takes part. */
    STARTED,
    /** A JVM of the node waits to join. */
    WAITING,
    /** The node does not take part, and has no visible JVM. */
    ABSENT,
    /** The node's lease has not ended, but no member holds it. */
    UNCLEAN
  }

  State state() {
    LeaseDocument held = lease == null ? null : lease.as(LeaseDocument.class);
    if (lease != null && (held == null || !held.state().isOver())) {
      boolean holds =
          held != null
              && held.state() == LeaseDocument.State.HELD
              && member != null
              && member.incarnation().equals(held.incarnation());
      return holds ? State.STARTED : State.UNCLEAN;
    }
    return host != null ? State.WAITING : State.ABSENT;
  }

  /** Returns whether its lease was revoked, which does not prove that its JVM has ended. */
  boolean isRevoked() {
    return lease != null
        && lease.document() instanceof LeaseDocument read
        && read.state() == LeaseDocument.State.REVOKED;
  }

  /** Returns the JVM that would obey a request to start or stop, or null if none is visible. */
  @Nullable String process() {
    return switch (state()) {
      case STARTED -> member == null ? null : member.process();
      case WAITING -> host == null ? null : host.process();
      // A visible JVM may be about to stop, or to take over the lease of its last incarnation.
      case UNCLEAN -> member != null ? member.process() : host == null ? null : host.process();
      case ABSENT -> null;
    };
  }

  /** Returns whether the node's current JVM should take part. */
  boolean isWanted() {
    String process = process();
    return process == null ? participation.enabled() : participation.isWanted(process);
  }

  /** Returns a line on what a node that has left has not stopped, as in maintenance. */
  Optional<String> leftovers() {
    LeaseDocument ended = lease == null ? null : lease.as(LeaseDocument.class);
    if (ended == null || ended.host() != LeaseDocument.Host.KEPT) {
      return Optional.empty();
    }
    // The lease may have been read after the report.
    String names = report == null ? "" : String.join(", ", report.probes().leftRunning());
    return Optional.of(
        "%s: its host may still run %s, which the cluster no longer watches"
            .formatted(name, names.isEmpty() ? "resources of agents" : names));
  }

  /** Returns the JVM's host and pid in parentheses, or an empty string if none is visible. */
  String place() {
    if (state() == State.STARTED && member != null) {
      return " (host %s, pid %s)".formatted(member.host(), member.pid());
    }
    return host == null ? "" : " (host %s, pid %s)".formatted(host.host(), host.pid());
  }

  /** Describes the state, as the rest of a sentence that begins with the node's name. */
  String describe() {
    return switch (state()) {
      case STARTED ->
          !isWanted()
              ? "is stopping"
              : report != null && report.leaving() ? "is leaving" : "takes part";
      case WAITING -> host == null ? "waits" : isWanted() ? "is joining" : waitsFor(host);
      case UNCLEAN -> host != null && isWanted() ? "is joining" : "is unclean";
      case ABSENT -> isRevoked() ? "has lost its lease" : "has no running JVM";
    };
  }

  /**
   * Describes why the JVM waits. Leaves out that the node is disabled, which is shown separately.
   */
  private String waitsFor(HostDocument waiting) {
    Participation.Wish wish = participation.wish();
    boolean requested = wish != null && wish.process().equals(waiting.process());
    return participation.enabled() || requested ? waiting.waitsFor() : "waits";
  }
}
