package io.pacekeeper.api;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Starts a resource by opening it, and stops it by closing it. */
final class OpenedAgent<T extends AutoCloseable> implements ResourceAgent {
  private final Resource.TypedOpener<T> opener;
  private final Resource.Check<? super T> check;
  private volatile @Nullable T opened;

  OpenedAgent(Resource.TypedOpener<T> opener, Resource.Check<? super T> check) {
    this.opener = opener;
    this.check = check;
  }

  @Override
  public void start(Activation activation) throws Exception {
    opened =
        Objects.requireNonNull(
            opener.open(activation),
            () -> "the opener of " + activation.resource() + " returned null");
  }

  @Override
  public void stop() throws Exception {
    AutoCloseable closing = opened;
    if (closing != null) {
      closing.close();
      opened = null;
    }
  }

  @Override
  public boolean monitor() throws Exception {
    T current = opened;
    return current != null && check.works(current);
  }
}
