package io.pacekeeper.spring;

import io.pacekeeper.api.HaNode;
import org.springframework.boot.actuate.autoconfigure.health.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/** The health of the node where Spring Boot 3 is. */
@AutoConfiguration(after = PacekeeperAutoConfiguration.class)
@ConditionalOnClass(ConditionalOnEnabledHealthIndicator.class)
@ConditionalOnBean(HaNode.class)
@ConditionalOnEnabledHealthIndicator("pacekeeper")
class Boot3HealthConfiguration {
  @Bean
  HealthIndicator pacekeeperHealthIndicator(HaNode node) {
    NodeHealth health = new NodeHealth(node);
    return () -> Health.status(health.status()).withDetails(health.details()).build();
  }

  @Bean
  HealthIndicator pacekeeperJoinedHealthIndicator(HaNode node) {
    FirstJoin join = new FirstJoin(node);
    return () -> Health.status(join.status()).build();
  }
}
