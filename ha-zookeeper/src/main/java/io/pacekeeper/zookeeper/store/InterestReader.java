package io.pacekeeper.zookeeper.store;

import io.pacekeeper.core.controller.Effect.Interest;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;

/**
 * Reads all documents of an interest in parallel, after a sync. A document that is deleted in the
 * meantime counts as absent.
 */
final class InterestReader {
  private final ZnodePaths paths;
  private final DocumentReader reader;
  private final ZooKeeper zooKeeper;
  private final Interest interest;
  private final Answer answer;
  private final Queue<Stored> found = new ConcurrentLinkedQueue<>();
  private final PendingReplies tally = new PendingReplies(1, this::finish);
  private volatile int allCheckpoints;

  /** Receives the result. One of its methods is called, once. */
  interface Answer {
    void done(List<Stored> documents, int allCheckpoints);

    void failed(Code code);
  }

  InterestReader(
      ZnodePaths paths,
      DocumentReader reader,
      ZooKeeper zooKeeper,
      Interest interest,
      Answer answer) {
    this.paths = paths;
    this.reader = reader;
    this.zooKeeper = zooKeeper;
    this.interest = interest;
    this.answer = answer;
  }

  void begin() {
    tally.expect();
    zooKeeper.sync(paths.root(), (rc, path, ctx) -> tally.arrived(Code.get(rc)), null);
    Set<String> instances = interest.checkpoints();
    if (instances == null) {
      readCluster();
    } else if (instances.isEmpty()) {
      readAll(Kind.CHECKPOINTS);
    } else {
      instances.forEach(name -> read(DocumentKey.checkpoints(name)));
      countCheckpoints();
    }
    tally.arrived(Code.OK);
  }

  private void countCheckpoints() {
    tally.expect();
    zooKeeper.exists(
        paths.container(Kind.CHECKPOINTS),
        false,
        (rc, path, ctx, stat) -> {
          allCheckpoints = stat == null ? 0 : stat.getNumChildren();
          tally.arrived(Code.get(rc));
        },
        null);
  }

  private void readCluster() {
    for (DocumentKey key : ZnodePaths.SINGLE) {
      if (interest.includes(key)) {
        read(key);
      }
    }
    for (Kind kind : ZnodePaths.KINDS_BY_NODE) {
      if (interest.includes(kind)) {
        readAll(kind);
      } else {
        read(new DocumentKey(kind, interest.node()));
      }
    }
  }

  private void readAll(Kind kind) {
    tally.expect();
    zooKeeper.getChildren(
        paths.container(kind),
        false,
        (rc, path, ctx, children) -> {
          if (children != null) {
            reader.listed(kind, children);
            children.stream()
                .filter(name -> kind == Kind.CHECKPOINTS || ZnodePaths.isNode(name))
                .forEach(name -> read(new DocumentKey(kind, name)));
          }
          tally.arrived(Code.get(rc));
        },
        null);
  }

  private void read(DocumentKey key) {
    tally.expect();
    reader.read(
        zooKeeper,
        key,
        new DocumentReader.Answer() {
          @Override
          public void found(Stored stored) {
            found.add(stored);
            tally.arrived(Code.OK);
          }

          @Override
          public void absent() {
            tally.arrived(Code.OK);
          }

          @Override
          public void failed(Code code) {
            if (code == Code.NOAUTH && key.kind() == Kind.CHECKPOINTS) {
              // One wrong access list must not keep the other services from starting.
              found(new Stored(key, 0, 0, 0, 0, null, "its access list denies that"));
              return;
            }
            // Some roles may read everything except the access document.
            boolean hidden = code == Code.NOAUTH && key.equals(DocumentKey.ACCESS);
            tally.arrived(hidden ? Code.OK : code);
          }
        });
  }

  private void finish(Code errors) {
    if (errors == Code.OK) {
      answer.done(
          found.stream().sorted(Comparator.comparing(Stored::key)).toList(), allCheckpoints);
    } else {
      answer.failed(errors);
    }
  }
}
