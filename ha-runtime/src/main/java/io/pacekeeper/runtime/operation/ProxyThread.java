package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.ToolApi;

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

  boolean actsFor(Thread operation) {
    return principal.equals(operation);
  }

  /** Returns the thread for which the calling one acts, or else that one itself. */
  public static Thread currentPrincipal() {
    Thread current = Thread.currentThread();
    return current instanceof ProxyThread proxy ? proxy.principal : current;
  }
}
