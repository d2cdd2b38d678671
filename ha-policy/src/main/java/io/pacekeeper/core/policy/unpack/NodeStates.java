package io.pacekeeper.core.policy.unpack;

import io.pacekeeper.api.Score;
import io.pacekeeper.core.policy.model.AttributeSets;
import io.pacekeeper.core.policy.model.KnownNode;
import io.pacekeeper.core.policy.model.NodeState;
import io.pacekeeper.core.policy.rule.RuleContext;
import io.pacekeeper.core.policy.rule.Words;
import io.pacekeeper.core.policy.working.NoQuorumPolicy;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of each node, and decides whether the node is online, offline or has to be
 * fenced.
 */
final class NodeStates {
  /** What is written where nothing has been seen of a node. */
  private static final long NEVER = -1;

  private NodeStates() {}

  static void read(WorkingSet working, NodeState state) {
    WorkingNode node = working.node(state.id(), state.name());
    if (node == null) {
      return;
    }
    readAttributes(working, node, state);
    node.setUnclean(false);
    String shutdown = node.attribute("shutdown");
    if (shutdown != null && !shutdown.equals("0")) {
      node.setShutdown(true);
    } else if ("member".equalsIgnoreCase(state.expected())) {
      node.setExpectedUp(true);
    }
    if (!node.member()) {
      node.setOnline(false);
    } else if (working.options().stonithEnabled()) {
      decideWithFencing(working, node, state);
    } else {
      decideWithoutFencing(working, node, state);
    }
    finish(working, node);
  }

  /**
   * Applies the state of a node that the caller knows.
   *
   * @throws IllegalArgumentException if the node is not defined
   */
  static WorkingNode apply(WorkingSet working, KnownNode known) {
    WorkingNode node = working.node(known.name(), known.name());
    if (node == null) {
      throw new IllegalArgumentException("unknown node " + known.name() + ": define it");
    }
    node.attributes().putAll(known.attributes());
    node.failCounts().putAll(known.failCounts());
    node.promotionScores().putAll(known.promotionScores());
    node.setUnclean(false);
    node.setStandby(known.standby());
    node.setMaintenance(known.maintenance());
    node.setShutdown(known.shuttingDown());
    node.setExpectedUp(known.online() && !known.shuttingDown());
    node.setOnline(known.online());
    finish(working, node);
    return node;
  }

  private static void finish(WorkingSet working, WorkingNode node) {
    if (!node.online() || node.shutdown()) {
      node.setBaseScore(-Score.INFINITY);
    }
    if (!working.haveQuorum()
        && node.online()
        && working.options().noQuorumPolicy() == NoQuorumPolicy.SUICIDE) {
      fence(working, node, "cluster does not have quorum");
    }
  }

  private static void readAttributes(WorkingSet working, WorkingNode node, NodeState state) {
    Nodes.builtIn(node, working.options());
    RuleContext context = RuleContext.timeOnly(working.time(), working::recheckBy);
    AttributeSets.merge(state.attributes(), null, context, true, node.attributes());
    Nodes.addCapacity(node, state.utilization(), context);
    Nodes.nameSite(node, working.options());
    if (Words.isTrue(node.attribute("standby"))) {
      node.setStandby(true);
    }
    if (Words.isTrue(node.attribute("maintenance"))) {
      node.setMaintenance(true);
    }
  }

  /** Returns since when a node has been a member, in seconds since the epoch; 0: it is none. */
  private static long memberSince(WorkingSet working, NodeState state) {
    Boolean word = Words.truth(state.membership());
    if (word != null) {
      return word ? working.now() : 0;
    }
    Long since = Words.leadingInteger(state.membership());
    return since == null || since < 0 ? NEVER : since;
  }

  /** Returns whether the controller of a node takes part: a word, or the time since when. */
  private static boolean peerOnline(NodeState state) {
    Long since = Words.leadingInteger(state.peer());
    return "online".equalsIgnoreCase(state.peer()) || (since != null && since > 0);
  }

  private static void decideWithoutFencing(WorkingSet working, WorkingNode node, NodeState state) {
    if (memberSince(working, state) <= 0) {
      return;
    }
    if (peerOnline(state)) {
      node.setOnline("member".equalsIgnoreCase(state.join()));
    } else if (node.expectedUp()) {
      fence(working, node, "peer is unexpectedly down");
    }
  }

  private static void decideWithFencing(WorkingSet working, WorkingNode node, NodeState state) {
    long since = memberSince(working, state);
    boolean member = since > 0;
    boolean peer = peerOnline(state);
    if (node.shutdown()) {
      node.setOnline(peer);
      return;
    }
    node.setOnline(member);
    String join = state.join() == null ? "" : state.join();
    if (since == NEVER) {
      fence(working, node, "peer has not been seen by the cluster");
    } else if (join.equals("banned")) {
      fence(working, node, "peer failed Pacemaker membership criteria");
    } else if (terminate(node.attribute("terminate"))) {
      if (member || peer || !join.equals("down")) {
        fence(working, node, "fencing was requested");
      }
    } else if (state.expected() == null || state.expected().equals("down")) {
      if (member && !peer && pendingTooLong(working, since)) {
        fence(working, node, "peer pending timed out on joining the process group");
      } else if (member || peer) {
        setPending(node);
      }
    } else if (!member) {
      working.actions().fenceNode(node, "peer is no longer part of the cluster", true);
    } else if (!peer) {
      fence(working, node, "peer process is no longer available");
    } else if (join.equals("pending") || join.equals("down")) {
      setPending(node);
    } else if (!join.equals("member")) {
      fence(working, node, "peer was in an unknown state");
    }
  }

  private static boolean pendingTooLong(WorkingSet working, long since) {
    long timeout = working.options().nodePendingTimeout();
    if (timeout <= 0) {
      return false;
    }
    if (working.now() >= since + timeout) {
      return true;
    }
    working.recheckBy(since + timeout);
    return false;
  }

  private static void setPending(WorkingNode node) {
    node.setStandby(true);
    node.setPending(true);
  }

  private static boolean terminate(@Nullable String word) {
    Long number = Words.leadingInteger(word);
    return Words.isTrue(word) || (number != null && number > 0);
  }

  private static void fence(WorkingSet working, WorkingNode node, String reason) {
    working.actions().fenceNode(node, reason, false);
  }
}
