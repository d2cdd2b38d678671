package io.pacekeeper.core.document;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.core.document.ConfigDocument.Application;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The kinds that the Java code of a node is written for. They stand in the member document, beside
 * the ids, so that no reader can combine the code of one JVM with the kinds of another.
 *
 * @param version the version of the node's application
 * @param clones the kind of each service that is not {@linkplain ResourceKind#SINGLE single}
 */
public record DeclaredKinds(long version, SortedMap<String, ResourceKind> clones) {
  public DeclaredKinds {
    clones = ImmutableSortedMap.copyOfSorted(clones);
  }

  public static DeclaredKinds of(Application declared) {
    SortedMap<String, ResourceKind> clones = new TreeMap<>();
    declared
        .resources()
        .forEach(
            (id, definition) -> {
              if (definition.cloning() != null && definition.agent() == null) {
                clones.put(id, ResourceKind.of(definition));
              }
            });
    return new DeclaredKinds(declared.version(), clones);
  }

  /** Returns the kind of a service that the node has Java code for. */
  public ResourceKind kind(String id) {
    return clones.getOrDefault(id, ResourceKind.SINGLE);
  }
}
