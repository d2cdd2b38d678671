package io.pacekeeper.core.document;

import com.google.common.collect.ImmutableSortedMap;
import java.util.SortedMap;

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

  /** Returns the kind of a service that the node has Java code for. */
  public ResourceKind kind(String id) {
    return clones.getOrDefault(id, ResourceKind.SINGLE);
  }
}
