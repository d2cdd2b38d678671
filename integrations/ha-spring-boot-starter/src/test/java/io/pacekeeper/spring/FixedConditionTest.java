package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;

/** As under Spring AOT, a property changes after the conditions have been evaluated. */
class FixedConditionTest {
  @RegisterExtension final Contexts contexts = new Contexts();

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theOppositeOfWhatWasBuiltIsRefused(boolean built) {
    assertThat(start(built, built).containsBean("pacekeeperLifecycle")).isEqualTo(built);
    assertThatThrownBy(() -> start(built, !built))
        .rootCause()
        .hasMessageContainingAll("pacekeeper.enabled is " + !built, "-Dspring.aot.enabled=false");
  }

  private ConfigurableApplicationContext start(boolean built, boolean run) {
    return contexts.start(context -> {
      TestPropertyValues.of("pacekeeper.enabled=" + built).applyTo(context);
      context.addBeanFactoryPostProcessor(factory ->
          TestPropertyValues.of("pacekeeper.enabled=" + (run ? "on" : "off")).applyTo(context));
    });
  }
}
