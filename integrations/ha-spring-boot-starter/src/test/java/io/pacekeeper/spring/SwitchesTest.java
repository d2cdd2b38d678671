package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.web.ClusterPage;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointProperties;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;

/** The boolean properties, in each spelling that Spring reads. */
class SwitchesTest {
  @TempDir Path folder;

  private WebApplicationContextRunner with(String... settings) {
    return new WebApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                PacekeeperAutoConfiguration.class,
                DisabledConfiguration.class,
                PageConfiguration.class))
        .withBean(WebEndpointProperties.class)
        .withPropertyValues("pacekeeper.cluster=shop", "pacekeeper.standalone-folder=" + folder)
        .withPropertyValues(settings);
  }

  @ParameterizedTest
  @CsvSource({"off, false", "No, false", "0, false", "FALSE, false", "yes, true"})
  void theNodeIsOnOrElseTheStandInIs(String value, boolean on) {
    with("pacekeeper.enabled=" + value)
        .run(context -> {
          assertThat(context.getBeansOfType(HaNode.class)).hasSize(on ? 1 : 0);
          assertThat(context.getBeansOfType(DisabledInjection.class)).hasSize(on ? 0 : 1);
        });
  }

  @ParameterizedTest
  @CsvSource({"off, 0", "0, 0", "'', 0", "ON, 1"})
  void thePageIsServedOnlyIfItIsOn(String value, int pages) {
    with("management.pacekeeper.page.enabled=" + value)
        .run(context -> assertThat(context.getBeansOfType(ClusterPage.class)).hasSize(pages));
  }

  @Test
  void aValueThatIsNoBooleanStopsTheStart() {
    with("management.pacekeeper.page.enabled=never")
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasStackTraceContaining("'management.pacekeeper.page.enabled'")
                .hasStackTraceContaining("'never'"));
  }
}
