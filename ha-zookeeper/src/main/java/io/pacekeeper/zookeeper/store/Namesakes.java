package io.pacekeeper.zookeeper.store;

import static io.pacekeeper.zookeeper.connection.ZooKeeperOptions.DEFAULT_CHROOT;

import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.runtime.log.BackgroundLog;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.store.ContainerZnodes.Outcome;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;

/**
 * Keeps a path in the connect string from founding a second cluster. Whoever writes {@code
 * zk1:2181/prod} may have nodes that use {@code /prod} as their chroot, or the default chroot.
 * Whoever leaves the path out gets a warning.
 */
final class Namesakes {
  private static final BackgroundLog log = new BackgroundLog(Namesakes.class);

  /** Among more znodes than these, no namesake is looked for. */
  private static final int MAX_PATHS = 500;

  /** Only these prove a cluster. An application may have a znode with the cluster's name. */
  private static final List<Kind> SIGNS = List.of(Kind.LEASE, Kind.REPORT);

  private Namesakes() {}

  /**
   * Checks that the cluster exists or may be created, without blocking.
   *
   * @param done called once
   */
  static void check(ZooKeeper zooKeeper, ZooKeeperOptions options, Consumer<Outcome> done) {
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

  /**
   * Warns if a cluster that was just created has a namesake one level further down, without
   * blocking. That is no reason to refuse: staging and production may be laid out like that.
   */
  static void warnOfDeeper(ZooKeeper zooKeeper, ZooKeeperOptions options) {
    String chroot = options.chroot();
    if (!chroot.endsWith(DEFAULT_CHROOT)) {
      warnOf(zooKeeper, options, List.of(chroot.equals("/") ? "" : chroot));
      return;
    }
    String path = chroot.substring(0, chroot.length() - DEFAULT_CHROOT.length());
    String parent = path.isEmpty() ? "/" : path;
    // A list that exceeds the client's buffer would break the connection.
    zooKeeper.exists(
        parent,
        false,
        (rc, any, context, stat) -> {
          if (stat != null && stat.getNumChildren() <= MAX_PATHS) {
            zooKeeper.getChildren(
                parent,
                false,
                (listed, same, unused, children) -> {
                  if (children != null && !children.isEmpty()) {
                    warnOf(
                        zooKeeper,
                        options,
                        children.stream().sorted().map(name -> path + "/" + name).toList());
                  }
                },
                null);
          }
        },
        null);
  }

  /** Warns of the first of these paths with which a connect string leads to a namesake. */
  private static void warnOf(ZooKeeper zooKeeper, ZooKeeperOptions options, List<String> paths) {
    List<String> chroots = paths.stream().map(path -> path + DEFAULT_CHROOT).toList();
    find(
        zooKeeper,
        options.cluster(),
        chroots,
        (code, found) -> {
          if (code == Code.OK && !found.isEmpty()) {
            log.warn(
                "cluster {} is new in {}, but one of that name exists in {}, and both can run the same services: if you meant that one, end this JVM, and give it the servers {} and no chroot",
                options.cluster(),
                options.chroot(),
                found.get(0),
                options.connectString() + paths.get(chroots.indexOf(found.get(0))));
          }
        });
  }

  /** Finds the chroots that have a cluster of this name, in their order. */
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
                options.chroot()));
  }
}
