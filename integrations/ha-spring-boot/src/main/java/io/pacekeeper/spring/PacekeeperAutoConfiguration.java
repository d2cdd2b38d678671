package io.pacekeeper.spring;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.micrometer.PacekeeperMetrics;
import io.pacekeeper.spring.adapter.AdaptedResources;
import io.pacekeeper.spring.adapter.DurationNotation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnNotWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.transaction.interceptor.TransactionAspectSupport;

/**
 * Creates the application's {@code HaNode}, unless the application defines such a bean itself. In
 * that case the node's properties are ignored, except for those below {@code pacekeeper.resources}.
 */
@AutoConfiguration(after = ApplicationAvailabilityAutoConfiguration.class)
@Conditional(Switches.NodeOn.class)
@EnableConfigurationProperties(PacekeeperProperties.class)
@Import(SpringScheduling.class)
class PacekeeperAutoConfiguration {
  /** The node, which {@link NodeLifecycle} starts. */
  @Bean(destroyMethod = "close")
  @ConditionalOnMissingBean
  HaNode pacekeeperNode(
      PacekeeperProperties properties, Environment environment, BeanFactory beans) {
    List<String> slips = new ArrayList<>(IgnoredProperties.refusals(environment));
    slips.addAll(MisreadProperties.refusals(environment));
    if (!slips.isEmpty()) {
      throw new IllegalArgumentException(String.join("\n", slips));
    }
    Stream.concat(
            IgnoredProperties.in(environment).stream(), MisreadProperties.in(environment).stream())
        .forEach(LoggerFactory.getLogger(PacekeeperAutoConfiguration.class)::warn);
    return new NodeFactory(properties, environment, beans).build();
  }

  /**
   * Lets properties accept durations such as {@code 1min}. The method is static, because Spring
   * needs the bean before it can bind the properties of this class.
   */
  @Bean
  static ConfigurationPropertiesBindHandlerAdvisor pacekeeperDurations() {
    return DurationNotation::new;
  }

  @Bean(AdaptedResources.BEAN)
  AdaptedResources pacekeeperAdaptedResources(ConfigurableApplicationContext context) {
    return new AdaptedResources(context, true);
  }

  @Bean(NodeLifecycle.BEAN)
  NodeLifecycle pacekeeperLifecycle(
      HaNode node,
      ApplicationContext context,
      ResourceBeans resources,
      AdaptedResources adapted,
      ListenerGuard listeners) {
    return new NodeLifecycle(node, context, resources, adapted, listeners);
  }

  @Bean
  ListenerGuard pacekeeperListenerGuard(
      ConfigurableListableBeanFactory factory, ResourceBeans resources) {
    return new ListenerGuard(factory, resources);
  }

  /** Static, because Spring creates it before all other beans. */
  @Bean
  static NodeBeforeBeans pacekeeperNodeBeforeBeans(ConfigurableListableBeanFactory factory) {
    return new NodeBeforeBeans(factory);
  }

  /** It corrects the state that Spring Boot's own listener keeps, so it is declared after that. */
  @Bean
  NodeLiveness pacekeeperLiveness(HaNode node, ApplicationContext context) {
    return new NodeLiveness(node, context);
  }

  @Bean
  @ConditionalOnNotWebApplication
  WorkerLife pacekeeperWorkerLife(
      HaNode node, NodeLifecycle lifecycle, ConfigurableApplicationContext context) {
    return new WorkerLife(node, lifecycle, context);
  }

  /** Static, because Spring creates it before all other beans. */
  @Bean
  static ResourceBeans pacekeeperResourceBeans(
      ConfigurableListableBeanFactory factory, Environment environment) {
    FixedCondition.require(environment, Switches.NODE, true);
    return new ResourceBeans(factory);
  }

  @Bean
  static JobBeans pacekeeperJobBeans(
      ConfigurableListableBeanFactory factory, Environment environment) {
    return new JobBeans(factory, PacekeeperProperties.isOfATest(environment));
  }

  @Bean
  SmartInitializingSingleton pacekeeperJobObservations(
      HaNode node, ObjectProvider<ObservationRegistry> observations) {
    return () ->
        observations.ifUnique(registry -> node.addObserver(new JobObservations(registry, node)));
  }

  @Bean
  @Lazy(false)
  JobLimits pacekeeperJobLimits(HaNode node, JobBeans jobs, ApplicationContext context) {
    JobLimits limits = new JobLimits(context, jobs.pools().byJob(), JobLimits.LONGEST_WAIT);
    node.addObserver(limits);
    return limits;
  }

  @Bean
  LifecycleGuard pacekeeperLifecycleGuard(
      ConfigurableListableBeanFactory factory, ResourceBeans resources) {
    return new LifecycleGuard(factory, resources);
  }

  /** Rolls back the transactions of runs that give up. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(TransactionAspectSupport.class)
  static class Rollbacks {
    @Bean
    SmartInitializingSingleton pacekeeperJobRollbacks(
        ObjectProvider<TransactionAspectSupport> advice) {
      return () -> advice.forEach(JobRollbacks::addTo);
    }
  }

  /** Gives back the connections that runs have kept. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.jdbc.datasource.ConnectionHolder")
  static class Connections {
    @Bean
    SmartInitializingSingleton pacekeeperForgottenTransactions(HaNode node) {
      return () -> node.addObserver(new ForgottenTransactions());
    }
  }

  /** Cancels the statements of runs. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(
      name = {
        "org.springframework.jdbc.datasource.ConnectionHolder",
        "org.postgresql.PGConnection"
      })
  static class Statements {
    /** Static, because Spring creates it before all other beans. */
    @Bean
    static BeanPostProcessor pacekeeperJobStatements() {
      return new JobStatements();
    }
  }

  /** The meters; Spring binds them to its registries. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({MeterRegistry.class, PacekeeperMetrics.class})
  static class Metrics {
    @Bean
    @ConditionalOnMissingBean
    PacekeeperMetrics pacekeeperMetrics(
        HaNode node, ObjectProvider<ObservationRegistry> observations) {
      return new PacekeeperMetrics(
          node, observations.getIfAvailable(() -> ObservationRegistry.NOOP));
    }
  }

  /** The endpoints of the actuator. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
  static class Actuator {
    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnAvailableEndpoint
    PacekeeperEndpoint pacekeeperEndpoint(HaNode node, Environment environment) {
      return new PacekeeperEndpoint(
          node,
          Binder.get(environment)
              .bind(PacekeeperEndpoint.ACCESS, Access.class)
              .orElseGet(() -> Access.READ_ONLY));
    }

    @Bean
    @ConditionalOnAvailableEndpoint
    PacekeeperEndpoint.Web pacekeeperWebEndpoint(PacekeeperEndpoint endpoint) {
      return new PacekeeperEndpoint.Web(endpoint);
    }

    /** A default for all endpoints must not turn it on. */
    @Bean
    @ConditionalOnProperty("management.endpoint." + AdminEndpoint.ID + ".access")
    @ConditionalOnAvailableEndpoint
    AdminEndpoint pacekeeperAdminEndpoint(HaNode node) {
      return new AdminEndpoint(node);
    }

    @Bean
    @ConditionalOnAvailableEndpoint(AdminEndpoint.class)
    OperationInvokerAdvisor pacekeeperAdminParameters() {
      return AdminEndpoint.allParameters();
    }
  }
}
