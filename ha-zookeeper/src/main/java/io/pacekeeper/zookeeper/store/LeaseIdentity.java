package io.pacekeeper.zookeeper.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.store.json.UnknownFields;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
 * as unreadable.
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
    Map<String, JsonNode> fields = new HashMap<>(extras.fields());
    fields.compute(FIELD, (name, old) -> mark == null ? null : TextNode.valueOf(mark));
    return new UnknownFields(fields, extras.nested());
  }

  /** Returns the mark that the content of a lease names, or null. */
  static @Nullable String named(UnknownFields extras) {
    JsonNode mark = extras.fields().get(FIELD);
    return mark == null ? null : mark.textValue();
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
