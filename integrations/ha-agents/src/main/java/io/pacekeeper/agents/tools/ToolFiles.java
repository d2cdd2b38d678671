package io.pacekeeper.agents.tools;

import com.google.common.collect.Maps;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * Where the tools of a node keep their files.
 *
 * @param calls the folder for calls and answers
 * @param known the file with the cluster as it was last read
 * @param written the file that says which instance has set which attribute
 * @param transients the folder for the node's transient attributes that are not in the store
 * @param permanents the same for its permanent ones
 */
public record ToolFiles(Path calls, Path known, Path written, Path transients, Path permanents) {
  /** Writes a file so that a reader finds all of the old content, or all of the new. */
  public static void replace(Path file, byte[] content, String permissions) throws IOException {
    Path draft = Files.createTempFile(Objects.requireNonNull(file.getParent()), ".", null);
    try {
      Files.write(draft, content);
      Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString(permissions));
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  static void replace(Path file, String text) throws IOException {
    replace(file, text.getBytes(StandardCharsets.UTF_8), "rw-------");
  }

  static Map<String, String> readTexts(Path file) {
    Properties stored = new Properties();
    try (BufferedReader in = Files.newBufferedReader(file)) {
      stored.load(in);
      return Maps.fromProperties(stored);
    } catch (IOException | IllegalArgumentException e) {
      return Map.of(); // That must not keep a stop from running.
    }
  }

  static void writeTexts(Path file, Map<String, String> texts, String title) throws IOException {
    Properties stored = new Properties();
    texts.forEach(stored::setProperty);
    StringWriter text = new StringWriter();
    stored.store(text, title);
    replace(file, text.toString());
  }

  static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> !file.getFileName().toString().startsWith(".")).toList();
    }
  }
}
