package io.pacekeeper.api.internal;

/** The settings of a resource contradict each other, or a value is out of range. */
public final class InvalidDefinitionException extends IllegalArgumentException {
  private static final long serialVersionUID = 1;

  private final String problem;

  public InvalidDefinitionException(String resource, String problem) {
    super("resource " + resource + ": " + problem);
    this.problem = problem;
  }

  /** Returns what is wrong, without the name of the resource. */
  public String problem() {
    return problem;
  }
}
