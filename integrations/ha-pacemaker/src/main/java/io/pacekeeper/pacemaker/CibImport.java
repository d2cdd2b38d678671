package io.pacekeeper.pacemaker;

import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.core.policy.model.PolicyInput;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;

/** Reads a cluster information base for an import, which has to sort what is left out. */
@ToolApi
public final class CibImport {
  private CibImport() {}

  /** Reads as {@link CibReader#read(InputStream, Consumer, Consumer)} does. */
  public static PolicyInput read(
      CibReader reader, InputStream in, Consumer<Omission> leftOut, Consumer<String> warnings)
      throws InvalidCibException, IOException {
    return reader.readWithOmissions(in, leftOut, warnings);
  }
}
