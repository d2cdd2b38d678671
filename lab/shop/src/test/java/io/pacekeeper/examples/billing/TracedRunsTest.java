package io.pacekeeper.examples.billing;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import brave.Tracing;
import brave.context.slf4j.MDCScopeDecorator;
import brave.propagation.ThreadLocalCurrentTraceContext;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.brave.bridge.BraveCurrentTraceContext;
import io.micrometer.tracing.brave.bridge.BraveTracer;
import io.micrometer.tracing.handler.DefaultTracingObservationHandler;
import io.pacekeeper.jobs.Job;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@Tag("slow")
class TracedRunsTest {
  @AutoClose
  private final Tracing brave =
      Tracing.newBuilder()
          .currentTraceContext(
              ThreadLocalCurrentTraceContext.newBuilder()
                  .addScopeDecorator(MDCScopeDecorator.get())
                  .build())
          .build();

  private final Logger log = (Logger) LoggerFactory.getLogger(Job.class);
  private final List<String> traces = new CopyOnWriteArrayList<>();

  private final class Lines extends AppenderBase<ILoggingEvent> {
    @Override
    protected void append(ILoggingEvent line) {
      if (line.getFormattedMessage().startsWith("job=traced attempt")) {
        traces.add(line.getMDCPropertyMap().getOrDefault("traceId", ""));
      }
    }
  }

  @Test
  void theLinesOfAnAttemptAndOfItsFailureHaveATraceIdOfTheirOwn(@TempDir Path folder)
      throws Exception {
    ObservationRegistry registry = ObservationRegistry.create();
    registry
        .observationConfig()
        .observationHandler(
            new DefaultTracingObservationHandler(
                new BraveTracer(
                    brave.tracer(), new BraveCurrentTraceContext(brave.currentTraceContext()))));
    Job job =
        Job.fixedRate(
                "traced",
                ofMinutes(60),
                run -> {
                  log.warn("job=traced attempt {} is at work", run.attempt());
                  if (run.attempt() == 1) {
                    throw new IOException("busy");
                  }
                })
            .retries(1)
            .retryDelay(ofSeconds(1));
    Lines lines = new Lines();
    lines.start();
    log.addAppender(lines);

    try (var application = OneJob.start(folder, job, ObservationRegistry.class, registry)) {
      await().atMost(ofMinutes(1)).until(() -> traces.size() == 3);
    } finally {
      log.detachAppender(lines);
    }

    assertThat(traces).doesNotContain("");
    assertThat(traces.get(0)).isEqualTo(traces.get(1)).isNotEqualTo(traces.get(2));
  }
}
