package io.pacekeeper.zookeeper.store;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.store.json.UnknownFields;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a lease from an earlier lease of the same name. A ZooKeeper transaction cannot
 * check when a znode was created, but it can check that a znode exists. So a lease is created with
 * a randomly named child, its mark, and a transaction that depends on the lease checks that child.
 *
 * <p>The lease's content repeats the mark's name, so that a client learns the name without listing
 * the children. If a lease has a child, but its content names no mark, the client treats the lease
 * as unreadable. That covers a late write for a lease from before feature set 9, which had no mark
 * to check. Such a write may match the new lease, but only damages it: the holder stops, and
 * observers wait for {@code max-lease}.
 *
 * <p>This needs the new lease to have a mark, so one case is not covered. A node prepares its join
 * before the upgrade to feature set 9, the join arrives after the deletion, and a second late write
 * from before the upgrade then matches its version.
 */
public final class LeaseIdentity {
  /** No lease has this mark, so its check fails. */
  static final String OUTDATED = ZnodePaths.MARK + "outdated";

  private static final String FIELD = "mark";

  private LeaseIdentity() {}

  static String draw() {
    return ZnodePaths.MARK + UUID.randomUUID();
  }

  /** Returns the mark among the children of a lease, or null. */
  static @Nullable String find(List<String> children) {
    return children.stream()
        .filter(name -> name.startsWith(ZnodePaths.MARK))
        .sorted()
        .findFirst()
        .orElse(null);
  }

  /** Returns the fields that a lease with this mark is written with. */
  static UnknownFields naming(@Nullable String mark, UnknownFields extras) {
    if (Objects.equals(mark, named(extras))) {
      return extras;
    }
    return extras.with(FIELD, mark);
  }

  /** Returns the mark that the content of a lease names, or null. */
  static @Nullable String named(UnknownFields extras) {
    return extras.fields().get(FIELD) instanceof String mark ? mark : null;
  }

  /**
   * Records a lease that was read without its children. A write checks the mark that it names.
   *
   * @return false if the lease is unreadable, because it has a mark but names none
   */
  public static boolean note(
      LastReadings readings, DocumentKey lease, Stat stat, UnknownFields extras) {
    String mark = stat.getNumChildren() == 0 ? null : named(extras);
    readings.note(lease, new LastReadings.Reading(stat, mark, Set.of(), extras, null));
    return mark != null || stat.getNumChildren() == 0;
  }
}
