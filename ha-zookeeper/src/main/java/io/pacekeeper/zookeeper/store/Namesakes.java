package io.pacekeeper.zookeeper.store;

import static io.pacekeeper.zookeeper.connection.ZooKeeperOptions.DEFAULT_CHROOT;

import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.runtime.log.BackgroundLog;
import io.pacekeeper.zookeeper.connection.Refusal.Cure;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.store.ContainerZnodes.Outcome;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;

/**
 * Prevents a wrong path in the connect string from creating a second cluster of the same name.
 * Thread-safe.
 *
 * <p>Before a node creates its cluster, it looks for a cluster of that name in the places that the
 * user may have meant, and refuses if it finds one:
 *
 * <ul>
 *   <li>The connect string {@code zk1:2181/prod} puts the cluster into {@code /prod/pacekeeper}.
 *       The node looks in {@code /prod} and in {@code /pacekeeper}.
 *   <li>The connect string {@code zk1:2181} puts the cluster into {@code /pacekeeper}. The node
 *       looks in places such as {@code /prod/pacekeeper}, in case the user has forgotten {@code
 *       /prod}.
 * </ul>
 *
 * <p>If the user has set the chroot explicitly, the node warns instead of refusing, because staging
 * and production may use the same cluster name under different chroots.
 */
final class Namesakes {
  private static final BackgroundLog log = new BackgroundLog(Namesakes.class);

  /**
   * Skip the search for a cluster of the same name if the parent znode has more children than this,
   * because their list could overflow the client's buffer.
   */
  private static final int MAX_PATHS = 500;

  /** Only these prove a cluster. An application may have a znode with the cluster's name. */
  private static final List<Kind> SIGNS = List.of(Kind.LEASE, Kind.REPORT);

  private final ZooKeeperOptions options;

  /**
   * Whether this client has found or created its cluster before. If so, its path is known to be
   * right, and it skips the search when it recreates the cluster after ZooKeeper has lost its data.
   */
  private volatile boolean hasHadCluster;

  Namesakes(ZooKeeperOptions options) {
    this.options = options;
  }

  /**
   * Creates the cluster if it is missing, by running {@code creating}. Refuses instead if a cluster
   * of the same name exists under another path.
   *
   * @param done called once, with the refusal or with the outcome of {@code creating}
   */
  void guard(
      ZooKeeper zooKeeper,
      BiConsumer<ZooKeeper, Consumer<Outcome>> creating,
      Consumer<Outcome> done) {
    if (hasHadCluster) {
      creating.accept(zooKeeper, done);
      return;
    }
    Consumer<Outcome> noting =
        outcome -> {
          if (outcome.code() == Code.OK) {
            hasHadCluster = true;
          }
          done.accept(outcome);
        };
    check(zooKeeper, options, ifOk(() -> creating.accept(zooKeeper, noting), done));
  }

  /**
   * Checks that the cluster exists or may be created, without blocking.
   *
   * @param done called once
   */
  static void check(ZooKeeper zooKeeper, ZooKeeperOptions options, Consumer<Outcome> done) {
    checkAbove(zooKeeper, options, ifOk(() -> checkBelow(zooKeeper, options, done), done));
  }

  private static Consumer<Outcome> ifOk(Runnable next, Consumer<Outcome> otherwise) {
    return outcome -> {
      if (outcome.code() == Code.OK) {
        next.run();
      } else {
        otherwise.accept(outcome);
      }
    };
  }

  private static void checkAbove(
      ZooKeeper zooKeeper, ZooKeeperOptions options, Consumer<Outcome> done) {
    if (options.path().isEmpty()) {
      done.accept(new Outcome(Code.OK));
      return;
    }
    List<String> chroots = List.of(options.chroot(), options.path(), DEFAULT_CHROOT);
    find(
        zooKeeper,
        options.cluster(),
        chroots,
        (code, found) ->
            done.accept(
                code != Code.OK || found.isEmpty() || found.contains(options.chroot())
                    ? new Outcome(code)
                    : refusal(options, found.get(0))));
  }

  private static void checkBelow(
      ZooKeeper zooKeeper, ZooKeeperOptions options, Consumer<Outcome> done) {
    zooKeeper.exists(
        options.paths().root(),
        false,
        (rc, root, context, stat) -> {
          if (Code.get(rc) == Code.NONODE) {
            listPathsBelow(
                zooKeeper,
                options.chroot(),
                paths -> search(zooKeeper, options, paths, done),
                done);
          } else {
            done.accept(okIfConnected(Code.get(rc)));
          }
        },
        null);
  }

  /**
   * Lists the paths that the user may have left out of the connect string, such as {@code /prod}.
   * Calls {@code none} instead if there are too many paths, or they cannot be listed.
   */
  private static void listPathsBelow(
      ZooKeeper zooKeeper, String chroot, Consumer<List<String>> listed, Consumer<Outcome> none) {
    if (!chroot.endsWith(DEFAULT_CHROOT)) {
      listed.accept(List.of(chroot.equals("/") ? "" : chroot));
      return;
    }
    String path = withoutDefault(chroot);
    String parent = path.isEmpty() ? "/" : path;
    zooKeeper.exists(
        parent,
        false,
        (rc, any, context, stat) -> {
          if (stat == null || stat.getNumChildren() > MAX_PATHS) {
            none.accept(okIfConnected(Code.get(rc)));
            return;
          }
          zooKeeper.getChildren(
              parent,
              false,
              (answer, same, _, children) -> {
                if (children == null) {
                  none.accept(okIfConnected(Code.get(answer)));
                } else {
                  listed.accept(children.stream().sorted().map(name -> path + "/" + name).toList());
                }
              },
              null);
        },
        null);
  }

  /**
   * Treats every error but a lost connection as success. A node needs no permission above its own
   * path, so a znode that it may not read must not keep it from starting.
   */
  private static Outcome okIfConnected(Code code) {
    return new Outcome(ZooKeeperErrors.isLossOfConnection(code) ? code : Code.OK);
  }

  private static void search(
      ZooKeeper zooKeeper, ZooKeeperOptions options, List<String> paths, Consumer<Outcome> done) {
    // Also search this client's own chroot, because another node may have just created the cluster
    // there.
    Stream<String> below = paths.stream().map(path -> path + DEFAULT_CHROOT);
    find(
        zooKeeper,
        options.cluster(),
        Stream.concat(Stream.of(options.chroot()), below).toList(),
        (code, found) ->
            done.accept(
                code != Code.OK || found.isEmpty() || found.contains(options.chroot())
                    ? okIfConnected(code)
                    : besideDeeper(options, found.get(0))));
  }

  private static Outcome besideDeeper(ZooKeeperOptions options, String other) {
    String servers = options.connectString() + withoutDefault(other);
    if (options.chrootGiven()) {
      log.warn(
          "cluster {} is new in {}, but one of that name exists in {}, and both can run the same services: if you meant that one, end this JVM, and give it the servers {} and no chroot",
          options.cluster(),
          options.chroot(),
          other,
          servers);
      return new Outcome(Code.OK);
    }
    String first =
        options.path().isEmpty() ? "" : "remove " + options.path() + " from the servers, and ";
    return new Outcome(
        Code.NONODE,
        "cluster %1$s exists in %2$s, and a second one in %3$s could run its services twice: to stay in %3$s, %4$sgive the chroot %3$s; if you meant the other cluster, end all nodes that lack its path, and then give the servers %5$s"
            .formatted(options.cluster(), other, options.chroot(), first, servers),
        Cure.SETTING);
  }

  private static String withoutDefault(String chroot) {
    return chroot.substring(0, chroot.length() - DEFAULT_CHROOT.length());
  }

  /**
   * Finds the chroots that contain a cluster of this name, and passes them to {@code done} in their
   * original order.
   */
  private static void find(
      ZooKeeper zooKeeper,
      String cluster,
      List<String> chroots,
      BiConsumer<Code, List<String>> done) {
    Set<String> absent = ConcurrentHashMap.newKeySet();
    PendingReplies tally =
        new PendingReplies(
            chroots.size() * SIGNS.size(),
            code ->
                done.accept(
                    code, chroots.stream().filter(chroot -> !absent.contains(chroot)).toList()));
    // A follower may not know a new cluster yet.
    zooKeeper.sync("/", (rc, path, context) -> {}, null);
    for (String chroot : chroots) {
      for (Kind sign : SIGNS) {
        zooKeeper.exists(
            new ZnodePaths(chroot, cluster).container(sign),
            false,
            (rc, path, context, stat) -> {
              Code code = Code.get(rc);
              if (code == Code.NONODE) {
                absent.add(chroot);
              }
              tally.arrived(code == Code.NOAUTH ? Code.OK : code);
            },
            null);
      }
    }
  }

  private static Outcome refusal(ZooKeeperOptions options, String other) {
    return new Outcome(
        Code.NONODE,
        "cluster %s exists in %s of ZooKeeper at %s, and a second one in %s could run its services twice: remove %s from the servers, and give the chroot %s to use that cluster, or the chroot %s to create a separate one"
            .formatted(
                options.cluster(),
                other,
                options.connectString(),
                options.chroot(),
                options.path(),
                other,
                options.chroot()),
        Cure.SETTING);
  }
}
