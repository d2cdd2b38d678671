package io.pacekeeper.runtime.companion;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The content of {@code /proc/PID/stat}, which describes a process on Linux.
 *
 * @param pid the process id
 * @param state the state, such as {@code R}, {@code S} or {@code Z}
 * @param parent the id of its parent; 0 if that is outside its container
 * @param threads the number of threads
 * @param startTicks the start time, in clock ticks since the host started
 */
public record ProcessStat(long pid, char state, long parent, int threads, long startTicks) {
  private static final Path PROC = Path.of("/proc");

  /**
   * The indexes of fields in {@code /proc/PID/stat}, counted from the end of the command's name.
   * That name is in parentheses, and may itself contain spaces and parentheses.
   */
  private static final int STATE = 0;

  private static final int PARENT = 1;
  private static final int THREADS = 17;
  private static final int START = 19;

  /**
   * Reads and parses {@code /proc/PID/stat} of a process.
   *
   * @param name the process id, or {@code self}
   * @throws java.nio.file.NoSuchFileException if there is no such process
   * @throws IOException if the file cannot be read or parsed
   */
  public static ProcessStat read(String name) throws IOException {
    return parse(
        new String(Files.readAllBytes(PROC.resolve(name).resolve("stat")), StandardCharsets.UTF_8));
  }

  /** Parses the single line of {@code /proc/PID/stat}. */
  static ProcessStat parse(String line) throws IOException {
    int open = line.indexOf('(');
    int close = line.lastIndexOf(')');
    try {
      long pid = Long.parseLong(line.substring(0, open).trim());
      String[] fields = line.substring(close + 1).trim().split(" ");
      return new ProcessStat(
          pid,
          fields[STATE].charAt(0),
          Long.parseLong(fields[PARENT]),
          Integer.parseInt(fields[THREADS]),
          Long.parseLong(fields[START]));
    } catch (IndexOutOfBoundsException | NumberFormatException e) {
      throw new IOException("unexpected content of /proc/PID/stat: '" + line.trim() + "'", e);
    }
  }

  /**
   * Returns whether no thread of the process can run any more. A zombie may still have running
   * threads if only its main thread has ended.
   */
  public boolean isGone() {
    return state == 'X' || state == 'x' || (state == 'Z' && threads <= 1);
  }
}
