package io.pacekeeper.postgresql.connection;

import java.util.Collection;
import java.util.StringJoiner;

/**
 * Writes statements with their values. The driver would split a prepared statement into several
 * messages, between which a client can freeze.
 */
public final class Sql {
  private Sql() {}

  /** Returns the query of a function of the schema. */
  public static String call(String function, Object... arguments) {
    StringJoiner call = new StringJoiner(", ", "select * from pacekeeper." + function + "(", ")");
    for (Object argument : arguments) {
      call.add(literal(argument));
    }
    return call.toString();
  }

  /** Returns a constant for a number, a boolean, a collection, or the text of any other value. */
  public static String literal(Object value) {
    if (value instanceof Number || value instanceof Boolean) {
      return value.toString();
    } else if (value instanceof Collection<?> values) {
      StringJoiner array = new StringJoiner(",", "array[", "]").setEmptyValue("'{}'");
      for (Object element : values) {
        array.add(literal(element));
      }
      return array.toString();
    }
    return "E'"
        + value.toString().replace("\\", "\\\\").replace("'", "''").replace('\0', '?')
        + "'";
  }
}
