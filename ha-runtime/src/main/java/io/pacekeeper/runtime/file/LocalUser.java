package io.pacekeeper.runtime.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the name of the user who runs this JVM. */
public final class LocalUser {
  /** What Java calls a user id without an account, as is common in containers. */
  private static final String NO_ACCOUNT = "?";

  private LocalUser() {}

  /** Returns the name of the account, or the user id if there is none. */
  public static String name() {
    String name = System.getProperty("user.name", NO_ACCOUNT);
    try {
      return name.equals(NO_ACCOUNT)
              && Files.getAttribute(Path.of("/proc/self"), "unix:uid") instanceof Integer id
          ? Integer.toUnsignedString(id)
          : name;
    } catch (IOException | UnsupportedOperationException notLinux) {
      return name;
    }
  }
}
