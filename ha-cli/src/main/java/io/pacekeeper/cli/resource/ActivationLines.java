package io.pacekeeper.cli.resource;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Activity;
import io.pacekeeper.core.document.MoveEntry;
import io.pacekeeper.core.document.OrderNumber;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** Describes where a resource is active, since when, and why it was started there. */
final class ActivationLines {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss zzz", Locale.ROOT);

  private ActivationLines() {}

  /** Returns a line for each node on which the resource is confirmed to be active. */
  static List<String> of(ClusterStatus status, String resource) {
    return status.resources().stream()
        .filter(one -> one.id().equals(resource))
        .flatMap(one -> one.active().stream())
        .filter(activity -> activity.confirmed() && activity.since() != null)
        .map(ActivationLines::line)
        .toList();
  }

  private static String line(Activity activity) {
    Instant since = activity.since();
    String reason = activity.reason();
    // The summary above these lines already gives the reason of a move.
    boolean told = reason != null && MoveEntry.parse(reason) != null;
    return "Active on %s since %s%s"
        .formatted(
            activity.node(),
            since == null ? "" : TIME.withZone(ZoneId.systemDefault()).format(since),
            reason == null || told
                ? ", started by transition " + OrderNumber.ofToken(activity.fencingToken())
                : ": " + reason);
  }
}
