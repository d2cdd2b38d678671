package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.controller.engine.Controller;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.runtime.log.BackgroundLog;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No input leads to an illegal transition, so these tests cause one by reflection. */
class IllegalTransitionsTest {
  private static final String ILLEGAL = "illegal transition of node node1 from JOINED to JOINED";

  @TempDir Path folder;

  @Test
  void theControllerOfAUnitTestThrows() throws Exception {
    NodeLifecycle lifecycle = field(new Controller(NodeLoopTest.options()), "lifecycle");
    lifecycle.enter(NodeLifecycle.Phase.JOINED);

    assertThatThrownBy(() -> lifecycle.enter(NodeLifecycle.Phase.JOINED))
        .isInstanceOf(AssertionError.class)
        .hasMessage(ILLEGAL);
  }

  @Test
  @Tag("slow")
  void aUsersNodeOnlyLogsEvenWithAssertionsEnabled() throws Exception {
    assertThat(outputOf(jvm()))
        .containsPattern("ERROR.*" + ILLEGAL + ": the node goes on")
        .contains("NodeLifecycle.enter", "the service is active: true");
  }

  private static ProcessBuilder jvm() {
    List<String> flags = List.of("-ea", "-XX:TieredStopAtLevel=1", "-Dpacekeeper.warmup=false");
    return new ProcessBuilder(ChildJvm.command(flags, JoinsTwice.class.getName()));
  }

  private String outputOf(ProcessBuilder jvm) throws Exception {
    ChildJvm.Ended ended = ChildJvm.run(folder.resolve("output"), jvm);
    assertThat(ended.status()).as(ended.output()).isZero();
    return ended.output();
  }

  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
  private static <T> T field(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return (T) field.get(owner);
  }

  /** Starts a real node, and makes it enter the phase that it is already in. */
  static final class JoinsTwice {
    private JoinsTwice() {}

    public static void main(String[] args) throws Exception {
      CountDownLatch logged = new CountDownLatch(1);
      AppenderBase<ILoggingEvent> appender =
          new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
              if (event.getFormattedMessage().equals("flushed")) {
                logged.countDown();
              }
            }
          };
      appender.start();
      TestLoggers.of(JoinsTwice.class).addAppender(appender);

      try (FakeStore store = new FakeStore();
          HaNode node =
              FakeNodeBuilder.on(store::layer)
                  .node("node1")
                  .resource(Resource.whileOpen("ledger", activation -> () -> {}).build())
                  .join()) {
        await().atMost(Duration.ofSeconds(50)).until(() -> node.isActive("ledger"));
        Method current = RuntimeNode.class.getDeclaredMethod("current");
        current.setAccessible(true);
        NodeLifecycle lifecycle = field(field(current.invoke(node), "controller"), "lifecycle");

        lifecycle.enter(NodeLifecycle.Phase.JOINED);
        System.out.println("the service is active: " + node.isActive("ledger"));
      }
      // The background log keeps the order of its lines, so the earlier ones are written by then.
      new BackgroundLog(JoinsTwice.class).error("flushed");
      logged.await();
    }
  }
}
