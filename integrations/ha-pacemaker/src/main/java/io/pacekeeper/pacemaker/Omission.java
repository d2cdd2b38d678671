package io.pacekeeper.pacemaker;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.Nullable;

/**
 * Something that a {@link CibReader} has left out.
 *
 * @param attribute null if the element is left out with all that is inside of it
 */
@ToolApi
public record Omission(String element, @Nullable String attribute) {
  /** Returns its name for people, such as {@code the attribute description of <primitive>}. */
  public String words() {
    String tag = "<" + element + ">";
    return Refusals.shortened(
        attribute == null ? tag : "the attribute " + attribute + " of " + tag);
  }
}
