package io.pacekeeper.simulator.seed;

import java.util.stream.LongStream;

/**
 * The seeds that a simulation tries. {@code -Dpacekeeper.from=SEED} and {@code
 * -Dpacekeeper.histories=N} choose others, and {@code -Dpacekeeper.seed=SEED} replays one. The
 * thorough checks give new seeds to every test that imports this class.
 */
public record Seeds(long from, long count, boolean isReplay) {

  /** Takes {@code quick} seeds, or a {@code batch} of about a minute in the profile "thorough". */
  public static Seeds of(long quick, long batch) {
    return startingAt(1, quick, batch);
  }

  /** Like {@link #of}, for a test whose usual seeds begin at {@code first}. */
  public static Seeds startingAt(long first, long quick, long batch) {
    Long replayed = Long.getLong("pacekeeper.seed");
    if (replayed != null) {
      return new Seeds(replayed, 1, true);
    }
    long usual = Boolean.getBoolean("pacekeeper.thorough") ? batch : quick;
    return new Seeds(
        Long.getLong("pacekeeper.from", first), Long.getLong("pacekeeper.histories", usual), false);
  }

  /** Returns the first of these seeds, a share of one in {@code n}, rounded up. */
  public Seeds oneIn(int n) {
    return new Seeds(from, (count + n - 1) / n, isReplay);
  }

  public LongStream stream() {
    return LongStream.range(from, from + count);
  }
}
