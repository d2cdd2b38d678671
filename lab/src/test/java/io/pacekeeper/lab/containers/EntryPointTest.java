package io.pacekeeper.lab.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** An application under pk-guard takes its cluster from a variable that a shell may drop. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "it needs /proc")
class EntryPointTest {
  private static final String ENTRYPOINT = "ENTRYPOINT ";
  private static final String WARNING = "lacks these environment variables";

  @TempDir Path folder;

  static final class Application {
    private Application() {}

    public static void main(String[] args) {
      String cluster = System.getenv().getOrDefault("shop.cluster", "shop");
      try (HaNode node = ZooKeeperNode.standalone(Path.of(args[0])).cluster(cluster).join()) {
        System.out.println("has joined " + cluster + ".");
      }
    }
  }

  @Test
  void theEntryPointThatWeShowHandsItOn() throws Exception {
    String line =
        Files.readAllLines(Path.of("../docs/companion.md")).stream()
            .filter(text -> text.startsWith(ENTRYPOINT))
            .findFirst()
            .orElseThrow();
    List<String> words =
        new Yaml()
            .load(
                line.substring(ENTRYPOINT.length())
                    .replace("/usr/local/bin/pk-guard", Layout.SCRIPT.toString()));

    assertThat(run(words.subList(0, words.indexOf("java"))))
        .contains("has joined shop-prod.")
        .doesNotContain(WARNING);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/bin/dash", "/bin/busybox sh"})
  void underAnotherShellTheNodeNamesWhatIsLostAndStarts(String shell) throws Exception {
    List<String> guard = new ArrayList<>(List.of(shell.split(" ")));
    assumeThat(Path.of(guard.get(0))).isExecutable();
    guard.add(Layout.SCRIPT.toString());

    assertThat(run(guard))
        .contains(WARNING, "db-password, shop.cluster", "end all nodes before", "has joined shop.")
        .doesNotContain("shop-prod", "swordfish");
  }

  @Test
  void aLostVariableOfPacekeeperStopsANodeWithoutSpringToo() throws Exception {
    assumeThat(Path.of("/bin/dash")).isExecutable();

    ChildJvm.Ended ended =
        end(List.of("pacekeeper.cluster=shop-prod", "/bin/dash", Layout.SCRIPT.toString()));

    assertThat(ended.status()).isOne();
    assertThat(ended.output()).contains("remove pacekeeper.cluster;").doesNotContain("has joined");
  }

  private String run(List<String> guard) throws Exception {
    ChildJvm.Ended ended = end(guard);
    assertThat(ended.status()).as(ended.output()).isZero();
    return ended.output();
  }

  private ChildJvm.Ended end(List<String> guard) throws Exception {
    List<String> command =
        new ArrayList<>(List.of("env", "shop.cluster=shop-prod", "db-password=swordfish"));
    command.addAll(guard);
    command.addAll(
        ChildJvm.command(
            List.of(), Application.class.getName(), folder.resolve("store").toString()));
    return ChildJvm.run(folder.resolve("output"), new ProcessBuilder(command));
  }
}
