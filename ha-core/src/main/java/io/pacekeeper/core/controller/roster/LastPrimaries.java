package io.pacekeeper.core.controller.roster;

import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.LastPrimary;
import io.pacekeeper.core.document.PromotionState;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds out on which nodes a service was last promoted.
 *
 * <p>See {@code docs/design/failures.md#the-last-primary}.
 */
final class LastPrimaries {
  /** The token of a promotion that was before a wipe of the store. Every later one is larger. */
  private static final long BEFORE_A_WIPE = 1;

  private LastPrimaries() {}

  /** Returns the primaries that run now, or are about to end. */
  static List<LastPrimary> promoted(InstanceReports reports) {
    return reports.nodes().keySet().stream()
        .filter(node -> reports.membership(node) != Membership.OFFLINE)
        .filter(node -> reports.role(node).stage() == PromotionState.Stage.PROMOTED)
        .map(node -> LastPrimary.of(reports.id(), node, reports.role(node).token()))
        .toList();
  }

  /**
   * Returns the updated records, sorted by node.
   *
   * @param newest the newest promotion that the DC has recorded, or 0
   * @param max how many primaries the service should have
   */
  static List<LastPrimary> of(
      InstanceReports reports, List<LastPrimary> known, long newest, int max) {
    List<LastPrimary> promoted = promoted(reports);
    List<LastPrimary> found = promoted.isEmpty() ? unrecorded(reports, newest) : promoted;
    // A service may have several primaries. If only some are found, keep the others too.
    Stream<LastPrimary> others =
        known.stream()
            .filter(last -> found.isEmpty() || reports.nodes().containsKey(last.node()))
            .filter(last -> found.stream().noneMatch(one -> one.node().equals(last.node())))
            .sorted(Comparator.comparingLong(LastPrimary::token).reversed())
            .map(LastPrimary::notAwaited);
    return Stream.concat(found.stream(), others)
        .limit(max)
        .sorted(Comparator.comparing(LastPrimary::node))
        .toList();
  }

  /**
   * Returns the promotions that have ended before a DC recorded them, newest first. After a wipe of
   * the store, only the nodes remember them.
   */
  private static List<LastPrimary> unrecorded(InstanceReports reports, long newest) {
    return reports.nodes().keySet().stream()
        .filter(node -> newest == 0 || reports.membership(node) == Membership.OFFLINE)
        .filter(reports::hasScore)
        .map(node -> LastPrimary.of(reports.id(), node, token(reports.role(node))))
        .filter(last -> last.token() > newest)
        .sorted(Comparator.comparingLong(LastPrimary::token).reversed())
        .toList();
  }

  private static long token(PromotionState role) {
    if (role.wasPrimary()) {
      return BEFORE_A_WIPE;
    }
    return role.stage() == PromotionState.Stage.UNKNOWN
            || role.stage() == PromotionState.Stage.PROMOTING
        ? 0
        : role.token();
  }
}
