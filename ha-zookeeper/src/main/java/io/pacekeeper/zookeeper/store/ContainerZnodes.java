package io.pacekeeper.zookeeper.store;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.zookeeper.access.AccessLists;
import io.pacekeeper.zookeeper.access.AccessTracker;
import io.pacekeeper.zookeeper.connection.Refusal.Cure;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/**
 * Creates the persistent parent znodes of the documents, and the access document of a protected
 * cluster. Each znode has its access list from the start. Nothing is written if all of them exist.
 */
final class ContainerZnodes {
  private final ZooKeeperOptions options;
  private final ZnodePaths paths;
  private final Namesakes namesakes;
  private final AccessTracker access;
  private final OpenClusterGuard guard;

  /** A znode that must exist. */
  private record Wanted(String path, List<ACL> access, String data) {}

  /**
   * The result of an attempt.
   *
   * @param code {@code OK}, {@code NONODE} if the cluster is absent or refused, or another error
   * @param reason explains the error, unless the code does
   * @param cure what ends the error
   */
  record Outcome(Code code, @Nullable String reason, Cure cure) {
    Outcome(Code code, @Nullable String reason) {
      this(code, reason, Cure.TIME);
    }

    Outcome(Code code) {
      this(code, null);
    }

    /** Returns whether ZooKeeper, and not one of the guards, has refused to create the cluster. */
    boolean isDeniedCreation() {
      return code == Code.NONODE && reason != null && cure == Cure.TIME;
    }
  }

  ContainerZnodes(ZooKeeperOptions options, AccessTracker access, OpenClusterGuard guard) {
    this.options = options;
    this.paths = options.paths();
    this.namesakes = new Namesakes(options);
    this.access = access;
    this.guard = guard;
  }

  /**
   * Creates the missing znodes and reads the roles, without blocking.
   *
   * @param done called once, on ZooKeeper's event thread, with the first error if there is one
   */
  void ensure(ZooKeeper zooKeeper, Consumer<Outcome> done) {
    namesakes.guard(zooKeeper, this::ensureAll, done);
  }

  private void ensureAll(ZooKeeper zooKeeper, Consumer<Outcome> done) {
    then(
        access::follow,
        zooKeeper,
        done,
        () -> {
          guard.readMembers(zooKeeper);
          ensure(
              zooKeeper,
              top(),
              () -> {
                // Only the servers know the access list of a new root, whichever node made it.
                if (access.get().root() == null && !access.lists().areKnown()) {
                  then(access::read, zooKeeper, done, () -> ensureBelow(zooKeeper, done));
                } else {
                  ensureBelow(zooKeeper, done);
                }
              },
              done);
        });
  }

  /** An asynchronous step that may fail. */
  private interface Step {
    void begin(ZooKeeper zooKeeper, Consumer<Code> done);
  }

  private static void then(
      Step step, ZooKeeper zooKeeper, Consumer<Outcome> failed, Runnable succeeded) {
    step.begin(
        zooKeeper,
        code -> {
          if (code == Code.OK) {
            succeeded.run();
          } else {
            failed.accept(new Outcome(code));
          }
        });
  }

  private void ensureBelow(ZooKeeper zooKeeper, Consumer<Outcome> done) {
    if (access.lists().areForOthers()) {
      done.accept(new Outcome(Code.NOAUTH));
      return;
    }
    List<ACL> root = access.get().root();
    if (access.lists().areKnown() && root != null && !root.equals(access.lists().ofRoot())) {
      // The root was created for all identities of its creator, so restrict it to the roles.
      zooKeeper.setACL(paths.root(), access.lists().ofRoot(), -1, (rc, p, ctx, stat) -> {}, null);
    }
    ensure(zooKeeper, below(), () -> done.accept(outcome(guard.refusalToJoin())), done);
  }

  private Outcome outcome(@Nullable String refusal) {
    // A node with credentials needs no restart: it joins after pk access protect.
    Cure cure = options.isProtecting() ? Cure.ADMINISTRATOR : Cure.SETTING;
    return refusal == null ? new Outcome(Code.OK) : new Outcome(Code.NONODE, refusal, cure);
  }

  /** Returns the znodes above the cluster, and its root. */
  private List<Wanted> top() {
    boolean explicit = access.lists().areKnown();
    boolean open = options.credentials() == null && !explicit;
    List<ACL> creators = Ids.CREATOR_ALL_ACL;
    List<ACL> root = explicit ? access.lists().ofRoot() : open ? Ids.OPEN_ACL_UNSAFE : creators;
    List<ACL> above = new ArrayList<>(explicit ? access.lists().ofRoot() : creators);
    // Other clusters, with other credentials, may be created beside this one.
    above.add(new ACL(Perms.READ | Perms.CREATE, Ids.ANYONE_ID_UNSAFE));
    List<Wanted> wanted = new ArrayList<>();
    for (String path : paths.ancestors()) {
      wanted.add(new Wanted(path, open ? Ids.OPEN_ACL_UNSAFE : above, ""));
    }
    wanted.add(new Wanted(paths.root(), root, ""));
    return wanted;
  }

  /** Returns the znodes of the cluster below its root. */
  private List<Wanted> below() {
    AccessLists lists = access.lists();
    List<Wanted> wanted = new ArrayList<>();
    if (lists.areKnown()) {
      wanted.add(
          new Wanted(
              paths.of(DocumentKey.ACCESS),
              lists.of(DocumentKey.ACCESS),
              DocumentFormat.write(lists.document()).toString()));
    }
    for (String path : paths.containers()) {
      if (!path.equals(paths.root())) {
        wanted.add(new Wanted(path, List.of(), ""));
      }
    }
    return wanted;
  }

  private void ensure(
      ZooKeeper zooKeeper, List<Wanted> wanted, Runnable there, Consumer<Outcome> failed) {
    Queue<Wanted> missing = new ConcurrentLinkedQueue<>();
    PendingReplies tally =
        new PendingReplies(
            wanted.size(),
            errors -> {
              if (errors != Code.OK) {
                failed.accept(new Outcome(errors));
              } else if (missing.isEmpty()) {
                there.run();
              } else {
                create(
                    zooKeeper, wanted.stream().filter(missing::contains).toList(), there, failed);
              }
            });
    for (Wanted one : wanted) {
      zooKeeper.exists(
          one.path(),
          false,
          (rc, p, ctx, stat) -> {
            Code code = Code.get(rc);
            if (code == Code.NONODE) {
              missing.add(one);
            }
            // Only a znode that exists can be closed, and a node needs no right on an ancestor.
            boolean closedAbove = code == Code.NOAUTH && paths.ancestors().contains(one.path());
            tally.arrived(closedAbove ? Code.OK : code);
          },
          null);
    }
  }

  private void create(
      ZooKeeper zooKeeper, List<Wanted> missing, Runnable there, Consumer<Outcome> failed) {
    Queue<String> denied = new ConcurrentLinkedQueue<>();
    PendingReplies tally =
        new PendingReplies(
            missing.size(),
            code -> {
              if (code == Code.OK) {
                there.run();
              } else {
                failed.accept(code == Code.NOAUTH ? denial(denied.element()) : new Outcome(code));
              }
            });
    try {
      for (Wanted one : missing) {
        String refusal = guard.refusalToCreate(one.path(), accessOf(one));
        if (refusal != null) {
          failed.accept(outcome(refusal));
          return;
        }
      }
      for (Wanted one : missing) {
        zooKeeper.create(
            one.path(),
            one.data().getBytes(StandardCharsets.UTF_8),
            accessOf(one),
            CreateMode.PERSISTENT,
            (rc, p, ctx, name) -> {
              Code code = Code.get(rc);
              if (code == Code.NOAUTH) {
                denied.add(one.path());
              }
              tally.arrived(code == Code.NODEEXISTS ? Code.OK : code);
            },
            null);
      }
    } catch (IllegalStateException e) {
      failed.accept(new Outcome(Code.NOAUTH));
    }
  }

  private Outcome denial(String path) {
    boolean clusterExists = path.startsWith(paths.root() + "/");
    return new Outcome(
        clusterExists ? Code.NOAUTH : Code.NONODE, ZooKeeperErrors.mayNotCreate(options, path));
  }

  private List<ACL> accessOf(Wanted one) {
    return one.access().isEmpty() ? containerAccess(one.path()) : one.access();
  }

  private List<ACL> containerAccess(String path) {
    List<ACL> list = access.lists().of(paths, path);
    return list == null ? access.lists().ofContainer(Kind.NODE) : list;
  }
}
