package io.pacekeeper.spring;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.internal.RunLimits;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Delays scheduled runs until the application is ready, and limits the number of concurrent runs to
 * what the connection pools allow.
 *
 * <p>The node itself joins before the application is ready, because an {@code ApplicationRunner}
 * may wait for a service.
 */
final class JobLimits implements RunLimits, SynchronousListener<ApplicationEvent> {
  /** Some runners never return. */
  static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

  private static final Logger LOG = LoggerFactory.getLogger(JobLimits.class);

  private final ApplicationContext context;
  private final Map<String, Pool> pools;
  private final Duration longestWait;
  private final CompletableFuture<Boolean> ready = new CompletableFuture<>();
  private final AtomicBoolean limited = new AtomicBoolean();
  private volatile boolean awaited;

  /** Creates the limits, with the pools by the ids of their jobs. */
  JobLimits(ApplicationContext context, Map<String, Pool> pools, Duration longestWait) {
    this.context = context;
    this.pools = pools;
    this.longestWait = longestWait;
  }

  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    if (!context.equals(event.getSource())) {
      return;
    }
    // This comes after the listeners of ApplicationReadyEvent, which often prepare data, too.
    if (event instanceof AvailabilityChangeEvent<?> change
        && change.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
      ready.complete(true);
    } else if (event instanceof ContextRefreshedEvent
        && !context.containsLocalBean("springApplicationArguments")) {
      ready.complete(true); // Only a SpringApplication has runners, and says when it is ready.
    } else if (event instanceof ContextRefreshedEvent) {
      limitWait();
    }
  }

  private void limitWait() {
    if (!ready.isDone() && !limited.getAndSet(true)) {
      // The JDK's timer would keep the class loader of a WAR for ever.
      Thread.ofPlatform().name("pacekeeper-ready").daemon().start(this::endLongWait);
    }
  }

  private void endLongWait() {
    try {
      ready.get(longestWait.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      if (awaited) {
        LOG.info(
            "The application is not ready after {}, and its jobs wait no longer",
            Durations.format(longestWait));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      ready.complete(false);
    }
  }

  @Override
  public CompletionStage<Boolean> ready() {
    awaited = true;
    limitWait(); // A listener of the application may keep the event of the refresh from this one.
    return ready;
  }

  @Override
  public @Nullable Pool poolOf(String job) {
    return pools.get(job);
  }
}
