package io.pacekeeper.api.internal.process;

import java.io.IOException;

/** Starts processes without tying the application's class loader to a thread of the JDK. */
public final class Processes {
  private Processes() {}

  /**
   * Starts a process. In Java 17, the thread that waits for its end inherits the context class
   * loader, and then serves the processes of later deployments.
   */
  public static Process start(ProcessBuilder builder) throws IOException {
    Thread thread = Thread.currentThread();
    ClassLoader loader = thread.getContextClassLoader();
    thread.setContextClassLoader(null);
    try {
      return builder.start();
    } finally {
      thread.setContextClassLoader(loader);
    }
  }
}
