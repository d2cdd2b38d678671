package io.pacekeeper.agents.tools;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All that the tools tell of a cluster, as texts, so that the companion can read it from a file.
 */
record KnownCluster(Map<String, String> texts) {
  static KnownCluster read(Path file) {
    return new KnownCluster(ToolFiles.readTexts(file));
  }

  void write(Path file) throws IOException {
    ToolFiles.writeTexts(file, texts, "What agents are told while they stop without the store");
  }

  /** Returns how many nodes can run a clone, absent ones too; 0 if that is unknown. */
  int hosts(String clone) {
    return (int) text("hosts/" + clone).lines().count();
  }

  @Nullable String value(Attribute attribute) {
    return texts.get(attribute.key());
  }

  /** Throws if the attributes of a node are unknown, which is not the same as missing. */
  void requireReadable(String node, int status) throws ToolFailure {
    String problem = texts.get("unreadable/" + node);
    if (problem != null) {
      throw new ToolFailure(status, problem);
    }
  }

  KnownCluster with(Attribute attribute, @Nullable String value) {
    Map<String, String> next = new HashMap<>(texts);
    if (value == null) {
      next.remove(attribute.key());
    } else {
      next.put(attribute.key(), value);
    }
    return new KnownCluster(next);
  }

  KnownCluster readBy(String incarnation) {
    Map<String, String> next = new HashMap<>(texts);
    next.put("reader", incarnation);
    return new KnownCluster(next);
  }

  boolean isReadBy(String incarnation) {
    return incarnation.equals(texts.get("reader"));
  }

  List<String> nodes() {
    return text("nodes").lines().toList();
  }

  List<String> members() {
    return text("members").lines().toList();
  }

  String id(String node) {
    return text("id/" + node);
  }

  String status(boolean xml) {
    return text(xml ? "xml" : "text");
  }

  /**
   * Returns a line with the node and role of each active instance; null for an unknown resource.
   */
  @Nullable String places(String resource) {
    return texts.get("places/" + resource);
  }

  private String text(String key) {
    return texts.getOrDefault(key, "");
  }
}
