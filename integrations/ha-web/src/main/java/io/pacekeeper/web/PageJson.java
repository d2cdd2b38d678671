package io.pacekeeper.web;

import com.google.common.collect.Maps;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.JsonObject;
import io.pacekeeper.store.json.JsonTrees;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Instant;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Reads the requests of the page, and writes the answers that are no part of the status. */
final class PageJson {
  private PageJson() {}

  static JsonObject request(byte[] body) {
    try {
      return DocumentFormat.parse(body);
    } catch (IllegalArgumentException _) {
      // Its message could quote a password.
      throw new Refusal(HttpServletResponse.SC_BAD_REQUEST, "badRequest");
    }
  }

  static boolean flag(JsonObject request, String name, boolean absent) {
    return request.get(name) == null
        ? absent
        : switch (request.text(name)) {
          case "true", "1" -> true;
          case "false", "0" -> false;
          default -> throw new Refusal(HttpServletResponse.SC_BAD_REQUEST, "badRequest");
        };
  }

  /** Leaves out what is null or empty, as the released answers of the page's routes do. */
  static String answer(Object value) {
    return JsonTrees.line(value, PageJson::withoutEmptyFields);
  }

  private static Object withoutEmptyFields(Object value) {
    if (value instanceof Instant time) {
      return time.toString();
    }
    if (!(value instanceof Record record)) {
      throw JsonTrees.unknown(value);
    }
    return Maps.filterValues(JsonObject.ofComponents(record).fields(), field -> !isEmpty(field));
  }

  private static boolean isEmpty(@Nullable Object value) {
    return value == null
        || value.equals("")
        || (value instanceof Collection<?> all && all.isEmpty());
  }
}
