package io.pacekeeper.core.controller.membership;

import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Request;
import io.pacekeeper.core.document.TermDocument;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node from joining while a device is being called for its host. A call cannot be taken
 * back, so it would switch off a member.
 */
final class DeviceCallWait {
  private final String node;
  private final ClusterDocuments documents;
  private long wakeAtNanos = Long.MAX_VALUE;
  private @Nullable String incarnation;
  private long sinceNanos;

  DeviceCallWait(String node, ClusterDocuments documents) {
    this.node = node;
    this.documents = documents;
  }

  /** Returns whether the node has to wait. A DC of an older release does not say when it pauses. */
  boolean lasts(Moment now) {
    Request open = request();
    if (open == null || !hasCaller(open)) {
      return false;
    }
    if (!open.incarnation().equals(incarnation)) {
      incarnation = open.incarnation();
      sinceNanos = now.nanos();
    }
    ConfigDocument config = documents.config();
    long until =
        sinceNanos
            + (config == null ? ClusterOptions.DEFAULTS : config.options())
                .fencing()
                .timeout()
                .toNanos();
    boolean lasts = now.nanos() - until < 0;
    wakeAtNanos = lasts ? until : Long.MAX_VALUE;
    return lasts;
  }

  /** Returns the open request to fence this node, or null. */
  @Nullable Request request() {
    FencingDocument known = documents.get(DocumentKey.fencing(node), FencingDocument.class);
    return known == null ? null : known.request();
  }

  private boolean hasCaller(Request open) {
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    String caller = term != null && term.term() == open.term() ? term.node() : open.candidate();
    return caller != null && !caller.equals(node) && documents.has(DocumentKey.member(caller));
  }

  void forgetWait() {
    wakeAtNanos = Long.MAX_VALUE;
  }

  long wakeAtNanos() {
    return wakeAtNanos;
  }
}
