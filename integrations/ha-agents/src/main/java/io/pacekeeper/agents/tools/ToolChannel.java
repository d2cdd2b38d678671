package io.pacekeeper.agents.tools;

import com.google.common.collect.Maps;
import io.pacekeeper.runtime.file.NodeFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The folder through which the tools that agents call send their requests to the node, and receive
 * its answers.
 *
 * <p>Each tool, such as {@code crm_attribute}, is a shell script. Files are used because a shell
 * can write them without another program, and because the folder's permissions keep other users
 * out.
 */
final class ToolChannel {
  private static final String CALL = ".call";
  private static final String ANSWER = ".answer";
  private static final String DONE = ".done";
  private static final int MAX_CALL_BYTES = 64 * 1024;

  /** A tool has given up long before. */
  private static final long KEEP_NANOS = TimeUnit.MINUTES.toNanos(5);

  /** The exit status of a tool, and what it prints. */
  record Answer(int status, String text) {}

  private final Path folder;
  private final Map<Path, Long> firstSeen = new HashMap<>();

  /** Opens the folder, and drops the calls that an earlier process has not answered. */
  ToolChannel(Path folder) throws IOException {
    this.folder = folder;
    NodeFiles.createFolder(folder);
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
    for (Path file : ToolFiles.list(folder)) {
      Files.deleteIfExists(file);
    }
  }

  /** Answers the waiting calls in order, and deletes what killed tools have left. */
  void serve(Function<List<String>, Answer> tools) throws IOException {
    List<Path> files = new ArrayList<>(ToolFiles.list(folder));
    Map<Path, Long> written = Maps.toMap(files, file -> file.toFile().lastModified());
    files.sort(Comparator.comparing(file -> written.getOrDefault(file, 0L)));
    firstSeen.keySet().retainAll(written.keySet());
    long now = System.nanoTime();
    for (Path file : files) {
      String name = file.getFileName().toString();
      if (name.endsWith(CALL)) {
        Files.deleteIfExists(file);
        Answer answer = answer(folder.resolve(name.replace(CALL, "")), tools);
        ToolFiles.replace(
            folder.resolve(name.replace(CALL, ANSWER)), answer.status() + "\n" + answer.text());
      } else if (name.endsWith(DONE)) {
        Files.deleteIfExists(folder.resolve(name.replace(DONE, ANSWER)));
        Files.deleteIfExists(file);
      } else if (now - firstSeen.computeIfAbsent(file, any -> now) > KEEP_NANOS) {
        Files.deleteIfExists(file);
      }
    }
  }

  private static Answer answer(Path file, Function<List<String>, Answer> tools) throws IOException {
    byte[] call;
    try (InputStream in = Files.newInputStream(file)) {
      call = in.readNBytes(MAX_CALL_BYTES);
    } finally {
      Files.deleteIfExists(file);
    }
    if (call.length == MAX_CALL_BYTES) {
      return new Answer(
          ToolFailure.USAGE, "the arguments must have less than " + MAX_CALL_BYTES + " bytes\n");
    }
    List<String> words = List.of(new String(call, StandardCharsets.UTF_8).split("\0", -1));
    return tools.apply(words.subList(0, words.size() - 1));
  }
}
