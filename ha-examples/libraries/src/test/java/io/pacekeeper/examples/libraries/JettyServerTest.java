package io.pacekeeper.examples.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.server.Handler;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class JettyServerTest extends BusyServiceContract {
  private final int port = Http.freePort();
  private final Handler handler = Http.handler(path -> work());
  private final JettyServer web = new JettyServer(Http.address(port), handler);
  private final AtomicBoolean running = new AtomicBoolean();
  private final AtomicInteger answers = new AtomicInteger();

  @AutoClose final Caller client = new Caller(() -> answers.addAndGet(Http.get(port, "") ? 1 : 0));

  @Override
  Object service() {
    return web;
  }

  @Override
  protected void breakService() throws Exception {
    super.breakService();
    handler.getServer().stop();
  }

  @Override
  boolean holdsResources() {
    try (ServerSocket successor = takePort()) {
      return false;
    } catch (IOException e) {
      return true;
    }
  }

  @Test
  void theStopSucceedsAfterAStartThatFoundThePortTaken() throws Exception {
    try (ServerSocket other = takePort()) {
      assertThatThrownBy(web::start).hasMessageContaining("Failed to bind");
      web.stop();
    }
  }

  @Test
  @Tag("slow")
  void anOpenRequestGetsItsAnswer() throws Exception {
    JettyServer busy = startWith(() -> Work.forMillis(2_000));

    new ManualActivation().forceStop(busy::stop);

    await().until(() -> answers.get() > 0);
  }

  @Test
  @Tag("slow")
  void aLongRequestIsInterruptedWithinTheStopBudget() throws Exception {
    JettyServer busy = startWith(Work::untilInterrupted);

    new ManualActivation().forceStop(busy::stop);

    assertThat(running).isFalse();
  }

  @Test
  @Tag("slow")
  void theStopFailsIfARequestIgnoresItsInterrupt() throws Exception {
    JettyServer busy = startWith(() -> Work.forMillis(10_000));

    assertThatThrownBy(busy::stop).hasMessageContaining("still runs");
  }

  private ServerSocket takePort() throws IOException {
    return new ServerSocket(port, 1, Http.address(port).getAddress());
  }

  private JettyServer startWith(Runnable request) throws Exception {
    Handler slow =
        Http.handler(
            path -> {
              running.set(true);
              request.run();
              running.set(false);
            });
    var busy = new JettyServer(Http.address(port), slow);
    busy.start();
    await().pollInterval(Duration.ofMillis(10)).untilTrue(running);
    return busy;
  }
}
