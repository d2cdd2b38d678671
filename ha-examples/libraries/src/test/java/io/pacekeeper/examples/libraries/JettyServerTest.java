package io.pacekeeper.examples.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.pacekeeper.programs.Ports;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class JettyServerTest extends BusyServiceContract {
  private final int port = Ports.reserve();
  private final Handler handler = Http.handler(path -> work());
  private final JettyServer web = new JettyServer(Http.address(port), handler);
  private final ManualActivation activation = new ManualActivation();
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
      web.stop(activation);
    }
  }

  @Test
  @Tag("slow")
  void anOpenRequestGetsItsAnswer() throws Exception {
    JettyServer busy = startWith(() -> Work.forMillis(2_000));

    activation.forceStop(() -> busy.stop(activation));

    await().until(() -> answers.get() > 0);
  }

  @Test
  @Tag("slow")
  void aLongRequestIsInterruptedWithinTheStopBudget() throws Exception {
    JettyServer busy = startWith(Work::untilInterrupted);

    activation.forceStop(() -> busy.stop(activation));

    assertThat(running).isFalse();
  }

  @Test
  @Tag("slow")
  void theStopFailsIfARequestIgnoresItsInterrupt() throws Exception {
    JettyServer busy = startWith(() -> Work.forMillis(10_000));
    activation.beginStop(Duration.ofMillis(100));

    assertThatThrownBy(() -> busy.stop(activation)).hasMessageContaining("still runs");
  }

  /** The answer is complete, so Jetty itself sees nothing to wait for. */
  @Test
  @Tag("slow")
  void theStopWaitsForARequestThatWorksOnAfterItsAnswer() throws Exception {
    var ended = new AtomicBoolean();
    Handler early =
        new Handler.Abstract() {
          @Override
          public boolean handle(Request request, Response response, Callback callback) {
            Content.Sink.write(response, true, "done", callback);
            if (!running.getAndSet(true)) {
              Work.forMillis(6_000);
              ended.set(true);
            }
            return true;
          }
        };
    var busy = new JettyServer(Http.address(port), early);
    busy.start();
    await().untilTrue(running);
    activation.beginStop(Duration.ofSeconds(20));

    busy.stop(activation);

    assertThat(ended).isTrue();
  }

  @Test
  @Tag("slow")
  void aLongPollNeitherFailsTheStopNorDelaysTheNextOne() throws Exception {
    client.close();
    var polled = new JettyServer(Http.address(port), Http.servlet(path -> {}));
    polled.start();
    try (Socket poll = Http.openLongPoll(port)) {
      activation.forceStop(() -> polled.stop(activation));
    }

    polled.start();

    assertThat(Http.get(port, "again")).isTrue();
    assertTimeoutPreemptively(Duration.ofMillis(2_900), () -> polled.stop(activation));
  }

  private ServerSocket takePort() throws IOException {
    return new ServerSocket(port, 1, Http.address(port).getAddress());
  }

  private JettyServer startWith(Runnable request) throws Exception {
    Handler slow =
        Http.handler(path -> {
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
