package io.pacekeeper.runtime.annotation;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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
  private static final String CACHING = "org.springframework.cache.annotation.Caching";

  // Spring treats the standard annotations like its own.
  private static final Set<String> ASYNC =
      Set.of(
          "org.springframework.scheduling.annotation.Async",
          "jakarta.ejb.Asynchronous",
          "jakarta.enterprise.concurrent.Asynchronous");
  private static final Set<String> CACHEABLE =
      Set.of(
          "org.springframework.cache.annotation.Cacheable", "javax.cache.annotation.CacheResult");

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
    Set<Annotation> annotations = annotations(proxied, method);
    if (annotations.stream().map(SpringProxies::name).anyMatch(ASYNC::contains)) {
      return "with @Async it would return before it has run: put @Async on other methods only";
    }
    if (annotations.stream().anyMatch(SpringProxies::caches)) {
      return "with @Cacheable it would not run every time: put @Cacheable on other methods only";
    }
    return null;
  }

  /**
   * Returns the annotations that Spring can find for a method: those of all supertypes and of their
   * declarations of the method, and the annotations of these annotations.
   */
  private static Set<Annotation> annotations(Class<?> proxied, AnnotatedMethod method) {
    Set<Annotation> found = new HashSet<>();
    for (Class<?> owner : Hierarchy.of(proxied).types()) {
      collect(owner, found);
      for (Method declared : owner.getDeclaredMethods()) {
        if (declared.getName().equals(method.method().getName())
            && AnnotatedMethod.of(proxied, method.annotation(), declared).isSameCallAs(method)) {
          collect(declared, found);
        }
      }
    }
    return found;
  }

  private static void collect(AnnotatedElement place, Set<Annotation> found) {
    for (Annotation annotation : place.getDeclaredAnnotations()) {
      if (found.add(annotation)) {
        collect(annotation.annotationType(), found);
      }
    }
  }

  private static boolean caches(Annotation annotation) {
    if (!name(annotation).equals(CACHING)) {
      return CACHEABLE.contains(name(annotation));
    }
    try {
      Method cacheable = annotation.annotationType().getMethod("cacheable");
      return Array.getLength(cacheable.invoke(annotation)) > 0;
    } catch (ReflectiveOperationException e) {
      return true; // It may cache.
    }
  }

  private static String name(Annotation annotation) {
    return annotation.annotationType().getName();
  }
}
