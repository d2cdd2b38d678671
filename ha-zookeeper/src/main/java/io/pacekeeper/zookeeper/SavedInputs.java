package io.pacekeeper.zookeeper;

import io.pacekeeper.api.ToolApi;
import io.pacekeeper.runtime.SavedInput;
import io.pacekeeper.store.json.SavedInputFormat;
import java.io.IOException;
import java.io.InputStream;

/** Writes and reads the files in which the DC saves the runs of its scheduler. */
@ToolApi
public final class SavedInputs {
  private SavedInputs() {}

  /** Returns the JSON of a run, without values that could be secret. */
  public static byte[] write(SavedInput saved) {
    return SavedInputFormat.write(saved);
  }

  /**
   * Reads a saved run. The stream is left open.
   *
   * @throws IllegalArgumentException if it is not a valid saved run
   * @throws IOException if the stream fails
   */
  public static SavedInput read(InputStream in) throws IOException {
    return SavedInputFormat.read(in);
  }
}
