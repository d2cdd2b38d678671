package io.pacekeeper.lab.evidence;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A file of evidence, to which any number of processes append. A line is one write to a file that
 * is opened for appending, so the whole line is stored once the call has returned, even if the
 * process dies. Safe for use by several threads.
 *
 * <p>The time of a line is {@link System#nanoTime}. On Linux that is CLOCK_MONOTONIC, one clock for
 * all processes of the host, so that lines of different processes can be compared.
 */
public final class EvidenceFile implements Closeable {
  private final Path path;

  /** Not a channel, which the interrupt of a start would close. */
  private final FileOutputStream out;

  private EvidenceFile(Path path, FileOutputStream out) {
    this.path = path;
    this.out = out;
  }

  /**
   * Opens a file for appending, and creates it if necessary.
   *
   * @throws IOException if that cannot be done
   */
  public static EvidenceFile append(Path file) throws IOException {
    return new EvidenceFile(file, new FileOutputStream(file.toFile(), true));
  }

  /** Returns the path of the file. */
  public Path path() {
    return path;
  }

  /**
   * Appends an event with the present time.
   *
   * @throws IOException if it cannot be written whole
   */
  public void write(String node, String resource, EvidenceLine.Event event, long token)
      throws IOException {
    String line = new EvidenceLine(System.nanoTime(), node, resource, event, token) + "\n";
    out.write(line.getBytes(UTF_8));
  }

  /**
   * Reads all complete lines of a file.
   *
   * @throws IOException if the file cannot be read
   * @throws IllegalArgumentException if it contains anything else
   */
  public static List<EvidenceLine> read(Path file) throws IOException {
    String text = Files.readString(file);
    List<EvidenceLine> lines = new ArrayList<>();
    text.substring(0, text.lastIndexOf('\n') + 1)
        .lines()
        .map(EvidenceLine::parse)
        .forEach(lines::add);
    return lines;
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
