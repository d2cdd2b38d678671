package io.pacekeeper.zookeeper;

import com.google.common.collect.Lists;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/**
 * Reads the access lists of a znode and of all below it. Each job and shard can have a znode, so it
 * sends many requests before it waits, and asks only parents for their children.
 */
final class SubtreeAccess {
  /** Well below the 1,000 outstanding requests at which a server slows all its clients. */
  private static final int AT_ONCE = 200;

  private record Answer(String path, Code code, List<ACL> list, Stat stat) {}

  private SubtreeAccess() {}

  /**
   * Returns the lists by path, with parents first. What is deleted meanwhile may be missing.
   *
   * @param timeout how long to wait for each answer
   */
  static Map<String, List<ACL>> read(ZooKeeper zooKeeper, String root, Duration timeout)
      throws KeeperException, InterruptedException {
    Map<String, List<ACL>> lists = new LinkedHashMap<>();
    List<String> level = List.of(root);
    while (!level.isEmpty()) {
      List<String> next = new ArrayList<>();
      for (List<String> batch : Lists.partition(level, AT_ONCE)) {
        for (CompletableFuture<Answer> asked : ask(zooKeeper, batch)) {
          Answer answer = await(asked, timeout);
          if (answer.code == Code.OK) {
            lists.put(answer.path, answer.list);
            next.addAll(children(zooKeeper, answer));
          } else if (answer.code != Code.NONODE || answer.path.equals(root)) {
            throw KeeperException.create(answer.code, answer.path);
          }
        }
      }
      level = next;
    }
    return lists;
  }

  private static List<CompletableFuture<Answer>> ask(ZooKeeper zooKeeper, List<String> paths) {
    List<CompletableFuture<Answer>> answers = new ArrayList<>();
    for (String path : paths) {
      CompletableFuture<Answer> answer = new CompletableFuture<>();
      zooKeeper.getACL(
          path,
          new Stat(),
          (code, same, context, list, stat) ->
              answer.complete(new Answer(path, Code.get(code), list, stat)),
          /* ctx= */ null);
      answers.add(answer);
    }
    return answers;
  }

  private static Answer await(CompletableFuture<Answer> answer, Duration timeout)
      throws KeeperException, InterruptedException {
    try {
      return answer.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw KeeperException.create(Code.CONNECTIONLOSS);
    }
  }

  private static List<String> children(ZooKeeper zooKeeper, Answer parent)
      throws KeeperException, InterruptedException {
    if (parent.stat.getNumChildren() == 0) {
      return List.of();
    }
    try {
      return zooKeeper.getChildren(parent.path, false).stream()
          .map(name -> parent.path + "/" + name)
          .toList();
    } catch (KeeperException.NoNodeException gone) {
      return List.of();
    }
  }
}
