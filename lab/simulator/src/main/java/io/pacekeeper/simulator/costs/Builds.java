package io.pacekeeper.simulator.costs;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Compiles builds, and keeps them in a cache. A build's folder is named by the fingerprint of its
 * sources, and has a folder for each version of the play. So a working tree that is committed
 * later, or a commit that changes only tests, finds the classes and the costs that are there.
 */
final class Builds {
  /** The test kit, and the modules that it needs. */
  private static final List<String> PRODUCT =
      Stream.of("ha-api", "ha-policy", "ha-core", "ha-runtime", "ha-jobs", "ha-testkit")
          .map(module -> module + "/src/main")
          .toList();

  private static final List<String> PLAY =
      Stream.of("draw", "tally", "play")
          .map(part -> "lab/simulator/src/main/java/io/pacekeeper/simulator/costs/" + part)
          .toList();

  private final Git git;
  private final Path cache;
  private final String libraries;
  private final Sources play;

  /** Every build gets the same libraries, which are those of the working tree. */
  Builds(Git git, Path cache, String libraries) throws IOException {
    this.git = git;
    this.cache = Files.createDirectories(cache);
    this.libraries = libraries;
    this.play = Sources.read(git.root(), PLAY);
  }

  Build ofWorkingTree() throws IOException {
    return build("this tree", Sources.read(git.root(), PRODUCT), "mend the errors above");
  }

  Build of(Baseline baseline) throws IOException, InterruptedException {
    String remedy = "choose 0.7.0 or a newer build";
    Path zip = Files.createTempFile(cache, "export", ".zip");
    try {
      if (!git.export(baseline.commit(), PRODUCT, zip)) {
        throw new Refusal(baseline.name() + " lacks a module of the test kit: " + remedy + ".");
      }
      try (FileSystem files = FileSystems.newFileSystem(zip)) {
        return build(baseline.name(), Sources.read(files.getPath("/"), PRODUCT), remedy);
      }
    } finally {
      Files.deleteIfExists(zip);
    }
  }

  private Build build(String name, Sources product, String remedy) throws IOException {
    Path home = cache.resolve(product.fingerprint(libraries));
    Path playHome = home.resolve(play.fingerprint(libraries));
    String classPath = compiled(product, name, libraries, home, remedy);
    classPath = compiled(play, "the play for " + name, classPath, playHome, remedy);
    return new Build(name, classPath, playHome.resolve("costs"));
  }

  /** Returns the class path with the classes of the sources in front. */
  private static String compiled(
      Sources sources, String what, String classPath, Path home, String remedy) throws IOException {
    Path classes = home.resolve("classes");
    if (!Files.isDirectory(classes)) {
      System.err.println("compiling " + what);
      Path unfinished = Files.createTempDirectory(Files.createDirectories(home), "unfinished");
      if (!sources.compile(classPath, unfinished)) {
        throw new Refusal("Cannot compile " + what + ": " + remedy + ".");
      }
      try {
        Files.move(unfinished, classes);
      } catch (IOException e) {
        // Another comparison may have compiled the same sources meanwhile.
        if (!Files.isDirectory(classes)) {
          throw e;
        }
      }
    }
    return classes + File.pathSeparator + classPath;
  }
}
