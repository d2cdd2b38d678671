package io.pacekeeper.store.json;

import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.TargetRole;
import org.jspecify.annotations.Nullable;

/**
 * Writes enum values that were added after their field. Older versions could not read a document
 * with such a value, so the field holds the nearest safe value that they know. An extra field
 * beside it gives newer versions the real value.
 */
final class FallbackValues {
  /** The flag beside {@code onFail} that turns "restart" into "demote". */
  static final String DEMOTES = "demotes";

  private FallbackValues() {}

  /** Returns the nearest value that every version knows. */
  static OnFail known(OnFail onFail) {
    return onFail == OnFail.DEMOTE ? OnFail.RESTART : onFail;
  }

  /** Returns the nearest value that every version knows. */
  static TargetRole known(TargetRole role) {
    return role == TargetRole.STOPPED ? role : TargetRole.STARTED;
  }

  static OnFail onFail(JsonReader fields, @Nullable OnFail absent) {
    OnFail onFail =
        absent == null
            ? fields.word("onFail", OnFail.class)
            : fields.word("onFail", OnFail.class, absent);
    return fields.flag(DEMOTES, false) && onFail == OnFail.RESTART ? OnFail.DEMOTE : onFail;
  }

  /** Returns the value of the extra field {@code role}, which refines {@code targetRole}. */
  static Role role(TargetRole role) {
    return switch (role) {
      case PROMOTED -> Role.PROMOTED;
      case UNPROMOTED -> Role.UNPROMOTED;
      case STARTED, STOPPED -> Role.STARTED;
    };
  }

  static TargetRole targetRole(JsonReader fields, TargetRole absent) {
    TargetRole known = fields.word("targetRole", TargetRole.class, absent);
    Role role = fields.word("role", Role.class, Role.STARTED);
    return known == TargetRole.STARTED ? TargetRole.valueOf(role.name()) : known;
  }
}
