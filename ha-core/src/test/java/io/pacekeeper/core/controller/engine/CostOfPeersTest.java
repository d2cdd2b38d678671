package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.pacekeeper.core.controller.Input;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The same faults with and without peers. Peers cost more than two leases extra only where
 * docs/peers.md says so. The DC is n1, and the other witnesses are n2 and n3.
 */
@Tag("thorough")
class CostOfPeersTest {
  private static final int NODES = 5;
  private static final double STEP = 0.25;

  /** With their margins, and rounded up to a step. */
  private static final double TWO_LEASES = 6.75;

  private static final double PATIENCE = 25;

  enum Fault {
    KILLED,
    KILLED_JUST_AFTER_THE_FIRST,
    KILLED_WHILE_LEAVING,
    KILLED_IN_AN_OUTAGE,
    CLOSED_IN_AN_OUTAGE,
    ISOLATED
  }

  enum Sequel {
    NEW_NODE,
    RESTART,
    REBOOT,
    REBOOT_OF_THE_FIRST
  }

  static Stream<Arguments> situations() {
    List<String> victims =
        List.of("n1", "n2", "n5", "n1 n2", "n2 n3 n4 n5", "n1 n2 n3", "n1 n2 n3 n4 n5");
    return Lists.<Object>cartesianProduct(
            List.of(Fault.values()), victims, List.of(Sequel.values()))
        .stream()
        .map(one -> Arguments.of(one.toArray()));
  }

  @ParameterizedTest
  @MethodSource("situations")
  void peersAreCheapUnlessNobodyCanKnow(Fault fault, String victims, Sequel sequel) {
    double without = secondsUntilAllRun(false, fault, victims.split(" "), sequel);
    double with = secondsUntilAllRun(true, fault, victims.split(" "), sequel);

    assertThat(without).isLessThan(PATIENCE - TWO_LEASES);
    assertThat(with > without + TWO_LEASES)
        .as("%s s with peers, %s s without", with, without)
        .isEqualTo(victims.startsWith("n1 n2 n3") && !leavesAProof(fault, sequel));
  }

  private static boolean leavesAProof(Fault fault, Sequel sequel) {
    return switch (fault) {
      case KILLED_JUST_AFTER_THE_FIRST, KILLED_WHILE_LEAVING -> true;
      case CLOSED_IN_AN_OUTAGE -> sequel != Sequel.NEW_NODE;
      case KILLED, KILLED_IN_AN_OUTAGE, ISOLATED ->
          sequel == Sequel.REBOOT || sequel == Sequel.REBOOT_OF_THE_FIRST;
    };
  }

  private static double secondsUntilAllRun(
      boolean ports, Fault fault, String[] victims, Sequel sequel) {
    TinyPeers peers =
        new TinyPeers(
            NODES,
            IntStream.range(0, NODES).mapToObj(i -> TinyPeers.monitored("r" + i)).toList(),
            ports);
    strike(peers, fault, victims);
    peers.lose(victims);
    peers.cluster.nodes.values().stream()
        .filter(node -> !node.connected)
        .forEach(TinyCluster.Node::connect);
    switch (sequel) {
      case NEW_NODE -> peers.join("n6");
      case RESTART -> Stream.of(victims).forEach(name -> restart(peers, name));
      case REBOOT, REBOOT_OF_THE_FIRST -> {
        peers.reboot();
        Stream.of(victims).limit(sequel == Sequel.REBOOT ? NODES : 1).forEach(peers::join);
      }
    }
    double seconds = 0;
    while (seconds < PATIENCE && peers.running().size() < NODES) {
      peers.pass(STEP);
      seconds += STEP;
    }
    return seconds;
  }

  private static void strike(TinyPeers peers, Fault fault, String[] victims) {
    switch (fault) {
      case KILLED -> peers.lose(victims);
      case KILLED_JUST_AFTER_THE_FIRST -> {
        peers.lose(victims[0]);
        peers.pass(2.6);
      }
      case KILLED_WHILE_LEAVING -> peers.leaveSlowly(victims);
      case KILLED_IN_AN_OUTAGE -> {
        peers.storeGoesAway();
        peers.lose(victims);
        peers.pass(5);
      }
      case CLOSED_IN_AN_OUTAGE -> {
        peers.storeGoesAway();
        Stream.of(victims)
            .forEach(name -> peers.node(name).tell(new Input.LeaveRequested("it is closed")));
        peers.pass(35);
      }
      case ISOLATED -> {
        List<String> alone = List.of(victims);
        peers.cutOff(victims);
        peers.passes = (from, to) -> !alone.contains(from) && !alone.contains(to);
        peers.pass(5);
        peers.passes = (from, to) -> true;
      }
    }
  }

  private static void restart(TinyPeers peers, String name) {
    Controller former = peers.node(name).controller;
    TinyCluster.Node next = peers.join(name);
    if (former.hasStoppedUnheard()) {
      next.tell(new Input.ProcessesEnded(Set.of(former.process())));
    }
  }
}
