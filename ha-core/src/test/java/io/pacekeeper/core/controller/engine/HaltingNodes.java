package io.pacekeeper.core.controller.engine;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.admin.AskNodes;
import io.pacekeeper.core.admin.Plan;
import io.pacekeeper.core.admin.Requester;
import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.JoinOptions;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Transaction;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Nodes whose JVMs are halted for the failed stops of the importer. */
abstract class HaltingNodes {
  private static final int TICKS_A_SECOND = 10;

  /** What the stop does after a failure. */
  enum Stop {
    THROWS,
    /** The report of the failed stop leaves the JVM before the halt. */
    THROWS_AND_IS_REPORTED,
    HANGS,
    COPES
  }

  final Deployments shop = new Deployments();
  final TinyCluster cluster = shop.cluster;
  private final Set<TinyCluster.Node> buried = new HashSet<>();

  /** The seconds at which JVMs were halted. */
  final List<Integer> halts = new ArrayList<>();

  List<ResourceDefinition> code = List.of();
  Stop stop = Stop.THROWS;
  JoinOptions joining = JoinOptions.DEFAULTS;
  boolean companions = true;
  boolean supervised;
  int tick;

  void start(int nodes) {
    for (int n = 1; n <= nodes; n++) {
      start("n" + n);
    }
  }

  void start(String name) {
    LeaseOptions lease = LeaseOptions.ofLength(Duration.ofSeconds(8));
    TinyCluster.Node node =
        cluster.add(name, lease, joining, code.toArray(ResourceDefinition[]::new));
    node.holdsOperations = true;
    node.service = call -> fails(node, call) ? "no file for the " + call.operation() : null;
    node.fate = write -> node.dead && stop != Stop.THROWS_AND_IS_REPORTED ? Fate.LOST : Fate.DONE;
    node.connect();
  }

  void pass(int seconds) {
    for (int end = tick + seconds * TICKS_A_SECOND; tick < end; tick++) {
      cluster.pass(Duration.ofSeconds(1).dividedBy(TICKS_A_SECOND));
      for (TinyCluster.Node node : List.copyOf(cluster.nodes.values())) {
        if (!node.dead) {
          node.held.stream().filter(call -> !hangs(node, call)).forEach(node::finish);
          node.held.clear();
        } else if (node.halted != null && buried.add(node)) {
          halts.add(tick / TICKS_A_SECOND);
          bury(node.name);
        }
      }
    }
  }

  void bury(String node) {
    shop.crash(node);
    if (companions) {
      cluster.write(DocumentKey.lease(node), cluster.lease(node).with(LeaseDocument.State.DEAD));
    }
    if (supervised) {
      start(node);
    }
  }

  /** Returns what the command says beside the answers of the nodes. */
  List<String> cleanUp(@Nullable String node) {
    Requester root = new Requester("root", "pk", null, "at " + tick, ZoneOffset.UTC, null);
    List<String> said = new ArrayList<>();
    Verb verb = AskNodes.cleanup("importer", node);
    while (verb != null) {
      Plan plan = verb.plan(shop.view(), root);
      for (Transaction.Step step : plan.writes()) {
        cluster.write(
            step.key(),
            step instanceof Transaction.Set set
                ? set.document()
                : ((Transaction.Create) step).document());
      }
      said.addAll(plan.messages());
      pass(1);
      verb = plan.next();
    }
    return said;
  }

  abstract boolean fails(TinyCluster.Node node, Effect.RunOperation call);

  boolean hangs(TinyCluster.Node node, Effect.RunOperation call) {
    return stop == Stop.HANGS && call.operation() == Operation.STOP && fails(node, call);
  }
}
