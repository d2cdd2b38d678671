package io.pacekeeper.runtime.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FramesTest {
  /** Takes methods with their classes, the innermost first. */
  private static String describe(String... methods) {
    return Frames.describe(
        Stream.of(methods).map(FramesTest::frame).toArray(StackTraceElement[]::new));
  }

  private static StackTraceElement frame(String method) {
    int dot = method.lastIndexOf('.');
    return new StackTraceElement(method.substring(0, dot), method.substring(dot + 1), "F.java", 7);
  }

  @Test
  void aQueryIsShownAtTheApplicationsLastFrameAndNotInItsLibrariesOrProxies() {
    assertThat(
            describe(
                "sun.nio.ch.Net.poll",
                "java.net.Socket$SocketInputStream.read",
                "org.postgresql.core.PGStream.receiveChar",
                "com.zaxxer.hikari.pool.ProxyStatement.execute",
                "org.springframework.jdbc.core.JdbcTemplate.query",
                "com.shop.data.Orders$$SpringCGLIB$$0.find",
                "com.shop.data.Orders.load",
                "com.shop.jobs.Import.run",
                "jdk.internal.reflect.DirectMethodHandleAccessor.invoke",
                "org.springframework.aop.framework.CglibAopProxy.intercept",
                "io.pacekeeper.jobs.CurrentRun.call",
                "java.lang.Thread.run"))
        .isEqualTo(
            "com.shop.data.Orders.load(F.java:7), in java.net.Socket$SocketInputStream.read");
  }

  @Test
  void aLoopOfTheApplicationIsShownAlone() {
    assertThat(describe("Ledger.spin", "Main.lambda$main$0", "io.pacekeeper.api.RunningAgent.run"))
        .isEqualTo("Ledger.spin(F.java:7)");
  }

  @Test
  void aThreadThatHasNotReachedTheApplicationIsShownWhereItCallsTheJdk() {
    assertThat(
            describe(
                "jdk.internal.misc.Unsafe.park",
                "java.util.concurrent.CountDownLatch.await",
                "org.springframework.kafka.listener.Container.stop",
                "io.pacekeeper.spring.adapter.GatedPart.stop"))
        .isEqualTo(
            "org.springframework.kafka.listener.Container.stop(F.java:7), in java.util.concurrent.CountDownLatch.await");
  }

  @Test
  void aThreadThatHasEndedIsNowhere() {
    assertThat(describe()).isEmpty();
  }
}
