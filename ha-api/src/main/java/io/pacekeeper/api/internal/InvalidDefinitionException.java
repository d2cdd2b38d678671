package io.pacekeeper.api.internal;

import org.jspecify.annotations.Nullable;

/** The settings of a resource contradict each other, or a value is out of range. */
public final class InvalidDefinitionException extends IllegalArgumentException {
  private static final long serialVersionUID = 1;

  private final String resource;
  private final String problem;

  public InvalidDefinitionException(String resource, String problem) {
    this(resource, problem, null);
  }

  public InvalidDefinitionException(String resource, String problem, @Nullable Throwable cause) {
    super("resource " + resource + ": " + problem, cause);
    this.resource = resource;
    this.problem = problem;
  }

  /** Returns the id of the resource. */
  public String resource() {
    return resource;
  }

  /** Returns what is wrong, without the name of the resource. */
  public String problem() {
    return problem;
  }
}
