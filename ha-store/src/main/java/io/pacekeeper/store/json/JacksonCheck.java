package io.pacekeeper.store.json;

import io.pacekeeper.api.HaException;
import io.pacekeeper.core.document.TermDocument;
import tools.jackson.core.json.PackageVersion;

/** Checks that the class path has a Jackson version that can write and read documents. */
public final class JacksonCheck {
  private JacksonCheck() {}

  /**
   * Throws if there is no usable Jackson.
   *
   * @throws HaException with the version that was found, and its location
   */
  public static void require() {
    try {
      DocumentFormat.parse(
          DocumentFormat.bytes(DocumentFormat.write(new TermDocument(1, "node1", "i1"))));
    } catch (LinkageError e) {
      throw new HaException(
          "the class path has no usable Jackson: Pacekeeper needs tools.jackson.core:jackson-core 3.0 or newer"
              + found(),
          e);
    }
  }

  private static String found() {
    try {
      return ", but found "
          + PackageVersion.VERSION
          + " in "
          + PackageVersion.class.getProtectionDomain().getCodeSource().getLocation();
    } catch (LinkageError e) {
      return "";
    }
  }
}
