package io.pacekeeper.examples.store;

import com.sun.net.httpserver.HttpServer;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Role;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Like {@link StoreNode}, but once the folder's parent has the file {@code linked}, the check of a
 * replica fails while there is no primary.
 */
public final class LinkedStoreNode {
  private LinkedStoreNode() {}

  public static class LinkedStore extends ReplicatedStore {
    private final HaNode node;
    private final Path linked;

    LinkedStore(HaNode node, Path folder, String address) {
      super(node, folder, address);
      this.node = node;
      this.linked = folder.resolveSibling("linked");
    }

    @Override
    public boolean works(Activation activation) {
      return super.works(activation)
          && (!Files.exists(linked)
              || node.locateAll("store").stream()
                  .anyMatch(replica -> replica.role() == Role.PROMOTED));
    }
  }

  public static void main(String[] args) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(args[2], 0), 0);
    try (HaNode node = ZooKeeperNode.builder(args[0]).cluster("store").node(args[1]).build()) {
      String address = args[2] + ":" + server.getAddress().getPort();
      ReplicatedStore store = new LinkedStore(node, Path.of(args[4]), address);
      node.add(store);
      server.createContext("/", request -> StorePort.serve(store, request));
      server.start();
      node.join();
      node.whenClosed().toCompletableFuture().join();
    } finally {
      server.stop(0);
    }
  }
}
