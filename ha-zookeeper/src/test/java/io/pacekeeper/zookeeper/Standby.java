package io.pacekeeper.zookeeper;

import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.store.ClusterClient;
import java.util.List;

/** Writes a node's standby. Unlike the command, it does not wait for the node to confirm it. */
final class Standby {
  private Standby() {}

  /** Returns false if the node was already in that state. */
  static boolean set(ClusterClient client, String node, boolean standby, ChangeNote note) {
    List<Claim> claims = standby ? List.of(NodeDocument.unnamed()) : List.of();
    return client.change(
        DocumentKey.node(node),
        NodeDocument.EMPTY,
        before ->
            before.isStandby(note.at()) == standby ? before : before.withStandby(claims, note));
  }
}
