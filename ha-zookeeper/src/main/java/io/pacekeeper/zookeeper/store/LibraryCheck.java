package io.pacekeeper.zookeeper.store;

import io.pacekeeper.api.HaException;
import java.net.URL;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks the versions of Curator and of ZooKeeper's client. It looks for class files, because a jar
 * that an application has merged with others no longer names its version.
 */
final class LibraryCheck {
  /** A class that Curator 5 has dropped, for each of its jars: client, framework and recipes. */
  private static final List<String> ONLY_BEFORE_CURATOR_5 =
      List.of(
          "org/apache/curator/connection/ConnectionHandlingPolicy.class",
          "org/apache/curator/framework/listen/ListenerContainer.class",
          "org/apache/curator/framework/recipes/locks/Reaper.class");

  private LibraryCheck() {}

  /**
   * Throws if one of the libraries is too old. Old recipes count too, although a node needs none:
   * beside our newer Curator they would fail in the application's own code.
   *
   * @throws HaException with the jar that is too old
   */
  static void require() {
    for (String file : ONLY_BEFORE_CURATOR_5) {
      URL old = find(file);
      if (old != null) {
        throw new HaException(
            "the class path has Curator 4 or older in "
                + jarOf(old)
                + ": Pacekeeper needs Curator 5.0 or newer, so give all of Curator's jars such a version");
      }
    }
    URL client = find("org/apache/zookeeper/ZooKeeper.class");
    if (client != null && find("org/apache/zookeeper/CreateOptions.class") == null) {
      throw new HaException(
          "the class path has an old ZooKeeper client in "
              + jarOf(client)
              + ": Pacekeeper needs zookeeper and zookeeper-jute 3.8.4 or newer, which also work with older servers");
    }
  }

  private static @Nullable URL find(String file) {
    // In a named module, Class.getResource would not search the class path.
    ClassLoader loader = LibraryCheck.class.getClassLoader();
    return loader == null ? null : loader.getResource(file);
  }

  private static String jarOf(URL file) {
    return file.toString().replaceFirst("!?/org/apache/.*", "").replaceFirst("^jar:(file:)?", "");
  }
}
