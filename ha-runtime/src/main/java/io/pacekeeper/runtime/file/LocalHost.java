package io.pacekeeper.runtime.file;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Finds the name of this host. */
public final class LocalHost {
  private LocalHost() {}

  public static @Nullable String name() {
    String named = System.getenv("HOSTNAME");
    if (named != null && !named.isBlank()) {
      return named;
    }
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return null;
    }
  }

  /** Returns a name for the node of this host. On Linux there is one even if it has no address. */
  public static @Nullable String nodeName() {
    String name = name();
    try {
      return name != null
          ? name
          : String.join("", Files.readAllLines(Path.of("/proc/sys/kernel/hostname")));
    } catch (IOException e) {
      return null;
    }
  }
}
