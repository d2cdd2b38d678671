package io.pacekeeper.zookeeper.standalone;

import java.lang.invoke.MethodHandles;
import org.apache.zookeeper.server.NIOServerCnxnFactory;

/** Prepares the classes of ZooKeeper's server for a JVM that belongs to an application. */
public final class ServerClasses {
  private ServerClasses() {}

  /** Call it before a server starts: one of them replaces the handler of uncaught exceptions. */
  public static synchronized void initialize() {
    Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
    try {
      MethodHandles.lookup().ensureInitialized(NIOServerCnxnFactory.class);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("ZooKeeper's server is not accessible", e);
    } finally {
      Thread.setDefaultUncaughtExceptionHandler(before);
    }
  }
}
