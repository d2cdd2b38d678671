package io.pacekeeper.benchmarks.outages;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import io.pacekeeper.lab.evidence.EvidenceLine;
import io.pacekeeper.lab.evidence.EvidenceLine.Event;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What the evidence of one fault shows.
 *
 * @param nanos the longest time for which one service ran nowhere
 * @param overlaps the starts of a service that ran elsewhere
 * @param running how many services run at the end
 * @param lastStart when the last of them started
 */
record Damage(long nanos, int overlaps, int running, long lastStart) {
  static Damage of(List<EvidenceLine> evidence, long since) {
    SetMultimap<String, String> nodes = HashMultimap.create();
    Map<String, Long> stopped = new HashMap<>();
    long longest = 0;
    int overlaps = 0;
    long lastStart = since;
    for (EvidenceLine line :
        evidence.stream().sorted(Comparator.comparingLong(EvidenceLine::nanos)).toList()) {
      if (line.event() == Event.START) {
        if (nodes.containsKey(line.resource())) {
          overlaps++;
        } else if (line.nanos() >= since) {
          longest = Math.max(longest, line.nanos() - stopped.getOrDefault(line.resource(), since));
        }
        lastStart = line.nanos();
        nodes.put(line.resource(), line.node());
      } else if (nodes.remove(line.resource(), line.node())) {
        stopped.put(line.resource(), line.nanos());
      }
    }
    return new Damage(longest, overlaps, nodes.keySet().size(), lastStart);
  }
}
