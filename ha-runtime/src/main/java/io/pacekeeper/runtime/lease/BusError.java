package io.pacekeeper.runtime.lease;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;

/**
 * Ends this JVM with SIGBUS, so with status 135, by a write beyond the end of a mapped file. Linux
 * shields process 1 of a container from the signals that it sends, but not from its faults.
 */
final class BusError implements Halter {
  private final Method setHandler;
  private final Object[] defaultForBus;
  private final ByteBuffer beyondEnd;
  private final FileOutputStream coreFilter;

  /** Throws if that cannot work here. */
  BusError() throws IOException, ReflectiveOperationException {
    Class<?> signals = Class.forName("sun.misc.Signal");
    Class<?> handlers = Class.forName("sun.misc.SignalHandler");
    Constructor<?> signal = signals.getConstructor(String.class);
    Object byDefault = handlers.getField("SIG_DFL").get(null);
    setHandler = signals.getMethod("handle", signals, handlers);
    defaultForBus = new Object[] {signal.newInstance("BUS"), byDefault};
    // First calls need memory, so each is made now in a way that changes nothing.
    try {
      setHandler.invoke(null, signal.newInstance("KILL"), byDefault);
    } catch (InvocationTargetException expected) {
      // That signal cannot have a handler.
    }
    try (FileChannel file =
        FileChannel.open(Files.createTempFile("pacekeeper", null), READ, WRITE, DELETE_ON_CLOSE)) {
      beyondEnd = file.map(FileChannel.MapMode.READ_WRITE, 0, 1);
      touch();
      file.truncate(0);
    }
    coreFilter = new FileOutputStream("/proc/self/coredump_filter");
    coreFilter.write(new byte[0]);
  }

  @Override
  public void halt(int status) {
    try {
      coreFilter.write('0'); // A core dump of the heap would be slow, and hold secrets.
      setHandler.invoke(null, defaultForBus);
    } catch (IOException | ReflectiveOperationException e) {
      // With a full heap, the call throws after it has set the handler.
    } finally {
      touch();
    }
  }

  private void touch() {
    beyondEnd.put(0, (byte) 0);
  }
}
