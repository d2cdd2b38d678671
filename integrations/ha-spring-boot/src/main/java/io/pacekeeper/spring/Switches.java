package io.pacekeeper.spring;

import io.pacekeeper.api.HaNode;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * The conditions for the starter's boolean properties. {@code @ConditionalOnProperty} is not used,
 * because it compares text, and would treat {@code off}, {@code no} and {@code 0} as true.
 */
final class Switches {
  static final String NODE = "pacekeeper.enabled";
  static final String PAGE = PageConfiguration.PREFIX + "enabled";

  private Switches() {}

  /** Reads a boolean property with Spring's binding rules, and throws if its value is invalid. */
  static boolean isOn(Environment environment, String property) {
    return Binder.get(environment)
        .bind(property, Boolean.class)
        .orElseGet(() -> property.equals(NODE));
  }

  private abstract static class Position extends SpringBootCondition {
    private final String property;
    private final boolean wanted;

    Position(String property, boolean wanted) {
      this.property = property;
      this.wanted = wanted;
    }

    @Override
    public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata any) {
      boolean on = isOn(context.getEnvironment(), property);
      return new ConditionOutcome(on == wanted, property + " is " + on);
    }
  }

  static final class NodeOn extends Position {
    NodeOn() {
      super(NODE, true);
    }
  }

  static final class NodeOff extends Position {
    NodeOff() {
      super(NODE, false);
    }
  }

  static final class PageOn extends Position {
    PageOn() {
      super(PAGE, true);
    }
  }

  /**
   * Matches if the application has an {@code HaNode} bean, or has {@code pacekeeper.enabled=false}.
   */
  static final class NodePresentOrOff extends AnyNestedCondition {
    NodePresentOrOff() {
      super(ConfigurationPhase.REGISTER_BEAN);
    }

    @ConditionalOnBean(HaNode.class)
    interface Present {}

    @Conditional(NodeOff.class)
    interface Off {}
  }
}
