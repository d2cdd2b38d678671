package io.pacekeeper.postgresql.connection;

import com.google.common.base.Strings;
import io.pacekeeper.api.internal.UserText;
import java.sql.SQLException;
import java.util.Map;

/**
 * Hides a password that a slip has put into another property, as in {@code user=shop;password=x} or
 * {@code user=shop:x}. The server and the driver quote such a value when they refuse it.
 */
final class MisplacedPasswords {
  private static final String MASK = "***";

  private MisplacedPasswords() {}

  /** Returns the failure, or a copy without the password and without its causes. */
  static SQLException hide(SQLException failure, Map<String, String> properties) {
    String message = String.valueOf(failure.getMessage());
    String shown = message;
    for (Map.Entry<String, String> property : properties.entrySet()) {
      String value = property.getValue();
      String masked = UserText.withoutPassword(value);
      if (property.getKey().equals("user")) {
        masked = masked.replaceFirst("(?s):.+", ":" + MASK);
      }
      int at = shown.indexOf(Strings.commonPrefix(masked, value));
      if (at >= 0 && !masked.equals(value)) {
        // The server cuts a long name off.
        shown = shown.replace(Strings.commonPrefix(shown.substring(at), value), masked);
      }
    }
    return shown.equals(message) ? failure : new SQLException(shown, failure.getSQLState());
  }
}
