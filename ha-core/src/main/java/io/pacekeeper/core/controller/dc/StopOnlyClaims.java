package io.pacekeeper.core.controller.dc;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.MultipleActive;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.cib.MultiplyActive;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Disables resources with {@code multiple-active=stop-only} that are active twice, in the
 * transaction that stops them. Otherwise the next decision would start them again.
 */
final class StopOnlyClaims {
  private StopOnlyClaims() {}

  /** Returns the write, if one is needed, and adds a warning for each resource to the events. */
  static List<Transaction.Step> steps(String dc, Draft draft, List<ClusterEvent> events) {
    if (draft.effective.definitions().values().stream()
        .noneMatch(one -> one.handling().multipleActive() == MultipleActive.STOP_ONLY)) {
      return List.of();
    }
    Instant now = draft.input().now();
    DirectivesDocument directives = draft.input().directives();
    for (Map.Entry<String, String> twice :
        MultiplyActive.with(MultipleActive.STOP_ONLY, draft.cib()).entrySet()) {
      String id = twice.getKey();
      if (!Claim.anyHolds(DirectivesDocument.of(directives.stopped(), id), now)) {
        String reason =
            "it was active on " + twice.getValue() + ", and multiple-active is stop-only";
        // Any administrator's pk resource enable ends a claim of this owner.
        Claim claim = new Claim(Claim.UNNAMED, reason, now, null);
        directives =
            directives.withStopped(
                id, List.of(claim), new ChangeNote(dc, "the DC", now, dc, id + " disabled"));
        events.add(
            new ClusterEvent.Warned(
                dc,
                "%1$s is disabled, because %2$s: check its data, then run pk resource enable %1$s"
                    .formatted(id, reason),
                Warning.Kind.BLOCKED));
      }
    }
    return directives.equals(draft.input().directives())
        ? List.of()
        : List.of(draft.write(DocumentKey.DIRECTIVES, directives));
  }
}
