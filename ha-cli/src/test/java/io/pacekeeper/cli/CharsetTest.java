package io.pacekeeper.cli;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code pk} reads and writes does not depend on the locale. */
class CharsetTest {
  private static final String CITY = "Z\u00fcrich";

  @Test
  @Tag("slow")
  void jsonIsUtf8InAJvmThatKnowsOnlyAscii(@TempDir Path folder) throws Exception {
    Path output = folder.resolve("status.json");
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      zooKeeper.start();
      try (HaNode node =
          ZooKeeperNode.builder(zooKeeper.connectString())
              .cluster("shop")
              .node("node1")
              .companion(Companion.OFF)
              .attribute("city", CITY)
              .join()) {
        ProcessBuilder pk =
            new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-Dpk.terminal=true",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Pk.class.getName(),
                "status",
                "--json");
        pk.environment().put("LC_ALL", "C");
        pk.environment().put("PACEKEEPER_ZOOKEEPER", zooKeeper.connectString());

        assertThat(pk.redirectOutput(output.toFile()).start().waitFor(60, TimeUnit.SECONDS))
            .isTrue();
      }
    }

    assertThat(Files.readString(output)).contains(CITY);
  }

  @Test
  void anArgumentThatTheJvmCouldNotDecodeIsRefused() {
    PkCall call = PkCall.pk(Map.of(), "node", "attribute", "node1", "city=Z\uFFFD\uFFFDrich");

    assertThat(call.status()).isEqualTo(ExitStatus.NOT_UNDERSTOOD);
    assertThat(call.err()).contains("LC_ALL=C.UTF-8").hasLineCount(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "status --credentials-file",
        "web --port 0 --key-store shop.p12 --key-store-password-file"
      })
  void aPasswordInUtf16IsRefusedWithoutShowingIt(String command, @TempDir Path folder)
      throws Exception {
    Path file = Files.writeString(folder.resolve("secret"), "shop:sesame", UTF_16);
    String[] words = ObjectArrays.concat(command.split(" ", -1), file.toString());

    PkCall call = PkCall.pk(Map.of("PACEKEEPER_ZOOKEEPER", "127.0.0.1:1"), words);

    assertThat(call.err()).contains("save it as UTF-8").doesNotContain("sesame").hasLineCount(1);
  }
}
