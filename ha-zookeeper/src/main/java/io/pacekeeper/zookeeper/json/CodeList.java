package io.pacekeeper.zookeeper.json;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableSortedSet;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.JsonReader;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * The resources that a node has code for, if they are too many for its member document. That is
 * ephemeral and cannot have children, so it names a list in a znode of its own. Nodes with the same
 * code have lists of the same name.
 */
public final class CodeList {
  /** The number of resources above which they are listed apart. */
  public static final int THRESHOLD = 1000;

  private static final String AGENTS = "agents";
  private static final String POINTER = "codeList";

  private CodeList() {}

  /** Replaces the list in the JSON of a member by its name, and returns the list. */
  public static byte[] moveOut(ObjectNode member) {
    byte[] list = DocumentFormat.bytes(member.objectNode().set(AGENTS, member.remove(AGENTS)));
    member.put("format", DocumentChunks.FORMAT).put(POINTER, DocumentChunks.name(list));
    return list;
  }

  /** Takes the name of the list off the JSON of a member; null if it has none. */
  public static @Nullable String takeName(ObjectNode member) {
    if (member.path("format").asInt() != DocumentChunks.FORMAT || !member.has(POINTER)) {
      return null;
    }
    return member.put("format", DocumentFormat.FORMAT).remove(POINTER).asText();
  }

  /** Reads the JSON of a list. */
  public static SortedSet<String> read(byte[] list) {
    return ImmutableSortedSet.copyOf(JsonReader.of(DocumentFormat.parse(list)).textArray(AGENTS));
  }
}
