package io.pacekeeper.api;

/**
 * Thrown if a resource is no longer allowed to be active, because the cluster ordered its stop or
 * the node's lease has expired.
 */
public class ActivationEndedException extends HaException {
  private final String resource;
  private final long fencingToken;

  /**
   * Creates the exception.
   *
   * @param resource the id of the resource
   * @param fencingToken the token of the activation that has ended
   * @param reason why the activation has ended
   */
  public ActivationEndedException(String resource, long fencingToken, String reason) {
    super(resource + " may not be active with token " + fencingToken + ": " + reason);
    this.resource = resource;
    this.fencingToken = fencingToken;
  }

  /** Returns the id of the resource. */
  public String resource() {
    return resource;
  }

  /** Returns the token of the activation that has ended. */
  public long fencingToken() {
    return fencingToken;
  }
}
