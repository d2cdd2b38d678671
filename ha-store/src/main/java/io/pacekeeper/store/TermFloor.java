package io.pacekeeper.store;

import com.google.common.collect.Maps;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.ElectedDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.runtime.Clock;
import io.pacekeeper.runtime.LayerConnections;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.runtime.NodeSetup;
import io.pacekeeper.runtime.admin.StoreConnection;
import io.pacekeeper.runtime.admin.Waiting;
import java.time.Duration;
import java.util.List;

/** Starts a node with fencing tokens above those of another cluster. */
public final class TermFloor {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private TermFloor() {}

  /**
   * Starts a node that does not run, so that it is elected in a term above this one.
   *
   * @param builder has built the node
   */
  public static void startAbove(long term, HaNode node, NodeBuilder<?> builder) {
    new LayerConnections(
            NodeSetup.of(builder).layers(), TIMEOUT, Waiting.inRealTime(Clock.system()::now))
        .use(store -> {
          raise(store, node.name(), term);
          // While this connection keeps the server of a standalone node running.
          node.start();
          return node;
        });
  }

  /** An election goes above the node's own record, even in a cluster that has never had a DC. */
  private static void raise(StoreConnection store, String node, long term) {
    DocumentKey key = DocumentKey.elected(node);
    Stored stored = Maps.uniqueIndex(store.read(), Stored::key).get(key);
    Transaction.Step step = Transaction.write(key, stored, new ElectedDocument(term, "none"));
    Input.FromLayer answer = store.commit(new Transaction(List.of(step)));
    if (!(answer instanceof Input.Committed)) {
      throw new HaException(
          "the fencing tokens of %s could not be raised: %s".formatted(node, answer));
    }
  }
}
