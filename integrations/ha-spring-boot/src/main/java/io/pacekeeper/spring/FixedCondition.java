package io.pacekeeper.spring;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Checks a condition again at run time, because Spring AOT evaluates it only in the build. */
final class FixedCondition {
  private FixedCondition() {}

  /** Throws if a property says the opposite of what the beans were chosen for. */
  static void require(Environment environment, String property, boolean built) {
    if (Binder.get(environment).bind(property, Boolean.class).orElseGet(() -> built) != built) {
      throw new IllegalStateException(
          "%s is %s, but Spring AOT has built the application with %s: build it with the new value, or start it with -Dspring.aot.enabled=false"
              .formatted(property, !built, built));
    }
  }
}
