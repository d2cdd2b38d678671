package io.pacekeeper.postgresql.connection;

import com.google.common.base.Strings;
import io.pacekeeper.api.internal.UserText;
import java.sql.SQLException;
import java.util.Map;

/**
 * Masks a password that a typo has put into another connection property, as in {@code
 * user=shop;password=x} or {@code user=shop:x}. The server and the driver quote such a value in
 * their error messages.
 */
final class MisplacedPasswords {
  private static final String MASK = "***";

  private MisplacedPasswords() {}

  /**
   * Returns a copy of the exception without causes, and with any misplaced password masked. Returns
   * the exception itself if its message contains no such password.
   */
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
        // Match only a prefix, because the server truncates long names in its messages.
        shown = shown.replace(Strings.commonPrefix(shown.substring(at), value), masked);
      }
    }
    return shown.equals(message) ? failure : new SQLException(shown, failure.getSQLState());
  }
}
