package io.pacekeeper.core.admin;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.ChangeRefusedException.Reason;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates the refusals of verbs, and checks the values that several verbs take. */
public final class Refusals {
  /** How many characters the name of an owner may have. */
  public static final int MAX_OWNER = 64;

  private static final int MAX_REASON = 200;

  /** Longer durations do not fit into nanoseconds. */
  private static final Duration MAX_DURATION = Duration.ofDays(100_000);

  private Refusals() {}

  static ChangeRefusedException invalid(String message) {
    return new ChangeRefusedException(Reason.INVALID, message);
  }

  static ChangeRefusedException notPossible(String message) {
    return new ChangeRefusedException(Reason.NOT_POSSIBLE, message);
  }

  /** Returns a refusal whose message begins with the promise that nothing has changed. */
  public static ChangeRefusedException nothingChanged(String obstacle) {
    return new ChangeRefusedException(
        Reason.NOT_POSSIBLE, "nothing changed: " + obstacle, obstacle);
  }

  /** Returns a value, and turns an {@link IllegalArgumentException} into a refusal. */
  static <T extends @Nullable Object> T checked(Reason reason, Supplier<T> value) {
    try {
      return value.get();
    } catch (IllegalArgumentException e) {
      throw new ChangeRefusedException(reason, String.valueOf(e.getMessage()));
    }
  }

  static void requirePositive(String what, @Nullable Duration duration) {
    if (duration != null && (!duration.isPositive() || duration.compareTo(MAX_DURATION) > 0)) {
      throw invalid(
          "the %s must be longer than zero and at most %s days"
              .formatted(what, MAX_DURATION.toDays()));
    }
  }

  /**
   * Refuses a name that cannot be the owner of a claim.
   *
   * @param role what the name stands for, such as {@code author}
   */
  public static String requireName(String role, String name) {
    requireLine("name of an " + role, name, MAX_OWNER);
    if (name.isBlank()) {
      throw invalid("the " + role + "'s name must not be empty");
    }
    return name;
  }

  /** Checks how long the constraint of a move or switchover is to stay. */
  static void requireLength(String verb, boolean sticky, @Nullable Duration length) {
    requirePositive("duration of a " + verb, length);
    if (length != null && !sticky) {
      throw invalid("only a sticky " + verb + " has a duration");
    }
  }

  static void requireReason(String reason) {
    requireLine("reason", reason, MAX_REASON);
  }

  private static void requireLine(String what, String text, int max) {
    if (text.length() > max || text.chars().anyMatch(Character::isISOControl)) {
      throw invalid("the %s must be one line of at most %s characters".formatted(what, max));
    }
  }
}
