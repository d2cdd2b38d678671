package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.runtime.event.EventDispatcher;
import io.pacekeeper.runtime.lease.LeaseWatchdog;
import io.pacekeeper.runtime.log.LogContext;
import io.pacekeeper.runtime.operation.OperationThreads;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each thread of a node meets a heap that is really full, also while it handles that error. */
@Tag("slow")
class FullHeapTest {
  @Test
  void everyThreadGoesOnOrEndsTheNode(@TempDir Path folder) throws Exception {
    Path output = folder.resolve("output");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx16m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Hog.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor(90, TimeUnit.SECONDS)).isTrue();
    } finally {
      process.destroyForcibly();
    }

    assertThat(output)
        .content()
        .contains(
            "the controller has ended the node: true",
            "the guard has halted: true",
            "events are delivered: true",
            "operations run: true",
            "the end of a body is reported: true",
            "the end of a fencing thread is reported: true");
  }

  static final class Hog {
    private static volatile Object[] held;
    private static volatile boolean full;

    public static void main(String[] args) throws Exception {
      // Links what the main thread needs while the heap is full.
      full = true;
      free();
      System.out.println("the controller has ended the node: " + soon(controller()));
      System.out.println("the guard has halted: " + soon(watchdog()));
      System.out.println("events are delivered: " + soon(events()));
      System.out.println("operations run: " + soon(operations()));
      System.out.println("the end of a body is reported: " + soon(body()));
      System.out.println("the end of a fencing thread is reported: " + soon(fencing()));
    }

    private static CountDownLatch controller() {
      CountDownLatch failed = new CountDownLatch(1);
      CountDownLatch ready = new CountDownLatch(1);
      HaNode node = FakeNodeBuilder.on(() -> new FillingLayer(ready)).node("node1").start();
      var _ = node.whenClosed().exceptionally(e -> countDown(failed));
      ready.countDown();
      free();
      return failed;
    }

    private static CountDownLatch watchdog() {
      CountDownLatch halted = new CountDownLatch(1);
      CountDownLatch ready = new CountDownLatch(1);
      new LeaseWatchdog("shop", () -> fill(ready), status -> halted.countDown(), Duration.ZERO);
      ready.countDown();
      free();
      return halted;
    }

    private static CountDownLatch events() {
      CountDownLatch delivered = new CountDownLatch(1);
      CountDownLatch ready = new CountDownLatch(1);
      AtomicBoolean first = new AtomicBoolean(true);
      EventDispatcher events = new EventDispatcher(new LogContext("shop", "node1"), () -> {});
      events.add(event -> {
        if (first.getAndSet(false)) {
          fill(ready);
        }
        delivered.countDown();
      });
      events.accept(new ClusterEvent.JoinDelayed("node1", "first"));
      events.accept(new ClusterEvent.JoinDelayed("node1", "second"));
      events.start();
      ready.countDown();
      free();
      return delivered;
    }

    private static CountDownLatch operations() {
      CountDownLatch ran = new CountDownLatch(1);
      CountDownLatch ready = new CountDownLatch(1);
      OperationThreads threads = new OperationThreads("shop", 1, Duration.ofMinutes(1));
      threads.execute(() -> fill(ready));
      ready.countDown();
      free();
      threads.execute(ran::countDown);
      return ran;
    }

    private static CountDownLatch body() throws Exception {
      CountDownLatch reported = new CountDownLatch(1);
      CountDownLatch ready = new CountDownLatch(1);
      InvocationHandler calls =
          (proxy, method, arguments) ->
              switch (method.getName()) {
                case "withLogContext" -> arguments[0];
                case "failed" -> countDown(reported);
                case "instance" -> 0;
                default -> "ledger";
              };
      Object activation =
          Proxy.newProxyInstance(
              Hog.class.getClassLoader(), new Class<?>[] {Activation.class}, calls);
      Resource.whileRunning("ledger", () -> fill(ready))
          .build()
          .newAgent()
          .start((Activation) activation);
      ready.countDown();
      free();
      return reported;
    }

    private static CountDownLatch fencing() {
      CountDownLatch reported = new CountDownLatch(1);
      CountDownLatch ready = new CountDownLatch(1);
      FencingDevice device =
          new FencingDevice() {
            @Override
            public FencingResult off(FencingTarget target) {
              return FencingResult.succeeded();
            }

            @Override
            public FencingResult monitor(Duration timeout) {
              return FencingResult.failed(Long.toString(fill(ready)));
            }
          };
      HaNode node =
          FakeNodeBuilder.on(SilentLayer::new)
              .node("node2")
              .fencingDevice(FencingDeviceDefinition.builder("ipmi").hosts("node1").build(), device)
              .start();
      var _ = node.whenClosed().exceptionally(e -> countDown(reported));
      ready.countDown();
      free();
      return reported;
    }

    private static Void countDown(CountDownLatch latch) {
      latch.countDown();
      return null;
    }

    private static boolean soon(CountDownLatch latch) throws InterruptedException {
      return latch.await(10, TimeUnit.SECONDS);
    }

    /** Fills the heap to the last bytes, and throws. */
    private static long fill(CountDownLatch ready) {
      while (ready.getCount() > 0) {
        Thread.onSpinWait();
      }
      for (int size = 1 << 16; ; size /= 16) {
        try {
          while (true) {
            Object[] more = new Object[size];
            more[0] = held;
            held = more;
          }
        } catch (OutOfMemoryError e) {
          if (size == 1) {
            full = true;
            throw e;
          }
        }
      }
    }

    /** Frees the heap after it has been full for a while. */
    private static void free() {
      while (!full) {
        LockSupport.parkNanos(10_000_000);
      }
      for (int i = 0; i < 50; i++) {
        LockSupport.parkNanos(10_000_000);
      }
      full = false;
      held = null;
    }
  }

  /** Leaves the controller idle, so that it does not meet the full heap itself. */
  private static final class SilentLayer implements ClusterLayer {
    @Override
    public void start(Consumer<? super Input.FromLayer> mailbox) {}

    @Override
    public void execute(Effect.ToLayer effect) {}

    @Override
    public void close() {}
  }

  private record FillingLayer(CountDownLatch ready) implements ClusterLayer {
    @Override
    public void start(Consumer<? super Input.FromLayer> mailbox) {
      mailbox.accept(new Input.Connected(1));
    }

    @Override
    public void execute(Effect.ToLayer effect) {
      Hog.fill(ready);
    }

    @Override
    public void close() {}
  }
}
