package io.pacekeeper.core.controller.roster;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.ReplicaScores.Vacancy;
import io.pacekeeper.core.document.Stored;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Counts the five minutes for which a vacant role may wait. They begin anew when all instances have
 * been down, because the awaited host may then need its time again.
 *
 * @param next the number of the DC's next orders
 */
record VacancyClock(InstanceReports reports, OrderNumber next) {

  /**
   * Returns the updated vacancy of a service that has no primary, and that some node can run.
   *
   * @param gone the nodes whose instances have become absent in this update
   */
  Vacancy update(@Nullable Vacancy known, List<String> gone) {
    List<String> up = reports.online().filter(node -> reports.upSince(node) > 0).toList();
    Instant latest = reports.now().plus(PrimaryRecords.WAIT);
    Vacancy anew = new Vacancy(next.token(), latest, !up.isEmpty(), /* over= */ false);
    if (known == null || (known.served() && haveAllBeenDown(up, gone, known))) {
      return anew;
    }
    long from = known.from();
    if (!isOfThisTerm(from)) {
      List<String> earlier =
          up.stream().filter(node -> !isOfThisTerm(reports.upSince(node))).toList();
      if (earlier.isEmpty()) {
        return anew;
      } else if (earlier.stream().noneMatch(this::hasRenewedInThisTerm)) {
        return known; // Their reports may be from before a power cut.
      }
      from = next.token();
    }
    return new Vacancy(
        from,
        known.until().isAfter(latest) ? latest : known.until(),
        known.served() || !up.isEmpty(),
        known.over() || !reports.now().isBefore(known.until()));
  }

  /**
   * Returns whether no instance is up, or all that are up have started after a node was lost. Until
   * the DC notices such a loss, that node's report still shows a running instance.
   */
  private boolean haveAllBeenDown(List<String> up, List<String> gone, Vacancy known) {
    return up.stream()
        .allMatch(node ->
            reports.upSince(node) >= known.from()
                && !gone.isEmpty()
                && gone.stream().allMatch(lost -> reports.wasLostBeforeTheStart(lost, node)));
  }

  boolean isOfThisTerm(long token) {
    return OrderNumber.ofToken(token).term() == next.term();
  }

  private boolean hasRenewedInThisTerm(String node) {
    Stored term = reports.documents().get(DocumentKey.TERM);
    Stored lease = reports.documents().get(DocumentKey.lease(node));
    return term == null || (lease != null && lease.modified() > term.modified());
  }
}
