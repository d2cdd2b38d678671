package io.pacekeeper.runtime.annotation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A duration without a unit means seconds, also if its author has meant milliseconds. */
@Isolated("It captures a logger that other tests use")
class BareNumbersTest {
  @HaResource(value = "r", failureTimeout = "60000")
  public static class InMillis {
    @Start(timeout = "500")
    public void begin() {}

    @Stop
    public void end() {}

    @Monitor(interval = "5000")
    @Monitor(interval = "10s", timeout = "2000")
    public void check() {}
  }

  @HaResource(value = "r", failureTimeout = "0")
  public static class InSeconds {
    @Start(timeout = "90")
    public void begin() {}

    @Stop
    public void end() {}

    @Monitor(interval = "5000s", timeout = "5000ms")
    public void check() {}
  }

  @Test
  void aLargeNumberIsWarnedOfAndStaysSeconds() {
    assertThat(AnnotationLog.of(new InMillis()))
        .containsExactly(
            "WARN Resource r: failureTimeout of @HaResource has no unit, so it means 60000 seconds: write 60000ms or 60000s",
            "WARN Resource r: timeout of @Start has no unit, so it means 500 seconds: write 500ms or 500s",
            "WARN Resource r: interval of @Monitor has no unit, so it means 5000 seconds: write 5000ms or 5000s",
            "WARN Resource r: timeout of @Monitor has no unit, so it means 2000 seconds: write 2000ms or 2000s");
    assertThat(AnnotatedResource.of(new InMillis()).definition().start().timeout())
        .isEqualTo(Duration.ofSeconds(500));
  }

  @Test
  void aSmallNumberOrAUnitNeedsNoWarning() {
    assertThat(AnnotationLog.of(new InSeconds())).isEmpty();
  }
}
