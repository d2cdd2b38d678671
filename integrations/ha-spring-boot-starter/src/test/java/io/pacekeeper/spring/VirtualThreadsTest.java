package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** An application that starts, uses and closes its node on virtual threads. */
@Tag("slow")
class VirtualThreadsTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {
    final CompletableFuture<Thread> started = new CompletableFuture<>();
    final CompletableFuture<Thread> stopped = new CompletableFuture<>();

    @Bean
    Resource ledger() {
      return Resource.whileOpen(
              "ledger",
              _ -> {
                started.complete(Thread.currentThread());
                return () -> stopped.complete(Thread.currentThread());
              })
          .build();
    }
  }

  @Test
  void itsServiceStartsAndStopsOnPlatformThreadsWhichTheApplicationCannotStarve(
      @TempDir Path folder) throws Exception {
    FutureTask<Application> life = new FutureTask<>(() -> live(folder));
    Thread.startVirtualThread(life);

    Application application = life.get(2 * TIMEOUT.toSeconds(), TimeUnit.SECONDS);

    assertThat(application.started).isCompletedWithValueMatching(thread -> !thread.isVirtual());
    assertThat(application.stopped).isCompletedWithValueMatching(thread -> !thread.isVirtual());
  }

  private static Application live(Path folder) throws InterruptedException {
    try (ConfigurableApplicationContext context =
        new SpringApplicationBuilder(Application.class)
            .web(WebApplicationType.NONE)
            .run(
                "--spring.threads.virtual.enabled=true",
                "--spring.main.keep-alive=false",
                "--pacekeeper.standalone-folder=" + folder)) {
      HaNode node = context.getBean(HaNode.class);
      assertThat(node.awaitActive("ledger", TIMEOUT)).isTrue();

      node.admin().disable("ledger").applyAndWait(TIMEOUT);

      assertThat(node.isActive("ledger")).isFalse();
      assertThat(node.leave()).succeedsWithin(TIMEOUT);
      return context.getBean(Application.class);
    }
  }
}
