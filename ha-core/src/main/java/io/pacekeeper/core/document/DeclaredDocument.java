package io.pacekeeper.core.document;

import com.google.common.collect.ImmutableSortedSet;
import io.pacekeeper.core.document.ConfigDocument.Application;
import java.util.Set;

/**
 * What a node has declared last. It outlives the node's JVM, so that a node that is down still
 * counts. It says nothing of the node itself, so nodes of one release store the same bytes.
 *
 * @param application the name of its application
 * @param declarations the version, and everything that the node's code declares
 * @param checkpoints the services whose code keeps checkpoints
 */
public record DeclaredDocument(
    String application, Application declarations, Set<String> checkpoints) implements Document {
  public DeclaredDocument {
    checkpoints = ImmutableSortedSet.copyOf(checkpoints);
  }

  /** Creates declarations without checkpoints. */
  public DeclaredDocument(String application, Application declarations) {
    this(application, declarations, Set.of());
  }
}
