package io.pacekeeper.examples.libraries;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/** A thread of the application, or a client, that repeats a call until it is closed. */
final class Caller implements AutoCloseable {
  interface Call {
    void run() throws IOException, SQLException;
  }

  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();

  Caller(Call call) {
    var _ = thread.scheduleWithFixedDelay(() -> attempt(call), 0, 20, MILLISECONDS);
  }

  private static void attempt(Call call) {
    try {
      call.run();
    } catch (IOException | SQLException | IllegalStateException e) {
      // The service is down, or a test has broken it.
    }
  }

  @Override
  public void close() {
    thread.shutdown();
    await().pollDelay(Duration.ZERO).atMost(Duration.ofSeconds(30)).until(thread::isTerminated);
  }
}
