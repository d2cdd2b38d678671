package io.pacekeeper.runtime.annotation;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Notification;
import io.pacekeeper.api.annotation.Demote;
import io.pacekeeper.api.annotation.MigrateFrom;
import io.pacekeeper.api.annotation.MigrateTo;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Notify;
import io.pacekeeper.api.annotation.Promotable;
import io.pacekeeper.api.annotation.Promote;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The annotated methods of a class and its superclasses. All of them are checked and can be called.
 */
record AnnotatedMethods(
    Method start,
    Method stop,
    @Nullable Method promote,
    @Nullable Method demote,
    @Nullable Method monitor,
    @Nullable Method migrateTo,
    @Nullable Method migrateFrom,
    @Nullable Method notified) {

  /**
   * Finds the annotated methods of a class.
   *
   * @throws IllegalArgumentException if a method is missing or wrong
   */
  static AnnotatedMethods of(Class<?> type) {
    if (!Modifier.isPublic(type.getModifiers())) {
      throw new IllegalArgumentException(
          type.getName() + " is not public, so its methods cannot be called: make it public");
    }
    Method start = required(type, Start.class, "active");
    requireParameters(start, Start.class, Activation.class);
    requireReturns(start, Start.class, void.class);
    Method stop = required(type, Stop.class, "inactive");
    requireParameters(stop, Stop.class, Activation.class);
    requireReturns(stop, Stop.class, void.class);
    Method promote = optional(type, Promote.class);
    Method demote = optional(type, Demote.class);
    requirePromotable(type, promote, demote);
    Method monitor = find(type, Monitor.class);
    if (monitor != null) {
      requireParameters(monitor, Monitor.class, Activation.class);
      requireReturns(monitor, Monitor.class, boolean.class, void.class);
    }
    Method migrateTo = find(type, MigrateTo.class);
    Method migrateFrom = receiving(type, MigrateFrom.class, byte[].class);
    requireMigration(type, migrateTo, migrateFrom);
    Method notified = receiving(type, Notify.class, Notification.class);
    return new AnnotatedMethods(
        start, stop, promote, demote, monitor, migrateTo, migrateFrom, notified);
  }

  private static void requireMigration(Class<?> type, @Nullable Method to, @Nullable Method from) {
    if ((to == null) != (from == null)) {
      throw new IllegalArgumentException(
          type.getName()
              + " has no method with "
              + (to == null ? "@MigrateTo" : "@MigrateFrom")
              + ": a live migration needs both @MigrateTo and @MigrateFrom");
    }
    if (to != null) {
      requireParameters(to, MigrateTo.class, Activation.class);
      if (to.getReturnType() != byte[].class) {
        throw new IllegalArgumentException(
            name(to) + " has @MigrateTo and must return the state as byte[]: change its type");
      }
    }
  }

  /** Finds a method that takes a value, and perhaps an activation before it. */
  private static @Nullable Method receiving(
      Class<?> type, Class<? extends Annotation> annotation, Class<?> value) {
    Method method = find(type, annotation);
    if (method != null) {
      List<Class<?>> types = List.of(method.getParameterTypes());
      if (!types.equals(List.of(value)) && !types.equals(List.of(Activation.class, value))) {
        throw new IllegalArgumentException(
            "%1$s has @%2$s and must take (%3$s) or (Activation, %3$s): change its parameters"
                .formatted(name(method), annotation.getSimpleName(), value.getSimpleName()));
      }
      requireReturns(method, annotation, void.class);
    }
    return method;
  }

  private static @Nullable Method optional(Class<?> type, Class<? extends Annotation> annotation) {
    Method method = find(type, annotation);
    if (method != null) {
      requireParameters(method, annotation, Activation.class);
      requireReturns(method, annotation, void.class);
    }
    return method;
  }

  private static void requirePromotable(
      Class<?> type, @Nullable Method promote, @Nullable Method demote) {
    boolean promotable = type.isAnnotationPresent(Promotable.class);
    if (promotable && (promote == null || demote == null)) {
      throw new IllegalArgumentException(
          type.getName()
              + " has @Promotable, but no method with "
              + (promote == null ? "@Promote" : "@Demote")
              + ": put it on the public method that "
              + (promote == null ? "promotes" : "demotes")
              + " the resource");
    }
    Method one = promote == null ? demote : promote;
    if (!promotable && one != null) {
      throw new IllegalArgumentException(
          name(one)
              + " has @"
              + (promote == null ? "Demote" : "Promote")
              + ", but "
              + type.getName()
              + " has no @Promotable: add it to the class");
    }
  }

  /**
   * Checks that all methods have an {@link Activation} parameter, which identifies the instance.
   *
   * @throws IllegalArgumentException if one has not
   */
  void requireInstances() {
    for (Method method :
        Arrays.asList(start, stop, promote, demote, monitor, migrateTo, migrateFrom, notified)) {
      if (method != null && !List.of(method.getParameterTypes()).contains(Activation.class)) {
        throw new IllegalArgumentException(
            name(method)
                + (method.getParameterCount() == 0 ? " has no parameter" : " takes no Activation")
                + ", but several instances of this clone may share the object: add"
                + " an Activation parameter, which identifies the instance");
      }
    }
  }

  /** Returns the name of a method for messages. */
  static String name(Method method) {
    return method.getDeclaringClass().getName()
        + "."
        + method.getName()
        + Arrays.stream(method.getParameterTypes())
            .map(Class::getSimpleName)
            .collect(Collectors.joining(", ", "(", ")"));
  }

  private static Method required(
      Class<?> type, Class<? extends Annotation> annotation, String makes) {
    Method method = find(type, annotation);
    if (method == null) {
      throw new IllegalArgumentException(
          type.getName()
              + " has no method with @"
              + annotation.getSimpleName()
              + ": put it on the public method that makes the resource "
              + makes);
    }
    return method;
  }

  private static @Nullable Method find(Class<?> type, Class<? extends Annotation> annotation) {
    List<Method> found = new ArrayList<>();
    for (Class<?> at = type; at != null; at = at.getSuperclass()) {
      for (Method method : at.getDeclaredMethods()) {
        if (method.getAnnotationsByType(annotation).length > 0
            && !method.isBridge()
            && found.stream().noneMatch(below -> overrides(below, method))) {
          found.add(method);
        }
      }
    }
    if (found.size() > 1) {
      throw new IllegalArgumentException(
          found.stream().map(AnnotatedMethods::name).sorted().collect(Collectors.joining(" and "))
              + " both have @"
              + annotation.getSimpleName()
              + ": remove it from one of them"
              + (annotation == Monitor.class
                  ? ", and repeat it on the other for more intervals"
                  : ""));
    }
    if (found.isEmpty()) {
      return null;
    }
    requireCallable(found.get(0), annotation);
    return found.get(0);
  }

  private static boolean overrides(Method below, Method above) {
    return below.getName().equals(above.getName())
        && Arrays.equals(below.getParameterTypes(), above.getParameterTypes())
        && !Modifier.isPrivate(above.getModifiers());
  }

  private static void requireCallable(Method method, Class<? extends Annotation> annotation) {
    String problem = null;
    if (Modifier.isStatic(method.getModifiers())) {
      problem = " but is static: make it a method of the object";
    } else if (!Modifier.isPublic(method.getModifiers())) {
      problem = " but cannot be called: make it public";
    } else if (!method.trySetAccessible()) {
      Class<?> owner = method.getDeclaringClass();
      problem =
          " but cannot be called: let module "
              + owner.getModule().getName()
              + " open "
              + owner.getPackageName()
              + " to io.pacekeeper.runtime";
    }
    if (problem != null) {
      throw new IllegalArgumentException(
          name(method) + " has @" + annotation.getSimpleName() + problem);
    }
  }

  private static void requireParameters(
      Method method, Class<? extends Annotation> annotation, @Nullable Class<?> optional) {
    Class<?>[] types = method.getParameterTypes();
    if (types.length == 0 || (types.length == 1 && types[0] == optional)) {
      return;
    }
    throw new IllegalArgumentException(
        name(method)
            + " has @"
            + annotation.getSimpleName()
            + " and may have no parameter"
            + (optional == null ? "" : " but one " + optional.getSimpleName())
            + ": change its parameters");
  }

  private static void requireReturns(
      Method method, Class<? extends Annotation> annotation, Class<?>... allowed) {
    if (Arrays.asList(allowed).contains(method.getReturnType())) {
      return;
    }
    throw new IllegalArgumentException(
        name(method)
            + " has @"
            + annotation.getSimpleName()
            + " and must return "
            + Arrays.stream(allowed).map(Class::getName).collect(Collectors.joining(" or "))
            + ", but it returns "
            + method.getReturnType().getName()
            + (annotation == Monitor.class
                ? ": change its type"
                : ": throw an exception to report a failure"));
  }
}
