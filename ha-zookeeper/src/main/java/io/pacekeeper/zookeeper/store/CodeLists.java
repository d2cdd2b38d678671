package io.pacekeeper.zookeeper.store;

import com.google.common.collect.MapMaker;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import io.pacekeeper.zookeeper.json.CodeList;
import io.pacekeeper.zookeeper.json.DocumentChunks;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/** Reads the code lists that members point to. Members with the same code share one set. */
final class CodeLists {
  private final ZnodePaths paths;
  private final String node;
  private final Map<String, SortedSet<String>> known = new MapMaker().weakValues().makeMap();

  /** Creates a reader for a node. Tools pass the empty name. */
  CodeLists(ZnodePaths paths, String node) {
    this.paths = paths;
    this.node = node;
  }

  /**
   * Reads the list of a member. A node always checks its own, because only it can repair it.
   *
   * @param failed receives NONODE if the list is missing, damaged or has another name
   */
  void read(
      ZooKeeper zooKeeper,
      String member,
      String name,
      Consumer<SortedSet<String>> found,
      Consumer<Code> failed) {
    SortedSet<String> shared = known.get(name);
    if (shared != null && !member.equals(node)) {
      found.accept(shared);
      return;
    }
    zooKeeper.getData(
        paths.codeList(member),
        false,
        (rc, path, context, data, stat) -> {
          SortedSet<String> list = data == null ? null : parse(name, data);
          if (list != null) {
            found.accept(list);
          } else {
            failed.accept(rc == Code.OK.intValue() ? Code.NONODE : Code.get(rc));
          }
        },
        null);
  }

  private @Nullable SortedSet<String> parse(String name, byte[] stored) {
    try {
      byte[] json = DocumentChunks.join(List.of(name), Map.of(name, stored));
      return known.computeIfAbsent(name, any -> CodeList.read(json));
    } catch (IllegalArgumentException e) {
      return null;
    }
  }
}
