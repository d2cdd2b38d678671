package io.pacekeeper.cli.cluster;

import com.google.common.base.Ascii;
import io.pacekeeper.core.document.AccessDocument.Role;
import io.pacekeeper.store.backup.Backup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Roles belong to a store. This says which a restored cluster lacks, and which it finds there. */
final class RoleAdvice {
  private RoleAdvice() {}

  /**
   * Returns what to tell.
   *
   * @param present the roles in the store that it is restored to
   */
  static List<String> lines(Backup backup, Map<String, Role> present) {
    List<String> lines = new ArrayList<>();
    String missing = beyond(backup.users(), present);
    if (!missing.isEmpty()) {
      lines.add("Roles are not restored. Give these again with pk access grant: " + missing + ".");
    } else if (backup.wasProtected() && backup.users().isEmpty()) {
      lines.add(
          "Roles are not restored, and only the backup of an admin lists them: give them with pk access grant.");
    }
    String surplus = beyond(present, backup.users());
    if (!surplus.isEmpty() && backup.users().isEmpty()) {
      lines.add(
          "These roles are in force in the new store: "
              + surplus
              + ". Check that none is outdated.");
    } else if (!surplus.isEmpty()) {
      lines.add(
          "These roles are in force in the new store, and not in the backup: "
              + surplus
              + ". Take away those that are outdated with pk access revoke.");
    }
    return lines;
  }

  /** Leaves out the only user with the role node, because whoever restores has that role. */
  private static String beyond(Map<String, Role> these, Map<String, Role> others) {
    boolean oneNode = these.values().stream().filter(Role.NODE::equals).count() == 1;
    return these.entrySet().stream()
        .filter(user -> user.getValue() != others.get(user.getKey()))
        .filter(user -> user.getValue() != Role.NODE || !oneNode)
        .map(user -> Ascii.toLowerCase(user.getValue().name()) + " " + user.getKey())
        .collect(Collectors.joining(", "));
  }
}
