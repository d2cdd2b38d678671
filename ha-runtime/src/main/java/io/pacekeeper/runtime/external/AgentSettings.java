package io.pacekeeper.runtime.external;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * How a node runs external agents.
 *
 * @param everything whether it also runs those that its application does not declare
 * @param base the folder that holds a folder for each node, or null for the default
 */
public record AgentSettings(boolean everything, @Nullable Path base) {
  /** The default folder of the user root. */
  public static final Path SYSTEM_FOLDER = Path.of("/var/lib/pacekeeper");

  /** Returns the folder that holds those of all nodes. */
  public Path root() {
    if (base != null) {
      return base;
    }
    return "root".equals(System.getProperty("user.name"))
        ? SYSTEM_FOLDER
        : Path.of(System.getProperty("user.home"), ".local", "state", "pacekeeper");
  }

  /** Returns the folder of a node. */
  public Path folder(String cluster, String node) {
    return root().resolve(cluster).resolve(node);
  }
}
