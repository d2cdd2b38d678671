package io.pacekeeper.zookeeper.store;

import io.pacekeeper.core.controller.Effect.Interest;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.runtime.log.BackgroundLog;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import io.pacekeeper.zookeeper.json.DocumentChunks;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Sets persistent recursive watches on the documents of interest, and reads those that change. At
 * most one read of a document is in flight. Any number of changes during that read cause one more.
 */
final class ChangeWatcher {
  private static final BackgroundLog log = new BackgroundLog(ChangeWatcher.class);

  /** The delay before a refused watch is retried. */
  private static final Duration ASK_AGAIN = Duration.ofSeconds(1);

  private final ZnodePaths paths;
  private final DocumentReader reader;
  private final Supplier<@Nullable ZooKeeper> connected;
  private final Predicate<DocumentKey> isToBeRead;
  private final Duration requestedSession;
  private final Executor later;
  private final Consumer<? super Input.FromLayer> mailbox;
  private final Watcher watcher = this::happened;

  /** The documents that are being read, and whether each has to be read once more. */
  private final ConcurrentMap<DocumentKey, Boolean> underWay = new ConcurrentHashMap<>();

  /** The age of each of those reads, in looks of the supervisor. */
  private final ConcurrentMap<DocumentKey, Integer> looks = new ConcurrentHashMap<>();

  private volatile @Nullable Interest interest;

  /** The handle that has the watches, and the paths that are watched or requested. */
  private @Nullable ZooKeeper handle;

  private final Set<String> watched = new TreeSet<>();

  /**
   * Creates a watcher.
   *
   * @param connected supplies the handle if it is connected, else null
   * @param isToBeRead decides whether a changed document is read
   */
  ChangeWatcher(
      ZnodePaths paths,
      DocumentReader reader,
      Supplier<@Nullable ZooKeeper> connected,
      Predicate<DocumentKey> isToBeRead,
      Duration requestedSession,
      Function<Duration, Executor> timer,
      Consumer<? super Input.FromLayer> mailbox) {
    this.isToBeRead = isToBeRead;
    this.requestedSession = requestedSession;
    this.later = timer.apply(ASK_AGAIN);
    this.paths = paths;
    this.reader = reader;
    this.connected = connected;
    this.mailbox = mailbox;
  }

  /** Changes the interest, now or at the next connection. */
  void watch(Interest next) {
    interest = next;
    ZooKeeper zooKeeper = connected.get();
    if (zooKeeper != null) {
      apply(zooKeeper);
    }
  }

  /**
   * Updates a handle's watches to match the interest, adding new ones before removing old ones.
   * Watches survive a reconnect, but not a new handle. Never blocks. It is synchronized because
   * both the controller's thread and the event thread call it.
   */
  @SuppressWarnings("ReferenceEquality") // It must be the same object.
  synchronized void apply(ZooKeeper zooKeeper) {
    if (zooKeeper != handle) {
      handle = zooKeeper;
      watched.clear();
    }
    Set<String> wanted = wanted();
    for (String path : wanted) {
      if (watched.add(path)) {
        add(zooKeeper, path, false);
      }
    }
    for (String path : List.copyOf(watched)) {
      if (!wanted.contains(path)) {
        watched.remove(path);
        remove(zooKeeper, path);
      }
    }
  }

  /** Reads a document and posts its state to the mailbox. */
  void refresh(DocumentKey key) {
    boolean[] begins = new boolean[1];
    underWay.compute(
        key,
        (k, again) -> {
          begins[0] = again == null;
          return again != null;
        });
    if (begins[0]) {
      read(key);
    }
  }

  /** Counts a look of the supervisor, and returns the age of the oldest read in looks. */
  int look() {
    looks.keySet().retainAll(underWay.keySet());
    int most = 0;
    for (DocumentKey key : underWay.keySet()) {
      most = Math.max(most, looks.merge(key, 1, Integer::sum));
    }
    return most;
  }

  /** Forgets the readings of a handle that may never finish them. */
  void abandon() {
    underWay.clear();
    looks.clear();
  }

  /** Never the cluster's root: the servers would send a notification for each checkpoint. */
  private Set<String> wanted() {
    Interest current = interest;
    Set<String> result = new TreeSet<>();
    if (current == null) {
      return result;
    }
    if (current.everything()) {
      result.add(paths.codeLists()); // A damaged list makes its member unreadable.
    }
    for (DocumentKey key : ZnodePaths.SINGLE) {
      if (current.includes(key)) {
        result.add(paths.of(key));
      }
    }
    for (Kind kind : ZnodePaths.KINDS_BY_NODE) {
      result.add(
          current.includes(kind)
              ? paths.container(kind)
              : paths.of(new DocumentKey(kind, current.node())));
    }
    return result;
  }

  /** Returns the news of a connection, with the timeout that the servers have granted. */
  Input.Connected connected(ZooKeeper zooKeeper) {
    return new Input.Connected(
        zooKeeper.getSessionId(),
        Duration.ofMillis(zooKeeper.getSessionTimeout()),
        requestedSession);
  }

  private void add(ZooKeeper zooKeeper, String path, boolean again) {
    zooKeeper.addWatch(
        path,
        watcher,
        AddWatchMode.PERSISTENT_RECURSIVE,
        (rc, p, ctx) -> {
          if (rc != Code.OK.intValue()) {
            notWatched(zooKeeper, path, Code.get(rc), again);
          } else if (again) {
            // Changes were missed in the meantime, so treat this as a reconnect.
            mailbox.accept(connected(zooKeeper));
          }
        },
        null);
  }

  /**
   * Forgets a watch that may not be set, so that it is retried: on reconnecting if the connection
   * was lost, otherwise after a short delay.
   */
  @SuppressWarnings("ReferenceEquality") // It must be the same object.
  private synchronized void notWatched(ZooKeeper zooKeeper, String path, Code code, boolean again) {
    if (zooKeeper != handle) {
      return;
    }
    watched.remove(path);
    if (!ZooKeeperErrors.isLossOfConnection(code)) {
      if (!again) {
        log.warn("{} cannot be watched ({}): changes are noticed late", path, code);
      }
      later.execute(() -> askAgain(zooKeeper, path));
    }
  }

  @SuppressWarnings("ReferenceEquality") // It must be the same object.
  private synchronized void askAgain(ZooKeeper zooKeeper, String path) {
    if (connected.get() == zooKeeper && wanted().contains(path) && watched.add(path)) {
      add(zooKeeper, path, true);
    }
  }

  private static void remove(ZooKeeper zooKeeper, String path) {
    // Further events for this path are ignored, so the result does not matter.
    zooKeeper.removeAllWatches(path, Watcher.WatcherType.Any, true, (rc, p, ctx) -> {}, null);
  }

  private void happened(WatchedEvent event) {
    String path = event.getPath();
    Interest current = interest;
    if (event.getType() == Watcher.Event.EventType.None || path == null || current == null) {
      return;
    }
    DocumentKey key = paths.keyOf(path);
    if (key != null
        && event.getType() == Watcher.Event.EventType.NodeDataChanged
        && DocumentChunks.isName(path.substring(path.lastIndexOf('/') + 1))) {
      reader.chunkChanged(key);
    }
    if (key != null && current.includes(key) && isToBeRead.test(key)) {
      refresh(key);
    }
  }

  private void read(DocumentKey key) {
    ZooKeeper zooKeeper = connected.get();
    if (zooKeeper == null) {
      // Everything is read again after a reconnect.
      underWay.remove(key);
      return;
    }
    reader.read(
        zooKeeper,
        key,
        new DocumentReader.Answer() {
          @Override
          public void found(Stored stored) {
            pass(zooKeeper, new Input.Changed(stored));
            finished(key);
          }

          @Override
          public void absent() {
            pass(zooKeeper, new Input.Removed(key));
            finished(key);
          }

          @Override
          public void failed(Code code) {
            if (!ZooKeeperErrors.isLossOfConnection(code)) {
              log.warn("{} could not be read: {}", key, code);
            }
            finished(key);
          }
        });
  }

  /** Posts a result unless its handle was abandoned: the new handle may have read newer data. */
  @SuppressWarnings("ReferenceEquality") // It must be the same object.
  private void pass(ZooKeeper zooKeeper, Input.FromLayer news) {
    if (connected.get() == zooKeeper) {
      mailbox.accept(news);
    }
  }

  private void finished(DocumentKey key) {
    looks.remove(key);
    Boolean again = underWay.computeIfPresent(key, (k, more) -> more ? Boolean.FALSE : null);
    if (again != null) {
      read(key);
    }
  }
}
