package io.pacekeeper.zookeeper.standalone;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.JsonReader;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.ZKDatabase;
import org.jspecify.annotations.Nullable;

/**
 * Finds other nodes in the memory of a standalone server, which is up to date even right after a
 * pause. It goes by their leases, because a pause ends their sessions.
 */
final class FolderRivals implements AwakeClock.Rivals {
  private final StandaloneFolder folder;
  private final ZKDatabase database;
  private final ZnodePaths paths;
  private final String node;

  FolderRivals(StandaloneStore.Running running) {
    this.folder = running.folder();
    this.database = running.server().getZKDatabase();
    this.paths = running.options().paths();
    this.node = running.node();
  }

  @Override
  public boolean exist() {
    try {
      return !folder.isHeld()
          || database.getChildren(paths.container(Kind.LEASE), null, null).stream()
              .filter(name -> !name.equals(node))
              .map(this::leaseOf)
              .anyMatch(lease -> lease == null || !lease.state().isOver());
    } catch (KeeperException | OutOfMemoryError e) {
      return true; // The guard reads the clock, and would halt the JVM if that threw.
    }
  }

  @Override
  public boolean haveTakenOver() {
    LeaseDocument lease = leaseOf(node);
    return lease != null
        && !lease.state().isOver()
        && !lease.incarnation().equals(folder.lastIncarnation());
  }

  /** Returns null if it is unknown. */
  private @Nullable LeaseDocument leaseOf(String name) {
    try {
      byte[] json = database.getData(paths.of(DocumentKey.lease(name)), new Stat(), null);
      return (LeaseDocument)
          DocumentFormat.read(Kind.LEASE, JsonReader.of(DocumentFormat.parse(json)));
    } catch (KeeperException | RuntimeException e) {
      return null;
    }
  }
}
