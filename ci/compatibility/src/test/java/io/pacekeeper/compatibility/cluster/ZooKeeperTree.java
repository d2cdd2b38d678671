package io.pacekeeper.compatibility.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;

/**
 * Znodes as text, two lines each: the path with {@code ephemeral} where it is and the access list,
 * then the data. Compressed data is written in Base64.
 */
final class ZooKeeperTree {
  private static final String EPHEMERAL = "ephemeral";
  private static final String BASE64 = "base64:";

  private ZooKeeperTree() {}

  /** Returns all znodes below a path and itself, each after its parent. */
  static List<String> save(ZooKeeper client, String path)
      throws KeeperException, InterruptedException {
    List<String> lines = new ArrayList<>();
    Stat stat = new Stat();
    byte[] data = client.getData(path, false, stat);
    StringBuilder head = new StringBuilder(path);
    if (stat.getEphemeralOwner() != 0) {
      head.append(' ').append(EPHEMERAL);
    }
    for (ACL entry : client.getACL(path, stat)) {
      Id id = entry.getId();
      head.append(' ').append(entry.getPerms()).append(':').append(id.getScheme());
      head.append(':').append(id.getId());
    }
    lines.add(head.toString());
    lines.add(data == null ? "" : text(data));
    for (String child : client.getChildren(path, false).stream().sorted().toList()) {
      lines.addAll(save(client, path + "/" + child));
    }
    return lines;
  }

  /** Returns the line with the data of each znode, by its path. */
  static SortedMap<String, String> data(List<String> lines) {
    SortedMap<String, String> data = new TreeMap<>();
    for (int i = 0; i < lines.size(); i += 2) {
      data.put(lines.get(i).split(" ", 2)[0], lines.get(i + 1));
    }
    return data;
  }

  /** Creates the znodes; the ephemeral ones end with the session of the client. */
  static void load(ZooKeeper client, List<String> lines)
      throws KeeperException, InterruptedException {
    for (int i = 0; i < lines.size(); i += 2) {
      List<String> words = List.of(lines.get(i).split(" "));
      boolean ephemeral = words.contains(EPHEMERAL);
      List<ACL> access = new ArrayList<>();
      for (String word : words.subList(ephemeral ? 2 : 1, words.size())) {
        String[] parts = word.split(":", 3);
        access.add(new ACL(Integer.parseInt(parts[0]), new Id(parts[1], parts[2])));
      }
      create(client, words.get(0), lines.get(i + 1), access, ephemeral);
    }
  }

  private static void create(
      ZooKeeper client, String path, String data, List<ACL> access, boolean ephemeral)
      throws KeeperException, InterruptedException {
    String parent = path.substring(0, path.lastIndexOf('/'));
    if (!parent.isEmpty() && client.exists(parent, false) == null) {
      create(client, parent, "", ZooDefs.Ids.OPEN_ACL_UNSAFE, false);
    }
    CreateMode mode = ephemeral ? CreateMode.EPHEMERAL : CreateMode.PERSISTENT;
    client.create(path, bytes(data), access, mode);
  }

  private static String text(byte[] data) {
    String text = new String(data, UTF_8);
    return Arrays.equals(data, text.getBytes(UTF_8))
        ? text
        : BASE64 + Base64.getEncoder().encodeToString(data);
  }

  private static byte[] bytes(String text) {
    return text.startsWith(BASE64)
        ? Base64.getDecoder().decode(text.substring(BASE64.length()))
        : text.getBytes(UTF_8);
  }
}
