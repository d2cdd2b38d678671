package io.pacekeeper.store.companion;

import com.google.common.collect.Iterables;
import io.pacekeeper.api.HaException;
import java.io.File;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the jars that a companion needs, from the locations of classes in this JVM. */
public final class CompanionClassPath {
  /** One class from each jar that every companion needs. */
  private static final List<String> NEEDED =
      List.of(
          "io.pacekeeper.store.json.DocumentFormat",
          "io.pacekeeper.runtime.companion.CompanionProgram",
          "io.pacekeeper.core.document.LeaseDocument",
          "io.pacekeeper.api.Names",
          "tools.jackson.core.JsonParser",
          "com.google.common.collect.ImmutableSortedSet",
          "org.slf4j.Logger");

  private static final String AGENTS = "io.pacekeeper.agents.host.LocalAgentHost";

  private CompanionClassPath() {}

  /**
   * Returns the companion's class path: the paths of jars and folders, and the URLs of nested jars.
   *
   * @param main the main class of the companion
   * @param needed a class from each jar of the store's client
   * @param useful a class from each optional jar, which is included if this JVM has the class
   * @throws HaException if a required class is in no jar or folder
   */
  public static List<String> locate(Class<?> main, List<String> needed, List<String> useful) {
    Set<String> files = new LinkedHashSet<>();
    for (String name : Iterables.concat(List.of(main.getName()), NEEDED, needed)) {
      String file = fileOf(name, main.getClassLoader());
      if (file == null) {
        return wholeClassPath(name);
      }
      files.add(file);
    }
    for (String name : Iterables.concat(List.of(AGENTS), useful)) {
      String file = fileOf(name, main.getClassLoader());
      if (file != null) {
        files.add(file);
      }
    }
    return List.copyOf(files);
  }

  /**
   * Returns this JVM's whole class path, as a fallback when the jar of a class cannot be located.
   * Throws if no folder on the class path has that class.
   */
  private static List<String> wholeClassPath(String missing) {
    List<String> files = new ArrayList<>();
    boolean found = false;
    for (String entry : System.getProperty("java.class.path", "").split(File.pathSeparator)) {
      if (!entry.isEmpty()) {
        files.add(Path.of(entry).toAbsolutePath().toString());
        found |= Files.exists(Path.of(entry).resolve(missing.replace('.', '/') + ".class"));
      }
    }
    if (!found) {
      throw new HaException(
          "the class "
              + missing
              + " is not in a jar or folder, so that no other JVM can load it: unpack the"
              + " application, or do without a companion");
    }
    return files;
  }

  private static @Nullable String fileOf(String name, ClassLoader loader) {
    try {
      CodeSource source = Class.forName(name, false, loader).getProtectionDomain().getCodeSource();
      URL location = source == null ? null : source.getLocation();
      if (location != null && isInnerJar(location.toString())) {
        return location.toString();
      }
      if (location == null || !location.getProtocol().equals("file")) {
        return null;
      }
      URI uri = location.toURI();
      Path path = Path.of(uri);
      return Files.exists(path) ? path.toAbsolutePath().toString() : null;
    } catch (ClassNotFoundException
        | LinkageError
        | URISyntaxException
        | IllegalArgumentException e) {
      return null;
    }
  }

  /** Returns whether this is the URL of a local nested jar, in Spring Boot's or the JDK's form. */
  private static boolean isInnerJar(String location) {
    return (location.startsWith("jar:nested:") || location.startsWith("jar:file:"))
        && location.endsWith(".jar!/")
        && location.indexOf('!') < location.lastIndexOf('!');
  }
}
