package io.pacekeeper.runtime.companion;

import io.pacekeeper.runtime.file.NodeFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The class path, main class and settings with which a node starts its companion process.
 *
 * @param classPath the entries of its class path: files, folders, and jars inside other jars, whose
 *     addresses are like {@code jar:file:/app.jar!/lib/inner.jar!/}
 * @param mainClass its main class, which runs {@link CompanionProgram}
 * @param settings its settings, which are passed through the pipe because they may contain secrets
 * @param changing supplies the newest values of settings that can change, such as a password; must
 *     not block
 */
public record CompanionLaunch(
    List<String> classPath,
    String mainClass,
    SortedMap<String, String> settings,
    Supplier<Map<String, String>> changing) {
  /** The name of the setting for a log file of the companion. By default there is none. */
  public static final String LOG = "log";

  static final String LEASE_MILLIS = "lease.millis";
  static final String LATE = "late";
  static final String AGENT_NODE = "agents.node";
  static final String AGENT_FOLDER = "agents.folder";

  private static final Supplier<Map<String, String>> UNCHANGING = Map::of;

  public CompanionLaunch {
    classPath = List.copyOf(classPath);
    settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
  }

  /** Creates a launch whose settings never change while the companion runs. */
  public CompanionLaunch(
      List<String> classPath, String mainClass, SortedMap<String, String> settings) {
    this(classPath, mainClass, settings, UNCHANGING);
  }

  /**
   * Returns a copy whose companion, after the JVM's death, also stops the services that the node
   * has started outside the JVM through agent programs, such as a database server.
   */
  public CompanionLaunch withAgents(String node, Path folder) {
    SortedMap<String, String> more = new TreeMap<>(settings);
    more.put(AGENT_NODE, node);
    more.put(AGENT_FOLDER, folder.toString());
    return new CompanionLaunch(classPath, mainClass, more, changing);
  }

  /**
   * Returns a copy that tells the companion the length of the lease. When the companion kills a
   * frozen JVM, it reports whether the CPU was throttled, and looks back one lease to find out.
   */
  public CompanionLaunch withLease(Duration lease) {
    SortedMap<String, String> more = new TreeMap<>(settings);
    more.put(LEASE_MILLIS, Long.toString(lease.toMillis()));
    return new CompanionLaunch(classPath, mainClass, more, changing);
  }

  /**
   * Returns a copy whose first companion connects to the store only when the node has started. It
   * counts as working before it has loaded the store's client. A replacement does not wait, so a
   * client that cannot be loaded still shows as a missing companion.
   */
  public CompanionLaunch withLateReporter() {
    SortedMap<String, String> more = new TreeMap<>(settings);
    more.put(LATE, "true");
    return new CompanionLaunch(classPath, mainClass, more, changing);
  }

  /**
   * Returns a copy whose companion logs to a file in {@code folder} that is named after the node
   * and this JVM's process id. Returns this launch if the folder is null.
   */
  public CompanionLaunch withLog(@Nullable Path folder, String cluster, String node) {
    if (folder == null) {
      return this;
    }
    String name =
        "companion-%s-%s.log"
            .formatted(NodeFiles.name(cluster, node), ProcessHandle.current().pid());
    SortedMap<String, String> more = new TreeMap<>(settings);
    more.put(LOG, folder.resolve(name).toString());
    return new CompanionLaunch(classPath, mainClass, more, changing);
  }

  @Override
  public String toString() {
    return "CompanionLaunch[" + mainClass + "]";
  }
}
