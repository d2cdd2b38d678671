package io.pacekeeper.examples.shop;

import static io.pacekeeper.examples.shop.Instance.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.programs.PostgresServer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application on PostgreSQL needs nothing of ZooKeeper, also with the page and the meters. */
@Tag("slow")
class ShopWithoutZooKeeperTest {
  private static final Duration WAIT = Duration.ofMinutes(2);
  private static final Pattern OF_ZOOKEEPER =
      Pattern.compile("zookeeper|curator|yetus|netty|dropwizard|snappy");
  private static final Pattern PORT = Pattern.compile("Tomcat started on port (\\d+)");

  /** That application shows that the exclusion removes these jars. */
  @Test
  void theManualShowsTheExclusionThatAnApplicationInCiIsBuiltWith() throws IOException {
    String shown =
        Files.readString(Path.of("../../docs/postgresql.md"))
            .replaceFirst("(?s).*?```xml\n(.*?)```.*", "$1");

    assertThat(Path.of("../../ci/consumers/without-zookeeper/pom.xml"))
        .content()
        .containsIgnoringWhitespaces(shown);
  }

  @Test
  void theShopTakesAnOrderAndHasItsCompanionItsMetersAndItsPage(@TempDir Path folder)
      throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    String classPath =
        Splitter.on(File.pathSeparator)
            .splitToStream(System.getProperty("java.class.path"))
            .filter(entry -> !OF_ZOOKEEPER.matcher(entry).find())
            .collect(Collectors.joining(File.pathSeparator));
    try (PostgresServer server = new PostgresServer();
        ChildJvm shop =
            ChildJvm.startOn(
                classPath,
                folder.resolve("log"),
                ShopApplication.class,
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--spring.datasource.url=" + server.url(),
                "--pacekeeper.startup-delay=0s",
                Instance.IN_THE_DATABASE)) {
      await()
          .atMost(WAIT)
          .failFast(() -> assertThat(shop.process().isAlive()).as(shop.output()).isTrue())
          .until(() -> PORT.matcher(shop.output()).find());
      String url =
          "http://127.0.0.1:"
              + PORT.matcher(shop.output()).results().findFirst().orElseThrow().group(1);

      await()
          .atMost(WAIT)
          .until(() -> send("PUT", url + "/tenants/acme/orders/a?item=tea").statusCode() == 200);
      assertThat(send("GET", url + "/actuator/prometheus").body())
          .contains("pacekeeper_resource_active");
      assertThat(send("GET", url + "/actuator/pacekeeper-page/").statusCode()).isEqualTo(200);
      await().atMost(WAIT).until(() -> shop.output().contains("guards this JVM"));
    }
  }
}
