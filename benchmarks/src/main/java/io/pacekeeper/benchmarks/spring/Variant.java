package io.pacekeeper.benchmarks.spring;

import com.google.common.base.Splitter;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;

/** A variant of the {@link WebApplication}, and where it runs. */
enum Variant {
  ALONE("alone", WebApplication.Alone.class, "alone", List.of()),
  LATCH("`LeaderLatch`", WebApplication.WithLatch.class, "latch", List.of()),
  HOST("Pacekeeper on a host", WebApplication.WithPacekeeper.class, "pacekeeper", List.of()),
  PROCESS_ONE(
      "Pacekeeper as process 1",
      WebApplication.WithPacekeeper.class,
      "pacekeeper",
      List.of("unshare", "--pid", "--fork", "--mount-proc", "--kill-child"));

  final String title;
  private final Class<?> main;
  private final String libraries;

  @SuppressWarnings("ImmutableEnumChecker") // It comes from List.of.
  final List<String> launcher;

  Variant(String title, Class<?> main, String libraries, List<String> launcher) {
    this.title = title;
    this.main = main;
    this.libraries = libraries;
    this.launcher = launcher;
  }

  Path jar(Path folder) {
    return folder.resolve(this + ".jar");
  }

  /**
   * Writes a jar that names its libraries in its manifest, as an extracted Spring Boot jar does.
   */
  void writeJar(Path folder) throws IOException {
    String classPath =
        Splitter.on(File.pathSeparatorChar)
            .splitToStream(Files.readString(folder.resolve(libraries + ".txt")).strip())
            // The JVM caches no class of a jar that the manifest names by an absolute URL.
            .map(jar -> folder.relativize(Path.of(jar)).toString())
            .collect(Collectors.joining(" "));
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.put(Attributes.Name.MAIN_CLASS, main.getName());
    attributes.put(Attributes.Name.CLASS_PATH, classPath);
    attributes.putValue("Enable-Native-Access", "ALL-UNNAMED");
    new JarOutputStream(Files.newOutputStream(jar(folder)), manifest).close();
  }
}
