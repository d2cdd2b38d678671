package io.pacekeeper.runtime.annotation;

import com.google.common.reflect.TypeToken;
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
import io.pacekeeper.api.internal.MethodResults;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The annotated methods of a class and its supertypes. All are checked and can be called. */
record AnnotatedMethods(
    AnnotatedMethod start,
    AnnotatedMethod stop,
    @Nullable AnnotatedMethod promote,
    @Nullable AnnotatedMethod demote,
    @Nullable AnnotatedMethod monitor,
    @Nullable AnnotatedMethod migrateTo,
    @Nullable AnnotatedMethod migrateFrom,
    @Nullable AnnotatedMethod notified) {

  /**
   * Finds the annotated methods of a class.
   *
   * @throws IllegalArgumentException if a method is missing or wrong
   */
  static AnnotatedMethods of(Hierarchy types) {
    AnnotatedMethod start = required(types, Start.class, "active");
    AnnotatedMethod stop = required(types, Stop.class, "inactive");
    AnnotatedMethod promote = optional(types, Promote.class);
    AnnotatedMethod demote = optional(types, Demote.class);
    requirePromotable(types, promote, demote);
    AnnotatedMethod monitor = optional(types, Monitor.class);
    AnnotatedMethod migrateTo = find(types, MigrateTo.class);
    AnnotatedMethod migrateFrom = receiving(types, MigrateFrom.class, byte[].class);
    requireMigration(types.type(), migrateTo, migrateFrom);
    AnnotatedMethod notified = receiving(types, Notify.class, Notification.class);
    return new AnnotatedMethods(
        start, stop, promote, demote, monitor, migrateTo, migrateFrom, notified);
  }

  List<AnnotatedMethod> all() {
    return Stream.of(start, stop, promote, demote, monitor, migrateTo, migrateFrom, notified)
        .filter(Objects::nonNull)
        .toList();
  }

  private static void requireMigration(
      Class<?> type, @Nullable AnnotatedMethod to, @Nullable AnnotatedMethod from) {
    if ((to == null) != (from == null)) {
      throw new IllegalArgumentException(
          type.getName()
              + " has no method with "
              + (to == null ? "@MigrateTo" : "@MigrateFrom")
              + ": a live migration needs both @MigrateTo and @MigrateFrom");
    }
    if (to != null) {
      requireParameters(to);
      if (to.result() != byte[].class) {
        throw new IllegalArgumentException(
            to + " and must return the state as byte[]: change its type");
      }
    }
  }

  /** Finds a method that takes a value, and perhaps an activation before it. */
  private static @Nullable AnnotatedMethod receiving(
      Hierarchy types, Class<? extends Annotation> annotation, Class<?> value) {
    AnnotatedMethod method = find(types, annotation);
    if (method != null) {
      List<Class<?>> taken = method.parameters();
      if (!taken.equals(List.of(value)) && !taken.equals(List.of(Activation.class, value))) {
        throw new IllegalArgumentException(
            "%1$s and must take (%2$s) or (Activation, %2$s): change its parameters"
                .formatted(method, value.getSimpleName()));
      }
      requireResult(types.type(), method);
    }
    return method;
  }

  private static @Nullable AnnotatedMethod optional(
      Hierarchy types, Class<? extends Annotation> annotation) {
    AnnotatedMethod method = find(types, annotation);
    if (method != null) {
      requireParameters(method);
      requireResult(types.type(), method);
    }
    return method;
  }

  private static void requirePromotable(
      Hierarchy types, @Nullable AnnotatedMethod promote, @Nullable AnnotatedMethod demote) {
    boolean promotable = types.has(Promotable.class);
    if (promotable && (promote == null || demote == null)) {
      throw new IllegalArgumentException(
          types.type().getName()
              + " has @Promotable, but no method with "
              + (promote == null ? "@Promote" : "@Demote")
              + ": put it on the public method that "
              + (promote == null ? "promotes" : "demotes")
              + " the resource");
    }
    AnnotatedMethod one = promote == null ? demote : promote;
    if (!promotable && one != null) {
      throw new IllegalArgumentException(
          one + ", but " + types.type().getName() + " has no @Promotable: add it to the class");
    }
  }

  /**
   * Checks that all methods have an {@link Activation} parameter, which identifies the instance.
   *
   * @throws IllegalArgumentException if one has not
   */
  void requireInstances() {
    for (AnnotatedMethod method : all()) {
      if (!method.parameters().contains(Activation.class)) {
        throw new IllegalArgumentException(
            method.name()
                + (method.parameters().isEmpty() ? " has no parameter" : " takes no Activation")
                + ", but several instances of this clone may share the object: add"
                + " an Activation parameter, which identifies the instance");
      }
    }
  }

  private static AnnotatedMethod required(
      Hierarchy types, Class<? extends Annotation> annotation, String makes) {
    AnnotatedMethod method = optional(types, annotation);
    if (method == null) {
      throw new IllegalArgumentException(
          types.type().getName()
              + " has no method with @"
              + annotation.getSimpleName()
              + ": put it on the public method that makes the resource "
              + makes);
    }
    return method;
  }

  private static @Nullable AnnotatedMethod find(
      Hierarchy types, Class<? extends Annotation> annotation) {
    AnnotatedMethod method =
        types.method(
            annotation,
            "remove it from one of them"
                + (annotation == Monitor.class
                    ? ", and repeat it on the other for more intervals"
                    : ""));
    if (method != null) {
      requireCallable(method);
      if (MethodResults.isSuspending(method.method())) {
        throw new IllegalArgumentException(method + " but " + MethodResults.SUSPENDS);
      }
    }
    return method;
  }

  private static void requireCallable(AnnotatedMethod annotated) {
    Method method = annotated.method();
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
      throw new IllegalArgumentException(annotated + problem);
    }
  }

  private static void requireParameters(AnnotatedMethod method) {
    if (!method.parameters().isEmpty() && !method.parameters().equals(List.of(Activation.class))) {
      throw new IllegalArgumentException(
          method + " and may have no parameter but one Activation: change its parameters");
    }
  }

  private static void requireResult(Class<?> type, AnnotatedMethod method) {
    boolean monitor = method.annotation() == Monitor.class;
    if (method.returnsStage()) {
      if (monitor && valueOfStage(type, method) != Boolean.class) {
        throw new IllegalArgumentException(
            method
                + " and must return a CompletionStage<Boolean>: end its stage with"
                + " thenApply(result -> true)");
      }
    } else if (!MethodResults.isVoid(method.result())
        && !(monitor && method.result() == boolean.class)) {
      String allowed =
          monitor ? "boolean, void or a CompletionStage<Boolean>" : "void or a CompletionStage";
      throw new IllegalArgumentException(
          method + " but " + MethodResults.refusal(method.result(), allowed));
    }
  }

  private static Class<?> valueOfStage(Class<?> type, AnnotatedMethod method) {
    return TypeToken.of(type)
        .resolveType(method.method().getGenericReturnType())
        .resolveType(CompletionStage.class.getTypeParameters()[0])
        .getRawType();
  }
}
