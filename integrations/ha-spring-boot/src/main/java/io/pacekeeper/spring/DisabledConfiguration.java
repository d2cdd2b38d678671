package io.pacekeeper.spring;

import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.spring.adapter.AdaptedResources;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/** Lets an application start that has turned the starter off, and names what it does not run. */
@AutoConfiguration
@Conditional(Switches.NodeOff.class)
@Import(SpringScheduling.class)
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
      ConfigurableListableBeanFactory factory, Environment environment) {
    FixedCondition.require(environment, Switches.NODE, false);
    return () -> {
      SpringScheduling.requireNoTasksForJobs(factory);
      Set<String> names =
          new LinkedHashSet<>(List.of(factory.getBeanNamesForAnnotation(HaResource.class)));
      Stream.of(factory.getBeanNamesForType(Object.class, true, false))
          .filter(name -> !JobBeans.declaredIn(JobBeans.typeOf(factory, name)).isEmpty())
          .forEach(names::add);
      if (!names.isEmpty()) {
        LoggerFactory.getLogger(DisabledConfiguration.class)
            .info("pacekeeper.enabled is false, so the starter does not run the beans {}", names);
      }
    };
  }
}
