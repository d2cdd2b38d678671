package io.pacekeeper.zookeeper.store;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.store.json.UnknownFields;
import io.pacekeeper.zookeeper.access.AccessTracker;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import java.util.Map;

/** Checks in advance that a commit of new documents fits into one ZooKeeper request. */
public final class CommitSize {
  /** The bytes that each user with a password adds to the access list of a new znode. */
  private static final int BYTES_OF_A_USER = 64;

  private static final int MEBIBYTE = 1 << 20;

  private CommitSize() {}

  /** Throws an {@link IllegalArgumentException} with the remedy if the commit is too large. */
  public static void check(
      ZooKeeperOptions options,
      Transaction commit,
      Map<DocumentKey, UnknownFields> fields,
      int users) {
    LastReadings none = new LastReadings();
    MultiRequest request =
        none.copying(
            fields,
            () -> new MultiRequest(options.paths(), none, AccessTracker.Known.OPEN, commit));
    long size = request.size() + (long) request.operations().size() * users * BYTES_OF_A_USER;
    if (size > options.largestRequest()) {
      throw new IllegalArgumentException(
          "it needs %s bytes, and ZooKeeper accepts %s: set -Djute.maxbuffer=%s on all servers and in PACEKEEPER_JAVA_OPTS"
              .formatted(size, options.largestRequest(), (size / MEBIBYTE + 2) * MEBIBYTE));
    }
  }
}
