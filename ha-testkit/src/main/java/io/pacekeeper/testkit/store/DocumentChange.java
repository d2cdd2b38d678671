package io.pacekeeper.testkit.store;

import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import org.jspecify.annotations.Nullable;

/** How a document reads before and after a transaction; null where it is not there. */
public record DocumentChange(DocumentKey key, @Nullable Stored before, @Nullable Stored after) {
  @Override
  public String toString() {
    if (after == null) {
      return key + " deleted";
    }
    Document document = after.document();
    return key + " v" + after.version() + " " + (document == null ? "garbage" : document);
  }
}
