package io.pacekeeper.simulator.costs.play;

import io.pacekeeper.simulator.costs.draw.Draw;
import io.pacekeeper.testkit.junit.TestCluster;

/** What the parts of one play share. */
record Stage(Draw draw, TestCluster cluster, Timeline time, Faults faults, Accounts accounts) {
  int entriesOn(String node) {
    return draw.entries().get(cluster.nodes().indexOf(node));
  }
}
