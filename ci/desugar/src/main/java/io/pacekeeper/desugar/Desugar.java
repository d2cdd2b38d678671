package io.pacekeeper.desugar;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The task of Ant that copies a module's classes and resources, and rewrites the classes.
 *
 * <p>See {@code docs/decisions/0080-desugaring.md}.
 */
public final class Desugar {
  private Path target = Path.of("target");
  private Pattern packages = Pattern.compile("");

  /** Limits the lambdas that become classes to the paths whose start matches this pattern. */
  public void setPackages(String pattern) {
    packages = Pattern.compile(pattern);
  }

  /** Sets the module's folder {@code target}. */
  public void setTarget(File folder) {
    target = folder.toPath();
  }

  /** Makes the folder {@code desugared} from the folder {@code classes}. */
  public void execute() throws IOException {
    Path classes = target.resolve("classes");
    Map<String, byte[]> files = new TreeMap<>();
    for (Path file : filesIn(classes)) {
      files.put(name(classes, file), Files.readAllBytes(file));
    }
    write(
        ClassRewriter.rewrite(files, packages),
        Files.createDirectories(target.resolve("desugared")));
  }

  /** Leaves equal files alone, or Maven would compile all later modules in every build. */
  private static void write(Map<String, byte[]> files, Path folder) throws IOException {
    for (Path old : filesIn(folder)) {
      if (!Arrays.equals(files.get(name(folder, old)), Files.readAllBytes(old))) {
        Files.delete(old);
      }
    }
    for (Map.Entry<String, byte[]> entry : files.entrySet()) {
      Path file = folder.resolve(entry.getKey());
      if (!Files.exists(file)) {
        Files.createDirectories(file.getParent());
        Files.write(file, entry.getValue());
      }
    }
  }

  private static String name(Path folder, Path file) {
    return folder.relativize(file).toString().replace(File.separatorChar, '/');
  }

  private static List<Path> filesIn(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }
}
