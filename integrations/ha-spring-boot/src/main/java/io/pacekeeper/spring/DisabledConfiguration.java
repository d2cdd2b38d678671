package io.pacekeeper.spring;

import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.spring.adapter.AdaptedResources;
import java.util.List;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Lets an application start that has turned the starter off, and names what it does not run. */
@AutoConfiguration
@ConditionalOnProperty(name = "pacekeeper.enabled", havingValue = "false")
class DisabledConfiguration {
  @Bean
  static DisabledInjection pacekeeperDisabledInjection() {
    return new DisabledInjection();
  }

  /** Without it, Spring would run them beside the cluster. */
  @Bean(AdaptedResources.BEAN)
  AdaptedResources pacekeeperAdaptedResources(ConfigurableApplicationContext context) {
    return new AdaptedResources(context, false);
  }

  @Bean
  SmartInitializingSingleton pacekeeperDisabled(
      ListableBeanFactory factory, Environment environment) {
    FixedCondition.require(environment, "pacekeeper.enabled", false);
    return () -> {
      List<String> names = List.of(factory.getBeanNamesForAnnotation(HaResource.class));
      if (!names.isEmpty()) {
        LoggerFactory.getLogger(DisabledConfiguration.class)
            .info("pacekeeper.enabled is false, so the starter does not run the beans {}", names);
      }
    };
  }
}
