package io.pacekeeper.core.status;

import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingResult.Outcome;
import io.pacekeeper.api.status.Warning.Kind;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.LeftOff;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.PendingDeviceCall;
import io.pacekeeper.core.document.Problem;
import io.pacekeeper.core.document.Stored;
import java.util.Locale;

/**
 * Adds warnings to the status for the nodes that are to be fenced, and for the hosts that a fencing
 * device is powering off or on, or may have left powered off.
 */
final class FencingWarnings {
  private FencingWarnings() {}

  static void addTo(Warnings warnings, DocumentSet documents) {
    for (DocumentKey key : documents.keys(DocumentKey.Kind.FENCING)) {
      FencingDocument history = documents.get(key, FencingDocument.class);
      if (history == null) {
        continue;
      }
      String node = key.node();
      FencingDocument.Request open = history.request();
      if (open != null) {
        warnings.add(Kind.FENCING, node, requested(node, history, open));
      }
      LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
      PendingDeviceCall pending = history.switching(lease);
      if (pending != null && !isCallerMember(pending, documents)) {
        warnings.add(Kind.FENCING, node, PendingDeviceCall.abandoned(pending.by(), node));
      } else if (pending != null && open == null) {
        warnings.add(
            Kind.FENCING,
            node,
            node + " cannot join while a device switches its host",
            "wait for the device");
      } else if (pending == null
          && lease != null
          && !documents.has(DocumentKey.member(node))
          && !hasLeftSince(node, documents)) {
        addUnfinishedReboot(warnings, node, history, lease);
        if (!documents.has(DocumentKey.host(node))) {
          addLeftOff(warnings, node, history, lease);
        }
      }
    }
  }

  /** Warns until the node joins, or a device or an administrator has dealt with its host again. */
  private static void addUnfinishedReboot(
      Warnings warnings, String node, FencingDocument history, LeaseDocument lease) {
    FencingDocument.Attempt last = history.unfinishedReboot(lease.incarnation());
    if (last != null && !isSuperseded(last, history)) {
      warnings.add(
          Kind.FENCING,
          node,
          last.isAbandoned()
              ? PendingDeviceCall.abandoned(last.by(), node)
              : PendingDeviceCall.unfinished(last.device(), node));
    }
  }

  /**
   * Warns that a fencing device has left a node's host powered off, or may have. This replaces the
   * usual advice for an offline node, which is to check its JVM.
   */
  private static void addLeftOff(
      Warnings warnings, String node, FencingDocument history, LeaseDocument lease) {
    FencingDocument.Confirmation death =
        history.death(lease.incarnation(), FencingDocument.Scope.PROCESS);
    if (death != null && death.leftOff() != LeftOff.NO) {
      warnings.add(
          Kind.MEMBERSHIP,
          node,
          "%s is offline, and was fenced by %s".formatted(node, death.detail()),
          "its host %s off, so switch it on and start its JVM or, if it is gone for good, run pk cluster node delete %s"
              .formatted(death.leftOff() == LeftOff.YES ? "is" : "may be", node));
    }
  }

  /** A companion's later report counts too, because it comes from a host that is on. */
  private static boolean isSuperseded(FencingDocument.Attempt last, FencingDocument history) {
    FencingDocument.Confirmation death =
        history.death(last.incarnation(), FencingDocument.Scope.PROCESS);
    // Within one tick of the clock, "on" follows a confirmation, and a failed reboot precedes it.
    return last.action() == FencingAction.ON
        ? death != null && death.at().isAfter(last.at())
        : history.request() != null || (death != null && !death.at().isBefore(last.at()));
  }

  /** Returns whether the node has left cleanly after the last call, so that its host was on. */
  private static boolean hasLeftSince(String node, DocumentSet documents) {
    Stored stored = documents.get(DocumentKey.lease(node));
    Stored history = documents.get(DocumentKey.fencing(node));
    return stored != null
        && stored.document() instanceof LeaseDocument lease
        && lease.state() == LeaseDocument.State.RELEASED
        && history != null
        && stored.modified() > history.modified();
  }

  private static boolean isCallerMember(PendingDeviceCall pending, DocumentSet documents) {
    MemberDocument caller = documents.get(DocumentKey.member(pending.by()), MemberDocument.class);
    return caller != null && pending.process().equals(caller.process());
  }

  private static Problem requested(
      String node, FencingDocument history, FencingDocument.Request open) {
    String request =
        "%s is to be fenced (%s), as requested by %s: %s"
            .formatted(
                node, open.action().name().toLowerCase(Locale.ROOT), open.by(), open.reason());
    FencingDocument.Attempt last = history.lastAttempt(open.incarnation());
    // Report the last failed "off" or "reboot" rather than the very last attempt. That attempt may
    // be the "on" that follows a failed "off", and naming it would suggest that the "off" had
    // succeeded.
    FencingDocument.Attempt cut = history.lastFailedCut(open.incarnation());
    boolean mayBeOff =
        history.unfinishedReboot(open.incarnation()) != null
            || (cut != null && cut.outcome() == Outcome.UNKNOWN);
    String power = mayBeOff ? "; the host may be off or on" : "";
    return last == null || last.isAbandoned() || cut == null
        ? Problem.brief(request + power, "if that lasts, see pk fence history " + node)
        : Problem.of(
            "the device %s could not switch the host of %s off (%s), and is tried again%s"
                .formatted(cut.device(), node, cut.detail(), power),
            "repair the device or, if you are sure that the host is off, run pk fence confirm %s --force"
                .formatted(node));
  }
}
