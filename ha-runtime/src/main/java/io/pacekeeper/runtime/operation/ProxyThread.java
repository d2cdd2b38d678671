package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.internal.ToolApi;

/** A thread that does the work of an operation, whose own thread waits for it. */
@ToolApi
public final class ProxyThread extends Thread {
  private volatile Thread principal = Thread.currentThread();

  /** Creates one that acts for the calling thread. */
  public ProxyThread(Runnable work, String suffix) {
    super(work, Thread.currentThread().getName() + suffix);
  }

  /** The operation waits for it no longer. */
  public void giveUp() {
    principal = this;
    interrupt();
  }

  /**
   * Returns the proxy thread that is working for {@code operation}, or {@code operation} itself if
   * there is none.
   */
  public static Thread actingFor(Thread operation) {
    for (Thread thread : BodyThreads.all()) {
      if (thread instanceof ProxyThread proxy && proxy.principal.equals(operation)) {
        return proxy;
      }
    }
    return operation;
  }

  /** Returns the thread for which the calling one acts, or else that one itself. */
  public static Thread currentPrincipal() {
    Thread current = Thread.currentThread();
    return current instanceof ProxyThread proxy ? proxy.principal : current;
  }
}
