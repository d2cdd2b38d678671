package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.programs.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** An application behind dash, whose profile {@code staging} names another cluster. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "it needs /proc")
class DroppedVariablesTest {
  private static final List<String> GUARD = List.of("/bin/dash", "../../pk-guard");
  private static final List<String> SCRIPT = List.of("/bin/dash", "-c", "\"$@\"; exit $?", "start");
  private static final String WARNING = "lacks these environment variables";

  @TempDir Path folder;

  static final class Application {
    private Application() {}

    public static void main(String[] args) {
      try (ConfigurableApplicationContext context =
          new SpringApplicationBuilder(PacekeeperAutoConfiguration.class)
              .web(WebApplicationType.NONE)
              .run(args)) {
        HaNode node = context.getBean(HaNode.class);
        node.join();
        System.out.println("has joined " + node.localStatus().cluster() + ".");
      }
    }
  }

  @BeforeEach
  void configure() throws Exception {
    assumeThat(Path.of("/bin/dash")).isExecutable();
    Files.writeString(
        folder.resolve("application.properties"),
        "spring.application.name=shop\npacekeeper.lease=30s\npacekeeper.standalone-folder="
            + folder.resolve("store"));
    Files.writeString(
        folder.resolve("application-staging.properties"), "pacekeeper.cluster=staging");
  }

  @Test
  void aDroppedProfileStopsTheStartAndEachRemedyWorks() throws Exception {
    String refusal = run(GUARD, "spring.profiles.active=staging");
    assertThat(refusal).contains("remove spring.profiles.active;").doesNotContain("has joined");
    assertThat(folder.resolve("store")).doesNotExist();

    assertThat(run(GUARD)).contains("has joined shop.");
    String advised = refusal.replaceFirst("(?s).* then use (\\w+) instead.*", "$1");
    assertThat(run(GUARD, advised + "=staging")).contains("has joined staging.");
    assertThat(run(List.of("bash", GUARD.get(1)), "spring.profiles.active=staging"))
        .contains("has joined staging.")
        .doesNotContain(WARNING);
  }

  @Test
  void aFileWithAnotherValueIsNoSubstituteAlsoBehindAnOrdinaryScript() throws Exception {
    assertThat(run(SCRIPT, "spring.application.name=depot", "pacekeeper.lease=40s", "db.user=a"))
        .contains("a shell has dropped pacekeeper.lease, spring.application.name from")
        .doesNotContain("has joined");
  }

  @Test
  void aSettingThatArrivesInAnotherWayOrChoosesNothingIsOnlyWarnedOf() throws Exception {
    assertThat(
            run(
                GUARD,
                "spring.profiles.active=staging",
                "SPRING_PROFILES_ACTIVE=staging",
                "pacekeeper.lease=30s",
                "spring.config.location=given/as/an/argument",
                "spring.application.name=depot"))
        .contains(WARNING, "has joined staging.");
  }

  private String run(List<String> shell, String... variables) throws Exception {
    List<String> command = new ArrayList<>(List.of("env"));
    command.addAll(List.of(variables));
    command.addAll(shell);
    command.addAll(
        ChildJvm.command(
            List.of(), Application.class.getName(), "--spring.config.location=" + folder + "/"));
    return ChildJvm.run(folder.resolve("output"), new ProcessBuilder(command)).output();
  }
}
