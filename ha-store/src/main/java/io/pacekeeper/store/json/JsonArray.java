package io.pacekeeper.store.json;

import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/** A JSON array, with the same kinds of values as a {@link JsonObject}. */
@SuppressWarnings("serial") // It is only ever written as JSON.
public final class JsonArray extends ArrayList<@Nullable Object> {
  /** Adds an empty object, and returns that. */
  public JsonObject addObject() {
    JsonObject object = new JsonObject();
    add(object);
    return object;
  }
}
