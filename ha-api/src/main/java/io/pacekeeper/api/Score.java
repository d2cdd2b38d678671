package io.pacekeeper.api;

/**
 * Arithmetic on scores. A score is a whole number that tells how strong a preference is, between
 * minus and plus {@link #INFINITY}. {@code -INFINITY} forbids a node. {@code INFINITY} makes a
 * colocation mandatory, but a location with {@code INFINITY} is still only a preference: while its
 * node is down, the resource runs on another.
 *
 * <p>Scores add up as in Pacemaker: a sum with {@code -INFINITY} is {@code -INFINITY}, any other
 * sum with {@code INFINITY} is {@code INFINITY}, and all other sums are cut to the range.
 */
public final class Score {
  /** The highest score: 1,000,000, as in Pacemaker. */
  public static final int INFINITY = 1_000_000;

  private Score() {}

  /** Returns the sum of two scores; {@code -INFINITY + INFINITY} is {@code -INFINITY}. */
  public static int add(int a, int b) {
    if (a <= -INFINITY || b <= -INFINITY) {
      return -INFINITY;
    }
    if (a >= INFINITY || b >= INFINITY) {
      return INFINITY;
    }
    return clamp(a + b);
  }

  /** Returns the score, cut to the range from minus to plus INFINITY. */
  public static int clamp(int score) {
    return Math.clamp(score, -INFINITY, INFINITY);
  }

  /** Returns the score as text: {@code INFINITY}, {@code -INFINITY} or the number. */
  public static String format(int score) {
    if (score >= INFINITY) {
      return "INFINITY";
    }
    return score <= -INFINITY ? "-INFINITY" : Integer.toString(score);
  }
}
