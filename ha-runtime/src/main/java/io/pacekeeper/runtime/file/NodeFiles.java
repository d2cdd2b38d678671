package io.pacekeeper.runtime.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** The names and the folder of files that a node writes for people to look at. */
public final class NodeFiles {
  /**
   * The most characters. Most file systems allow 255 bytes, and the rest is for what comes before
   * and after the name.
   */
  private static final int MAX_LENGTH = 220;

  private static final int MAX_PART = 90;

  private NodeFiles() {}

  /**
   * Returns the part of a file name that tells the cluster and the node. If both are very long, it
   * has their beginnings and a hash.
   */
  public static String name(String cluster, String node) {
    String whole = cluster + "-" + node;
    if (whole.length() <= MAX_LENGTH) {
      return whole;
    }
    UUID hash = UUID.nameUUIDFromBytes(whole.getBytes(StandardCharsets.UTF_8));
    return beginning(cluster) + "-" + beginning(node) + "-" + hash;
  }

  private static String beginning(String name) {
    return name.substring(0, Math.min(name.length(), MAX_PART));
  }

  /** Creates a folder if there is none. It may be a symbolic link to one. */
  public static void createFolder(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      Files.createDirectories(folder);
    }
  }
}
