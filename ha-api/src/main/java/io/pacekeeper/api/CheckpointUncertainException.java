package io.pacekeeper.api;

/**
 * A save of {@link Checkpoints} was sent, but not confirmed. The next activation gets either all of
 * its values or none of them. It is safe to save the same values again.
 */
public final class CheckpointUncertainException extends HaException {
  private static final long serialVersionUID = 1;

  public CheckpointUncertainException(String message) {
    super(message);
  }
}
