package io.pacekeeper.runtime.companion;

import io.pacekeeper.runtime.file.NodeFiles;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How to start a companion.
 *
 * @param classPath the entries of its class path: files, folders, and jars inside other jars, whose
 *     addresses are like {@code jar:file:/app.jar!/lib/inner.jar!/}
 * @param mainClass its main class, which runs {@link CompanionProgram}
 * @param settings its settings, which are passed through the pipe because they may contain secrets
 * @param changing the newest values of settings that can change, such as a password; must not block
 */
public record CompanionLaunch(
    List<String> classPath,
    String mainClass,
    SortedMap<String, String> settings,
    Supplier<Map<String, String>> changing) {
  /** The name of the setting for a log file of the companion. By default there is none. */
  public static final String LOG = "log";

  static final String AGENT_NODE = "agents.node";
  static final String AGENT_FOLDER = "agents.folder";

  private static final Supplier<Map<String, String>> UNCHANGING = Map::of;

  public CompanionLaunch {
    classPath = List.copyOf(classPath);
    settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
  }

  /** Creates one whose settings never change. */
  public CompanionLaunch(
      List<String> classPath, String mainClass, SortedMap<String, String> settings) {
    this(classPath, mainClass, settings, UNCHANGING);
  }

  /** Returns a copy whose companion also stops what the external agents of a node have started. */
  public CompanionLaunch withAgents(String node, Path folder) {
    SortedMap<String, String> more = new TreeMap<>(settings);
    more.put(AGENT_NODE, node);
    more.put(AGENT_FOLDER, folder.toString());
    return new CompanionLaunch(classPath, mainClass, more, changing);
  }

  /** Returns a copy whose companion logs to a file of this JVM in a folder, if there is one. */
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
