package io.pacekeeper.spring;

import io.pacekeeper.api.HaNode;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;

/** The node's health indicators for Spring Boot 4. If the node is disabled, they report UP. */
@AutoConfiguration(after = PacekeeperAutoConfiguration.class)
@ConditionalOnClass(ConditionalOnEnabledHealthIndicator.class)
@Conditional(Switches.NodePresentOrOff.class)
@ConditionalOnEnabledHealthIndicator("pacekeeper")
class Boot4HealthConfiguration {
  @Bean
  HealthIndicator pacekeeperHealthIndicator(ObjectProvider<HaNode> nodes) {
    HaNode node = nodes.getIfAvailable();
    if (node == null) {
      return () -> Health.up().withDetail("enabled", false).build();
    }
    NodeHealth health = new NodeHealth(node);
    return () -> Health.status(health.status()).withDetails(health.details()).build();
  }

  @Bean
  HealthIndicator pacekeeperJoinedHealthIndicator(ObjectProvider<HaNode> nodes) {
    HaNode node = nodes.getIfAvailable();
    if (node == null) {
      return () -> Health.up().build();
    }
    FirstJoin join = new FirstJoin(node);
    return () -> Health.status(join.status()).build();
  }
}
