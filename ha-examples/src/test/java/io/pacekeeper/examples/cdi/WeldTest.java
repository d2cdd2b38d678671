package io.pacekeeper.examples.cdi;

import static java.lang.annotation.RetentionPolicy.RUNTIME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import java.lang.annotation.Retention;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jboss.weld.environment.se.Weld;
import org.jboss.weld.environment.se.WeldContainer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's glue for CDI, in two containers of Weld. */
class WeldTest {
  @Singleton
  static class Journal {
    final List<String> lines = new CopyOnWriteArrayList<>();

    void write(String line) {
      lines.add(line);
    }
  }

  @InterceptorBinding
  @Retention(RUNTIME)
  @interface Audited {}

  @Audited
  @Interceptor
  @Priority(Interceptor.Priority.APPLICATION)
  static class Audit {
    @Inject Journal journal;

    @AroundInvoke
    Object around(InvocationContext call) throws Exception {
      journal.write("audited");
      return call.proceed();
    }
  }

  @AfterEach
  void clearProperties() {
    System.clearProperty("zookeeper");
    System.clearProperty("node");
  }

  @Test
  @Tag("slow")
  void aBeanRunsInOneContainerAndMovesBeforeItIsDestroyed(@TempDir Path folder) {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder)) {
      server.start();
      System.setProperty("zookeeper", server.connectString());
      WeldContainer one = container("node1");
      List<String> first = one.select(Journal.class).get().lines;
      await().atMost(Duration.ofSeconds(30)).until(() -> first.contains("open"));

      try (WeldContainer two = container("node2")) {
        List<String> second = two.select(Journal.class).get().lines;
        assertThat(second).isEmpty();

        one.close();

        assertThat(first).containsExactly("audited", "open", "closed", "destroyed");
        await().atMost(Duration.ofSeconds(30)).until(() -> second.contains("open"));
      }
    }
  }

  private static WeldContainer container(String node) {
    System.setProperty("node", node);
    return new Weld(node)
        .disableDiscovery()
        .skipShutdownHook()
        .addBeanClasses(Cluster.class, Ledger.class, Journal.class, Audit.class)
        .initialize();
  }
}
