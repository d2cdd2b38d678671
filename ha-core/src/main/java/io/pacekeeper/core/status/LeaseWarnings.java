package io.pacekeeper.core.status;

import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.HistoryDocument.Entry;
import io.pacekeeper.core.document.HistoryDocument.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Problem;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.TreeMap;

/**
 * Warns of leases that are nearly lost. Where the store does not tell the age of a lease, the
 * warning comes from the history, which the DC writes.
 */
final class LeaseWarnings {
  static final String REMEDY = "check its JVM, and its connection to the store";

  /** How much longer than the lease a warning is shown, because clocks differ. */
  private static final Duration SLACK = Duration.ofSeconds(10);

  private LeaseWarnings() {}

  static void addTo(Warnings warnings, DocumentSet documents, LeaseAges ages, Instant now) {
    ages.addTo(warnings);
    HistoryDocument history = documents.get(DocumentKey.HISTORY, HistoryDocument.class);
    Map<String, Entry> newest = new TreeMap<>();
    if (history != null) {
      for (Entry entry : history.entries()) {
        String node = entry.node();
        if (entry.kind() == Kind.LEASE && node != null && !ages.judges(node)) {
          newest.put(node, entry);
        }
      }
    }
    newest.forEach((node, entry) -> {
      LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
      if (lease != null
          && lease.state() == LeaseDocument.State.HELD
          && documents.has(DocumentKey.member(node))
          && !entry.goodNews()
          && now.isBefore(entry.at().plus(lease.length()).plus(SLACK))) {
        warnings.add(
            Warning.Kind.LEASE,
            node,
            Problem.brief(
                "%s, as %s saw at %s"
                    .formatted(
                        entry.text(), entry.dc(), entry.at().truncatedTo(ChronoUnit.SECONDS)),
                REMEDY));
      }
    });
  }
}
