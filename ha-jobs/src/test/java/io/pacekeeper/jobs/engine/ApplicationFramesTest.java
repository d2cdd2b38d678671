package io.pacekeeper.jobs.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApplicationFramesTest {
  private static StackTraceElement[] stack(String classes) {
    return Stream.of((classes + " io.pacekeeper.jobs.CurrentRun java.lang.Thread").split(" "))
        .map(name -> new StackTraceElement(name, "run", "A.java", 7))
        .toArray(StackTraceElement[]::new);
  }

  @ParameterizedTest
  @CsvSource({
    "java.net.Socket com.stripe.Client com.acme.bank.Bank com.acme.jobs.Billing, com.acme.bank.Bank",
    "com.acme.Dao$$Proxy com.acme.Billing io.sentry.Advice com.acme.Billing$$Proxy, com.acme.Billing",
    "org.postgresql.Driver demo.Billing org.springframework.Template, demo.Billing",
    "okhttp3.Call Billing, Billing"
  })
  void librariesAndProxiesAreSkipped(String classes, String own) {
    assertThat(ApplicationFrames.first(stack(classes))).contains(own + ".run(A.java:7)");
  }

  @Test
  void anExceptionThatAFrameworkHasWrappedHasTheFrameOfItsCause() {
    Exception wrapper = new IllegalStateException(new IOException());
    wrapper.setStackTrace(stack("org.springframework.Template"));
    wrapper.getCause().setStackTrace(stack("com.acme.Billing"));

    assertThat(Causes.frameOf(wrapper)).isEqualTo("com.acme.Billing.run(A.java:7)");
  }

  @Test
  void aLongMessageMakesRoomForTheFrame() {
    assertThat(Causes.withFrame("x".repeat(300), "Billing.run(A.java:7)"))
        .endsWith("x..., at Billing.run(A.java:7)")
        .hasSize(303);
  }
}
