package io.pacekeeper.core.admin;

import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Who asks for a change.
 *
 * @param name the author in the history, and the default owner of claims
 * @param via the tool or API that is used
 * @param host the node or host of the caller, or null if it is unknown
 * @param id differs from that of every other change
 * @param zone the time zone for messages
 * @param timeout how long to wait until the cluster has carried out a step; null to wait only for
 *     steps that need it
 */
public record Requester(
    String name,
    String via,
    @Nullable String host,
    String id,
    ZoneId zone,
    @Nullable Duration timeout) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss z", Locale.ROOT);

  public Requester {
    Refusals.requirePositive("timeout", timeout);
  }

  /** Returns a moment as messages show it. */
  public static String time(Instant moment, ZoneId zone) {
    return TIME.format(moment.atZone(zone));
  }

  String time(Instant moment) {
    return time(moment, zone);
  }

  ChangeNote note(ClusterView view, String what) {
    return new ChangeNote(name, via, view.now(), host, what);
  }

  /** Returns how long a step may take. */
  public Duration stepTimeout() {
    return timeoutOr(Goal.DEFAULT_TIMEOUT);
  }

  Requester withoutTimeout() {
    return new Requester(name, via, host, id, zone, null);
  }

  Duration timeoutOr(Duration usual) {
    return timeout == null ? usual : timeout;
  }
}
