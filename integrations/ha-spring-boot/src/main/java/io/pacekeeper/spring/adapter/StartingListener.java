package io.pacekeeper.spring.adapter;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ReflectionUtils;

/**
 * A Kafka, RabbitMQ or JMS listener whose container starts automatically. This class asks the
 * container whether it does, and not the annotation, because the container factory or a placeholder
 * can turn {@code autoStartup} off.
 *
 * @param name the kind of listener, for error messages
 * @param bean the bean whose method the container calls
 */
public record StartingListener(String name, Object bean) {
  /**
   * The names of the private fields that lead from a container to the listener's bean, in any of
   * the three libraries. No public method exposes that bean.
   */
  private static final List<String> WAY =
      List.of(
          "containerProperties",
          "messageListener",
          "delegate",
          "handlerAdapter",
          "handlerMethod",
          "invokerHandlerMethod",
          "delegatingHandler");

  private static final int MAX_STEPS = 10;

  /**
   * Returns the listeners of a context that start automatically. A listener is left out if its bean
   * cannot be found.
   */
  public static List<StartingListener> in(ListableBeanFactory factory) {
    List<StartingListener> found = new ArrayList<>();
    for (Library library : Library.present()) {
      containers(library, factory)
          .forEach((id, container) -> {
            if (container.isAutoStartup()) {
              beanBehind(container, MAX_STEPS)
                  .ifPresent(bean -> found.add(new StartingListener(library.listener(), bean)));
            }
          });
    }
    return found;
  }

  /**
   * Returns a library's listener containers. Returns none for an unknown version of the library, so
   * that an application which may well be correct can still start.
   */
  private static Map<String, SmartLifecycle> containers(
      Library library, ListableBeanFactory factory) {
    try {
      return library.containers(factory);
    } catch (IllegalStateException | LinkageError unknownVersion) {
      return Map.of();
    }
  }

  private static Optional<Object> beanBehind(Object link, int steps) {
    Optional<Object> bean = value(link, "bean");
    return bean.isPresent() || steps == 0
        ? bean
        : WAY.stream()
            .flatMap(name -> value(link, name).stream())
            .findFirst()
            .flatMap(next -> beanBehind(next, steps - 1));
  }

  private static Optional<Object> value(Object link, String name) {
    Field field = ReflectionUtils.findField(link.getClass(), name);
    return field != null
            && field.getDeclaringClass().getName().startsWith("org.springframework.")
            && field.trySetAccessible()
        ? Optional.ofNullable(ReflectionUtils.getField(field, link))
        : Optional.empty();
  }
}
