package io.pacekeeper.lab.aging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.base.Splitter;
import io.pacekeeper.programs.ChildJvm;
import java.io.File;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A container deploys a WAR with a node again and again, and must get its memory back.
 *
 * <p>A node is built and closed in ten class loaders, and all ten must be collected.
 */
@Tag("thorough")
class RedeploymentTest {
  private static final int DEPLOYMENTS = 10;

  @ParameterizedTest
  @ValueSource(strings = {"ZooKeeper", "PostgreSQL"})
  void aClosedNodeLeavesItsClassLoaderUnreachable(String kind, @TempDir Path folder)
      throws Exception {
    // The JDK's shared threads hold on to whoever needs them first, so the JVM has to be new.
    try (RealStore store = RealStore.start(kind, folder);
        ChildJvm container =
            ChildJvm.startBy(
                List.of("env", "JDK_JAVA_OPTIONS=-XX:SoftRefLRUPolicyMSPerMB=0"),
                folder.resolve("container.log"),
                Container.class,
                store.address(),
                store.server())) {
      assertThat(container.process().waitFor(10, TimeUnit.MINUTES)).isTrue();
      assertThat(container.process().exitValue()).as(container.output()).isZero();
    }
  }

  /** Deploys on one thread that lasts, so that its thread locals count, too. */
  static final class Container {
    private Container() {}

    public static void main(String[] arguments) throws Exception {
      List<WeakReference<ClassLoader>> loaders = new ArrayList<>();
      for (int number = 1; number <= DEPLOYMENTS; number++) {
        loaders.add(deploy("deployment" + number, arguments[0], arguments[1]));
      }
      // Less than the minute for which the JDK keeps an idle process reaper.
      await()
          .atMost(Duration.ofSeconds(40))
          .pollInterval(Duration.ofSeconds(1))
          .untilAsserted(() -> {
            System.gc();
            assertThat(
                    loaders.stream()
                        .map(WeakReference::get)
                        .filter(Objects::nonNull)
                        .map(ClassLoader::getName))
                .as("the class loaders, beside %s", Thread.getAllStackTraces().keySet())
                .isEmpty();
          });
    }

    private static WeakReference<ClassLoader> deploy(String name, String address, String server)
        throws Exception {
      List<URL> jars = new ArrayList<>();
      for (String jar :
          Splitter.on(File.pathSeparator).split(System.getProperty("java.class.path"))) {
        jars.add(Path.of(jar).toUri().toURL());
      }
      ClassLoader own = Thread.currentThread().getContextClassLoader();
      try (URLClassLoader war =
          new URLClassLoader(
              name, jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
        Thread.currentThread().setContextClassLoader(war);
        war.loadClass(WebApplication.class.getName())
            .getMethod("live", String.class, String.class)
            .invoke(null, address, server);
        return new WeakReference<>(war);
      } finally {
        Thread.currentThread().setContextClassLoader(own);
      }
    }
  }
}
