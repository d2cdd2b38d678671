package io.pacekeeper.api.internal;

import io.pacekeeper.api.HaException;

/** The store cannot be reached or does not answer, as opposed to refusing a request. */
public final class StoreUnreachableException extends HaException {
  private static final long serialVersionUID = 1;

  public StoreUnreachableException(String message) {
    super(message);
  }

  public StoreUnreachableException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Returns the exception for a failed request: one of this kind, or one for a refusal. */
  public static HaException orRefusal(boolean unreachable, String message) {
    return unreachable ? new StoreUnreachableException(message) : new HaException(message);
  }
}
