package io.pacekeeper.benchmarks.features;

import com.google.common.base.Stopwatch;
import io.pacekeeper.benchmarks.failover.Summary;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Measures the rows that the options choose.
 *
 * @param settle waits until the cluster has carried out all changes
 */
record Rows(Options options, Action settle, Consumer<Figure> figures) {
  private static final int MIN_MILLIS = 500;
  private static final int MAX_READ_MILLIS = 1500;
  private static final int MAX_CHANGE_MILLIS = 1000;

  /** Something that throws unless it has succeeded. */
  interface Action {
    void run() throws Exception;
  }

  /**
   * One cell of the table.
   *
   * @param millis is NaN if the row has failed
   */
  record Figure(String row, boolean reads, double millis) {}

  boolean wants(String row) {
    return options.rows().matcher(row).find();
  }

  void reads(String row, Action action) {
    measure(row, true, () -> time(action));
  }

  /**
   * Times a read that real callers make only now and then. Each repetition first waits a little
   * longer than {@code pause}, for example until a cache has expired.
   */
  void pacedReads(String row, Duration pause, Action action) {
    AtomicBoolean warm = new AtomicBoolean();
    measure(
        row,
        true,
        () -> {
          // There are too few repetitions for the median to hide the loading of classes.
          if (!warm.getAndSet(true)) {
            action.run();
          }
          TimeUnit.MILLISECONDS.sleep(pause.toMillis() + 50);
          return time(action);
        });
  }

  /**
   * Times a change that cannot be repeated. Later rows need it, so it is also made if the options
   * do not choose its row.
   */
  void once(String row, Action action) throws Exception {
    if (wants(row)) {
      try {
        report(row, List.of(time(action)));
      } catch (Exception e) {
        fail(row, false, e);
      }
    } else {
      action.run();
    }
  }

  /** Reports the times of a change that the caller has measured. */
  void report(String row, List<Double> times) {
    if (wants(row)) {
      figures.accept(new Figure(row, false, Summary.of(times).median()));
    }
  }

  /** Times an action that leaves the cluster ready for the same action. */
  void changes(String row, Action action) {
    changes(row, () -> {}, action, () -> {});
  }

  /** Times only the action between its preparation and what undoes it. */
  void changes(String row, Action prepare, Action action, Action undo) {
    measure(
        row,
        false,
        () -> {
          prepare.run();
          try {
            return time(action);
          } finally {
            undo.run();
            settle.run();
          }
        });
  }

  static double time(Action action) throws Exception {
    long begun = System.nanoTime();
    action.run();
    return (System.nanoTime() - begun) / 1e6;
  }

  private void measure(String row, boolean reads, Callable<Double> trial) {
    if (!wants(row)) {
      return;
    }
    List<Double> times = new ArrayList<>();
    int maxMillis = reads ? MAX_READ_MILLIS : MAX_CHANGE_MILLIS;
    Stopwatch watch = Stopwatch.createStarted();
    try {
      do {
        times.add(trial.call());
      } while (watch.elapsed(TimeUnit.MILLISECONDS)
          < (times.size() < options.repetitions() ? maxMillis : MIN_MILLIS));
      figures.accept(new Figure(row, reads, Summary.of(times).median()));
    } catch (Exception | AssertionError e) {
      fail(row, reads, e);
    }
  }

  private void fail(String row, boolean reads, Throwable cause) {
    System.err.println(row + " has failed: " + cause);
    figures.accept(new Figure(row, reads, Double.NaN));
  }

  /** Returns an answer, or throws if it lacks this text. */
  static String expect(String text, Object answer) {
    String all = String.valueOf(answer);
    if (!all.contains(text)) {
      throw new IllegalStateException(
          "'%s' is missing in: %s".formatted(text, all.substring(0, Math.min(all.length(), 2000))));
    }
    return all;
  }
}
