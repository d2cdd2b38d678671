package io.pacekeeper.benchmarks.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** One file to which the jobs of all JVMs append what they do. Times are in milliseconds. */
public record Journal(Path file) {
  private static final int STEP_MILLIS = 20;

  /** A run, up to the last step that it took. */
  public record Run(String node, String job, long due, long begun, long last) {
    long lateness() {
      return begun - due;
    }
  }

  /** Is the body of a job. It writes a line at each step, so a killed run has an end, too. */
  void work(String node, String job, Instant due, int millis) {
    String run = String.join(" ", node, job, due.toEpochMilli() + " " + System.currentTimeMillis());
    try (OutputStream out = new FileOutputStream(file.toFile(), true)) {
      for (int done = 0; done <= millis; done += STEP_MILLIS) {
        TimeUnit.MILLISECONDS.sleep(done == 0 ? 0 : STEP_MILLIS);
        out.write((run + " " + System.currentTimeMillis() + "\n").getBytes(UTF_8));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Notes a step of a run that does not know its due time. */
  public void step(String node, String job, Instant begun) {
    long millis = begun.toEpochMilli();
    String line =
        "%s %s %s %s %s\n".formatted(node, job, millis, millis, System.currentTimeMillis());
    // Unlike a channel, this stream also works on an interrupted thread.
    try (OutputStream out = new FileOutputStream(file.toFile(), true)) {
      out.write(line.getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the runs in the order in which they began. */
  public List<Run> runs() throws IOException {
    String text = Files.readString(file, UTF_8);
    Map<List<String>, Run> runs = new HashMap<>();
    for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
      List<String> words = List.of(line.split(" ", -1));
      runs.put(
          words.subList(0, 4),
          new Run(
              words.get(0),
              words.get(1),
              Long.parseLong(words.get(2)),
              Long.parseLong(words.get(3)),
              Long.parseLong(words.get(4))));
    }
    return runs.values().stream().sorted(Comparator.comparingLong(Run::begun)).toList();
  }
}
