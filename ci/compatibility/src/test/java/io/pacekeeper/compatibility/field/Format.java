package io.pacekeeper.compatibility.field;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;

/** Today's reader and writer of one kind of stored data. */
interface Format<T> {
  T read(ObjectNode stored) throws IOException;

  /** Writes only what the reader has understood, and so no unknown fields. */
  ObjectNode write(T read) throws IOException;

  /** Returns the same data with a name for each field. */
  default ObjectNode named(ObjectNode stored) {
    return stored;
  }

  /** Reverses {@link #named}. */
  default ObjectNode stored(ObjectNode named) {
    return named;
  }

  default ObjectNode rewritten(ObjectNode stored) throws IOException {
    return write(read(stored));
  }
}
