package io.pacekeeper.simulator.costs.draw;

/**
 * The runs of a job, which is due each minute.
 *
 * @param seconds how long a run takes
 * @param repeated whether the job repeats an interrupted run
 */
public record Runs(int seconds, boolean repeated) {
  @Override
  public String toString() {
    return "runs of " + seconds + " s" + (repeated ? ", repeated" : "");
  }
}
