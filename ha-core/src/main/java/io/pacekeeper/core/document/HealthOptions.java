package io.pacekeeper.core.document;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.Score;
import java.time.Duration;

/**
 * The cluster's options about the health of nodes, with Pacemaker's names and meanings where that
 * has them.
 *
 * @param strategy what health means ({@code node-health-strategy})
 * @param base what every node begins with under {@code progressive} ({@code node-health-base})
 * @param green the score of green under {@code progressive} and {@code custom} ({@code
 *     node-health-green})
 * @param yellow that of yellow ({@code node-health-yellow})
 * @param red that of red ({@code node-health-red})
 * @param heap the thresholds for the heap of a node, in percent
 * @param load the thresholds for the load of a node, in percent of what its processors can do
 * @param dampening how long a new color has to be measured before it is shown ({@code
 *     node-health-dampening})
 */
public record HealthOptions(
    HealthStrategy strategy,
    int base,
    int green,
    int yellow,
    int red,
    Thresholds heap,
    Thresholds load,
    Duration dampening) {
  /** The default of {@code dampening}: half a minute. */
  public static final Duration DEFAULT_DAMPENING = Duration.ofSeconds(30);

  /** Health means nothing, and nothing is measured. */
  public static final HealthOptions DEFAULTS =
      new HealthOptions(
          HealthStrategy.NONE,
          0,
          0,
          0,
          -Score.INFINITY,
          Thresholds.OFF,
          Thresholds.OFF,
          DEFAULT_DAMPENING);

  /**
   * From which percentage on a value is yellow and red; 0 for never.
   *
   * @param yellow from when on it is yellow
   * @param red from when on it is red
   */
  public record Thresholds(int yellow, int red) {
    /** Never. */
    public static final Thresholds OFF = new Thresholds(0, 0);

    public Thresholds {
      if (yellow < 0 || red < 0) {
        throw new IllegalArgumentException(
            "it must be a percentage, or 0 for never, but it is " + Math.min(yellow, red));
      }
      if (yellow > 0 && red > 0 && yellow >= red) {
        throw new IllegalArgumentException(
            "yellow, from %s%%, must begin before red, from %s%%".formatted(yellow, red));
      }
    }

    /** Returns whether there is anything to be measured. */
    public boolean isOn() {
      return yellow > 0 || red > 0;
    }
  }

  public HealthOptions {
    dampening = Durations.atMostTenYears(dampening);
    if (dampening.isNegative()) {
      throw new IllegalArgumentException(
          "node-health-dampening must be zero or longer, but it is " + Durations.format(dampening));
    }
    if (heap.yellow() > 100 || heap.red() > 100) {
      throw new IllegalArgumentException("a heap threshold must not be above 100%");
    }
  }

  /** Returns whether nodes measure anything. */
  public boolean measures() {
    return heap.isOn() || load.isOn();
  }
}
