package io.pacekeeper.examples.libraries;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * The file in which a JVM notes when each piece of its work begins and ends. The times are those of
 * {@link System#nanoTime}, which on Linux is one clock for all processes of the host.
 */
final class WorkLog {
  /** The end of a piece that has not ended. */
  static final long OPEN = Long.MAX_VALUE;

  /** A task, a request, a write, a record or a step. */
  record Piece(Example example, String node, String id, long began, long ended) {
    boolean hasEnded() {
      return ended != OPEN;
    }
  }

  // It has no buffer that a kill could lose, and no channel that an interrupt could close.
  private final OutputStream file;

  WorkLog(Path folder, String node) throws IOException {
    file = new FileOutputStream(folder.resolve(node + ".work").toFile());
  }

  void work(Example example, String id, long millis) {
    long began = System.nanoTime();
    write(example, id, began, OPEN);
    Work.forMillis(millis);
    write(example, id, began, System.nanoTime());
  }

  private synchronized void write(Example example, String id, long began, long ended) {
    try {
      file.write((example + " " + id + " " + began + " " + ended + "\n").getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Collection<Piece> read(Path folder, String node) throws IOException {
    Path path = folder.resolve(node + ".work");
    String text = Files.exists(path) ? Files.readString(path) : "";
    Map<String, Piece> pieces = new HashMap<>();
    for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
      String[] words = line.split(" ");
      long began = Long.parseLong(words[2]);
      long ended = Long.parseLong(words[3]);
      pieces.put(
          words[0] + began, new Piece(Example.valueOf(words[0]), node, words[1], began, ended));
    }
    return pieces.values();
  }
}
