package io.pacekeeper.core.document;

import com.google.common.collect.ImmutableSortedSet;
import io.pacekeeper.core.document.ConfigDocument.Application;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a node has declared last. It outlives the node's JVM, so that a node that is down still
 * counts. It says nothing of the node itself, so nodes of one release store the same bytes.
 *
 * @param application the name of its application
 * @param declarations the version, and everything that the node's code declares
 * @param checkpoints the services whose code keeps checkpoints
 * @param turnedOff the jobs that it leaves out, because their schedule is {@code -}
 */
public record DeclaredDocument(
    String application, Application declarations, Set<String> checkpoints, Set<String> turnedOff)
    implements Document {
  public DeclaredDocument {
    checkpoints = ImmutableSortedSet.copyOf(checkpoints);
    turnedOff = ImmutableSortedSet.copyOf(turnedOff);
  }

  /** Returns whether it is the same release. Older versions do not say what is turned off. */
  public boolean declaresTheSameAs(@Nullable DeclaredDocument other) {
    return other != null
        && application.equals(other.application)
        && declarations.equals(other.declarations)
        && checkpoints.equals(other.checkpoints);
  }
}
