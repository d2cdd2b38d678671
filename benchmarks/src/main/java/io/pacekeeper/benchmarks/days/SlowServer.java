package io.pacekeeper.benchmarks.days;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Takes two minutes for each answer. It sends single bytes, and so notices a caller that dies. */
final class SlowServer implements AutoCloseable {
  private static final int BYTES = 480;
  private static final int MILLIS_PER_BYTE = 250;

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Instant> answered = new CopyOnWriteArrayList<>();
  private volatile boolean called;

  SlowServer() throws IOException {
    server.createContext("/", this::answer);
    server.setExecutor(threads);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
  }

  boolean wasCalled() {
    return called;
  }

  /** Returns when the calls began that have got their whole answer. */
  List<Instant> answered() {
    return List.copyOf(answered);
  }

  private void answer(HttpExchange call) throws IOException {
    Instant begun = Instant.now();
    called = true;
    try (call) {
      call.sendResponseHeaders(200, BYTES);
      for (int i = 0; i < BYTES; i++) {
        TimeUnit.MILLISECONDS.sleep(MILLIS_PER_BYTE);
        call.getResponseBody().write('.');
        call.getResponseBody().flush();
      }
      answered.add(begun);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
