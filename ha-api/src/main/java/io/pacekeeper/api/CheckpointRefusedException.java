package io.pacekeeper.api;

/** A save of {@link Checkpoints} was refused. Nothing of it is stored, now or later. */
public final class CheckpointRefusedException extends HaException {
  private static final long serialVersionUID = 1;

  /** Why a save was refused. Later versions may add reasons. */
  public enum Reason {
    /** The activation has stopped, or a newer one exists. It can never save again. */
    ENDED,
    /** There would be too many keys or bytes. */
    TOO_LARGE,
    /** The activation saves too often. It may save again after 100 milliseconds. */
    TOO_OFTEN,
    /** The store cannot be reached, or does not accept the write. A later save may succeed. */
    UNAVAILABLE
  }

  private final Reason reason;

  public CheckpointRefusedException(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  /** Returns why it was refused. */
  public Reason reason() {
    return reason;
  }
}
