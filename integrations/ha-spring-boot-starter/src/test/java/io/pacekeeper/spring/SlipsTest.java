package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.base.Throwables;
import io.pacekeeper.api.HaNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Settings that stop the start, the advice for each, and the nearest settings that do not. */
class SlipsTest {
  @RegisterExtension final Contexts log = new Contexts();
  @TempDir Path folder;

  /** What a started application has. */
  private record Started(String cluster, PacekeeperProperties properties) {}

  /** A setting in capitals is an environment variable. */
  private Started start(String... settings) {
    try (var context = new AnnotationConfigApplicationContext()) {
      TestPropertyValues.of(
              "spring.application.name=shop",
              "pacekeeper.standalone-folder=" + folder.resolve("store"))
          .applyTo(context);
      for (String setting : settings) {
        String[] parts = setting.split("=", 2);
        if (Character.isUpperCase(setting.charAt(0))) {
          var variable =
              new SystemEnvironmentPropertySource(
                  parts[0] + "-systemEnvironment", Map.of(parts[0], parts[1]));
          context.getEnvironment().getPropertySources().addFirst(variable);
        } else {
          TestPropertyValues.of(setting).applyTo(context);
        }
      }
      context.register(PacekeeperAutoConfiguration.class);
      context.refresh();
      return new Started(
          context.getBean(HaNode.class).localStatus().cluster(),
          context.getBean(PacekeeperProperties.class));
    }
  }

  private String refusal(String... settings) {
    Throwable thrown = catchThrowable(() -> start(settings));
    assertThat(thrown).as("the refusal").isNotNull();
    assertThat(folder.resolve("store")).doesNotExist();
    return Throwables.getRootCause(thrown).getMessage();
  }

  private static String lastWord(String text) {
    return text.substring(text.lastIndexOf(' ') + 1);
  }

  @ParameterizedTest
  @CsvSource({
    "pacekeeper.cluster-name, property, pacekeeper.cluster",
    "pacekeeper.cluster.name, property, pacekeeper.cluster",
    "pacekeeper.clustr, property, pacekeeper.cluster",
    "PACEKEEPER_CLUSTER_NAME, environment variable, PACEKEEPER_CLUSTER"
  })
  void aMisspeltClusterIsRefusedAndBothRemediesWork(String key, String kind, String meant) {
    String refusal = refusal(key + "=staging");

    assertThat(refusal)
        .isEqualTo(
            "the %s %s is unknown, and was probably meant as pacekeeper.cluster: to stay in today's cluster as it is, set pacekeeper.cluster=shop; otherwise end all nodes, and then rename it to %s",
            kind, key, meant);
    String toStay = refusal.replaceFirst(".* set (\\S+);.*", "$1");
    assertThat(start(key + "=staging", toStay).cluster()).isEqualTo("shop");
    assertThat(start(lastWord(refusal) + "=staging").cluster()).isEqualTo("staging");
  }

  @Test
  void aMisspeltChrootIsRefusedAndBothRemediesWork() {
    String refusal = refusal("pacekeeper.root=/staging");

    assertThat(refusal).contains("as it is, remove it;");
    assertThat(start().properties().chroot()).isNull();
    assertThat(start(lastWord(refusal) + "=/staging").properties().chroot()).isEqualTo("/staging");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pacekeeper.credential-file",
        "pacekeeper.credentials",
        "PACEKEEPER_CREDENTIAL_FILE"
      })
  void aMisspeltCredentialsFileIsRefusedAndTheRemedyWorks(String key) throws IOException {
    String file = Files.writeString(folder.resolve("secret"), "shop:swordfish").toString();
    String refusal = refusal(key + "=" + file);

    assertThat(refusal).doesNotContain(file);
    assertThat(start(lastWord(refusal) + "=" + file).properties().credentialsFile())
        .isEqualTo(file);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pacekeeper.cluster-name=staging PACEKEEPER_CLUSTER=shop",
        "pacekeeper.credential-file=absent pacekeeper.user=shop pacekeeper.password=swordfish",
        "pacekeeper.cluster-property.fencing=lease",
        "pacekeeper.jobs.enabled=true"
      })
  void anyOtherUnknownKeyIsOnlyWarnedOf(String settings) {
    assertThat(start(settings.split(" ")).cluster()).isEqualTo("shop");
    assertThat(log.warnings()).anyMatch(line -> line.contains("is unknown to Pacekeeper's"));
  }

  @Test
  void aSmallBareNumberIsRefusedAndBothRemediesWork() {
    assertThat(refusal("pacekeeper.drain-timeout=60"))
        .isEqualTo(
            "pacekeeper.drain-timeout=60 means 60 milliseconds: to keep that, write 60ms, or if you meant seconds, write 60s");

    assertThat(start("pacekeeper.drain-timeout=60ms").properties().drainTimeout()).hasMillis(60);
    assertThat(start("pacekeeper.drain-timeout=60s").properties().drainTimeout()).hasSeconds(60);
  }

  @Test
  void zeroAndANumberThatMakesSenseAsMillisecondsAreNot() {
    PacekeeperProperties given =
        start("pacekeeper.startup-delay=0", "pacekeeper.drain-timeout=1000").properties();

    assertThat(given.startupDelay()).isZero();
    assertThat(given.drainTimeout()).hasSeconds(1);
  }

  @Test
  void oneRefusalNamesAllSlipsAlsoInTheTimeoutsOfResources() {
    assertThat(refusal("pacekeeper.clustr=staging", "pacekeeper.resources.orders.stop-timeout=30"))
        .contains(
            "pacekeeper.clustr is unknown", "pacekeeper.resources.orders.stop-timeout=30 means");
  }

  @Test
  void aStandaloneNodeDoesWithoutTheCredentialsFileOfProduction() {
    assertThat(start("pacekeeper.credentials-file=" + folder.resolve("absent")).cluster())
        .isEqualTo("shop");
  }
}
