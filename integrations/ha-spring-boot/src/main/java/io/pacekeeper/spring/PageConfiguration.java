package io.pacekeeper.spring;

import io.pacekeeper.spring.adapter.DurationNotation;
import io.pacekeeper.web.ClusterPage;
import jakarta.servlet.Servlet;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointProperties;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.env.Environment;

/** Serves the page of {@code ha-web} below the actuator's path, on the actuator's port. */
@ManagementContextConfiguration(proxyBeanMethods = false)
@ConditionalOnClass(name = "io.pacekeeper.web.ClusterPage")
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@Conditional({Switches.NodeOn.class, Switches.PageOn.class})
class PageConfiguration {
  static final String PREFIX = "management.pacekeeper.page.";

  @Bean
  @ConditionalOnMissingBean
  ClusterPage pacekeeperPage(Environment environment, BeanFactory beans) {
    Binder settings = Binder.get(environment);
    PacekeeperProperties node =
        settings.bindOrCreate(
            "pacekeeper",
            Bindable.of(PacekeeperProperties.class),
            new DurationNotation(BindHandler.DEFAULT));
    ClusterPage.Builder builder =
        ClusterPage.builder(ClusterStore.of(node, beans).addressForVisitors());
    settings
        .bind(
            node.cluster() == null ? "spring.application.name" : "pacekeeper.cluster", String.class)
        .ifBound(builder::cluster);
    settings.bind("pacekeeper.chroot", String.class).ifBound(builder::chroot);
    if (!PacekeeperProperties.isOfATest(environment)) {
      node.client().forEach(builder::property);
    }
    settings.bind(PREFIX + "allow-changes", Boolean.class).ifBound(builder::allowChanges);
    settings
        .bind(PREFIX + "hosts", Bindable.listOf(String.class))
        .ifBound(all -> all.forEach(builder::host));
    settings
        .bind(PREFIX + "trusted-proxies", Bindable.listOf(String.class))
        .ifBound(all -> all.forEach(builder::trustedProxy));
    return builder.build();
  }

  @Bean
  ServletRegistrationBean<Servlet> pacekeeperPageServlet(
      ClusterPage page, WebEndpointProperties actuator, Environment environment) {
    FixedCondition.require(environment, Switches.PAGE, true);
    return new ServletRegistrationBean<>(
        page.servlet(), actuator.getBasePath() + "/pacekeeper-page/*");
  }

  /** Ends the streams of viewers, for which a graceful shutdown would wait. */
  @Bean
  SynchronousListener<ContextClosedEvent> pacekeeperPageCloser(
      ClusterPage page, ApplicationContext context) {
    return event -> {
      if (event.getApplicationContext().equals(context)) {
        page.close();
      }
    };
  }
}
