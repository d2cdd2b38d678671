package io.pacekeeper.simulator.neighbour;

import java.util.List;

/** A monitor is on time, unless the monitors of its own node take the places that it may use. */
final class NoBlindSpot {
  /** Seconds until the place of a monitor that has ended is taken again. */
  private static final double HANDOVER = 0.05;

  private final Facts facts;
  private final Verdicts verdicts;

  NoBlindSpot(Facts facts, Verdicts verdicts) {
    this.facts = facts;
    this.verdicts = verdicts;
  }

  /** Call it once a second. */
  void look() {
    for (Instance one : facts.all()) {
      double late = facts.now() - one.checkedAt - one.service.interval();
      if (late > 1
          && one.state == Instance.State.RUNNING
          && !one.inMonitor
          && !one.toldToStop
          && !facts.leaving.contains(one.node)
          && late > 1 + turns(one) * Service.MONITOR_TIMEOUT) {
        verdicts.fail(
            NoBlindSpot.class, "the monitor of %s is %s s late".formatted(one, Math.round(late)));
      }
    }
  }

  /** Returns for how many other monitors in a row one may have to wait. */
  private long turns(Instance one) {
    int places = facts.workload.threads();
    List<Instance> running =
        facts.all().stream()
            .filter(it ->
                (it.inMonitor || facts.now() - it.monitorEndedAt < HANDOVER) && it.isOn(one.node))
            .toList();
    if (running.stream().anyMatch(it -> it.service.equals(one.service))) {
      return running.size() < places * 7 / 8 ? 0 : 1 + one.service.shards() * 3L / places;
    }
    return running.size() < places ? 0 : 1;
  }
}
