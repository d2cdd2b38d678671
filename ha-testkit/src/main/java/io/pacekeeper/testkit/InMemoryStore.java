package io.pacekeeper.testkit;

import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.testkit.store.SimulatedStore;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the store in tests: it keeps the documents of a cluster in memory and expires sessions
 * as ZooKeeper does. {@link io.pacekeeper.testkit.junit.TestCluster} is easier to use for tests of
 * services. Nodes use this store through a builder of your own:
 *
 * <pre>{@code
 * final class MemoryNode extends NodeBuilder<MemoryNode> {
 *   private final InMemoryStore store;
 *
 *   MemoryNode(InMemoryStore store) {
 *     this.store = store;
 *   }
 *
 *   protected MemoryNode self() {
 *     return this;
 *   }
 *
 *   protected ClusterLayer newLayer(String cluster, String node, LeaseOptions lease) {
 *     return store.newLayer();
 *   }
 * }
 * }</pre>
 *
 * <p>A test can then join several nodes to one store, and break their connections, expire their
 * sessions or {@link #stop} the store.
 *
 * <p>The store works in real time, on a daemon thread of its own. Thread-safe: each method returns
 * when its change has been made.
 */
public final class InMemoryStore implements AutoCloseable {
  private final SimulatedStore store;

  private InMemoryStore(SimulatedStore store) {
    this.store = store;
  }

  /** Creates an empty store. */
  public static InMemoryStore create(Duration sessionTimeout) {
    return new InMemoryStore(SimulatedStore.create(sessionTimeout));
  }

  /** Creates the connection of one node. */
  public InMemoryLayer newLayer() {
    return new InMemoryLayer(store.newClient());
  }

  /** Returns a document, or null if it does not exist. */
  public @Nullable Stored read(DocumentKey key) {
    return store.read(key);
  }

  /** Returns all documents. */
  public List<Stored> readAll() {
    return store.readAll();
  }

  /** Creates or replaces a document, whatever its version. */
  public void write(DocumentKey key, Document document) {
    store.write(key, document);
  }

  /**
   * Makes a document unreadable, to test how nodes handle a damaged document.
   *
   * @param problem the error that readers get
   */
  public void corrupt(DocumentKey key, String problem) {
    store.corrupt(key, problem);
  }

  /** Deletes a document, as an administrator may do by accident. */
  public void delete(DocumentKey key) {
    store.delete(key);
  }

  /** Expires a session at once. {@link InMemoryLayer#session} returns its id. */
  public void expire(long session) {
    store.expire(session);
  }

  /** Starts an outage: all connections break, and nobody can connect. */
  public void stop() {
    store.stop();
  }

  /** Ends an outage. Every session gets its full timeout to connect again. */
  public void restart() {
    store.restart();
  }

  /** Ends the store's thread. Layers hear nothing from it any more. */
  @Override
  public void close() {
    store.close();
  }
}
