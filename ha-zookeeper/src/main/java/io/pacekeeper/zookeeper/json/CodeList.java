package io.pacekeeper.zookeeper.json;

import com.google.common.collect.ImmutableSortedSet;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.JsonObject;
import io.pacekeeper.store.json.JsonReader;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * The resources that a node has code for, when they are too many for its member document. That
 * document is ephemeral and cannot have children, so it names a list in a separate znode. Equal
 * lists have equal names.
 *
 * <p>The ids of cloned services are not moved to this list. They stay uncompressed in the member
 * document, so they must fit into one znode: 1 MB unless {@code jute.maxbuffer} is raised.
 */
public final class CodeList {
  /** The number of resources above which the list is stored separately. */
  public static final int THRESHOLD = 1000;

  private static final String AGENTS = "agents";
  private static final String POINTER = "codeList";

  private CodeList() {}

  /** Replaces the list in the JSON of a member by its name, and returns the list. */
  public static byte[] moveOut(JsonObject member) {
    byte[] list = DocumentFormat.bytes(new JsonObject().put(AGENTS, member.get(AGENTS)));
    member
        .remove(AGENTS)
        .put("format", DocumentChunks.FORMAT)
        .put(POINTER, DocumentChunks.name(list));
    return list;
  }

  /** Removes the list's name from the JSON of a member and returns it, or null if there is none. */
  public static @Nullable String takeName(JsonObject member) {
    if (!DocumentChunks.hasItsFormat(member) || !member.has(POINTER)) {
      return null;
    }
    String name = member.text(POINTER);
    member.put("format", DocumentFormat.FORMAT).remove(POINTER);
    return name;
  }

  /** Reads the JSON of a list. */
  public static SortedSet<String> read(byte[] list) {
    return ImmutableSortedSet.copyOf(JsonReader.of(DocumentFormat.parse(list)).textArray(AGENTS));
  }
}
