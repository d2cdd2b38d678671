package io.pacekeeper.runtime.annotation;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a Spring proxy that is called as it is, because an application has given it to the node
 * without the starter. This module does not depend on Spring, so it knows Spring's types by name.
 */
final class SpringProxies {
  private static final Logger LOG = LoggerFactory.getLogger(SpringProxies.class);
  private static final String PROXY = "org.springframework.aop.SpringProxy";
  private static final String SCOPED = "org.springframework.aop.scope.ScopedObject";
  private static final String ASYNC = "org.springframework.scheduling.annotation.Async";
  private static final String CACHEABLE = "org.springframework.cache.annotation.Cacheable";

  private SpringProxies() {}

  /**
   * Checks that a call of each method runs that method to its end.
   *
   * @throws IllegalArgumentException if the resource could run twice
   */
  static void check(Class<?> type, List<AnnotatedMethod> methods) {
    List<String> supertypes = Hierarchy.of(type).types().stream().map(Class::getName).toList();
    if (!supertypes.contains(PROXY)) {
      return;
    }
    for (AnnotatedMethod method : methods) {
      String problem =
          supertypes.contains(SCOPED)
              ? "Spring's scoped proxy can send each call to another object: give the node a"
                  + " singleton"
              : problem(type.getSuperclass(), method);
      if (problem != null) {
        String message = method + ", but " + problem + ", or let the Spring Boot starter add it";
        if (method.changesState()) {
          throw new IllegalArgumentException(message);
        }
        LOG.warn("{}", message);
      }
    }
  }

  private static @Nullable String problem(Class<?> proxied, AnnotatedMethod method) {
    if (!method.method().getDeclaringClass().isAssignableFrom(proxied)) {
      return "Spring's proxy for interfaces hides what else the method has, such as @Async: set"
          + " proxyTargetClass";
    }
    Method real = method.implementationIn(proxied);
    if (Modifier.isFinal(real.getModifiers())) {
      return "it is final, so it would run on Spring's proxy and not on the bean: remove final";
    }
    List<AnnotatedElement> places =
        List.of(real, method.method(), proxied, real.getDeclaringClass());
    if (has(places, ASYNC)) {
      return "with @Async it would return before it has run: put @Async on other methods only";
    }
    if (has(places, CACHEABLE)) {
      return "with @Cacheable it would not run every time: put @Cacheable on other methods only";
    }
    return null;
  }

  private static boolean has(List<AnnotatedElement> places, String annotation) {
    return places.stream()
        .flatMap(place -> Arrays.stream(place.getAnnotations()))
        .anyMatch(one -> one.annotationType().getName().equals(annotation));
  }
}
