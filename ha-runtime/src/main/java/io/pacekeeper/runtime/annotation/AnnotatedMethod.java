package io.pacekeeper.runtime.annotation;

import com.google.common.reflect.TypeToken;
import io.pacekeeper.api.annotation.MigrateFrom;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Notify;
import io.pacekeeper.api.annotation.Promote;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.internal.MethodResults;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A method with one of Pacekeeper's annotations.
 *
 * @param annotation the annotation
 * @param method the method that has the annotation; the resource's class may override it
 * @param parameters the types of its parameters, with the type arguments of the resource's class
 * @param result its return type, with the same type arguments
 */
public record AnnotatedMethod(
    Class<? extends Annotation> annotation,
    Method method,
    List<Class<?>> parameters,
    Class<?> result) {

  static AnnotatedMethod of(Class<?> type, Class<? extends Annotation> annotation, Method method) {
    return new AnnotatedMethod(
        annotation, method, parameters(type, method), resolve(type, method.getGenericReturnType()));
  }

  private static List<Class<?>> parameters(Class<?> type, Method method) {
    return Arrays.stream(method.getGenericParameterTypes())
        .<Class<?>>map(parameter -> resolve(type, parameter))
        .toList();
  }

  private static Class<?> resolve(Class<?> type, Type generic) {
    return generic instanceof Class<?> plain
        ? plain
        : TypeToken.of(type).resolveType(generic).getRawType();
  }

  /**
   * Returns whether the method returns a {@code CompletionStage}, which the operation waits for.
   */
  public boolean returnsStage() {
    return MethodResults.isStage(result);
  }

  /** Returns whether the method begins work that only this node may do. */
  public boolean begins() {
    return annotation == Start.class
        || annotation == Promote.class
        || annotation == MigrateFrom.class;
  }

  /** Returns whether the cluster takes the method's return as proof of a new state. */
  public boolean changesState() {
    return annotation != Monitor.class && annotation != Notify.class;
  }

  /** Returns the method whose code runs in objects of a class. */
  public Method implementationIn(Class<?> type) {
    for (Class<?> at = type; at != null; at = at.getSuperclass()) {
      for (Method candidate : at.getDeclaredMethods()) {
        if (!candidate.isSynthetic()
            && candidate.getName().equals(method.getName())
            && parameters(type, candidate).equals(parameters)) {
          return candidate;
        }
      }
    }
    try {
      return type.getMethod(method.getName(), method.getParameterTypes());
    } catch (NoSuchMethodException e) {
      return method;
    }
  }

  /** Returns whether one call reaches both methods, because one overrides the other. */
  boolean isSameCallAs(AnnotatedMethod other) {
    return method.getName().equals(other.method.getName())
        && parameters.equals(other.parameters)
        && isVirtual()
        && other.isVirtual();
  }

  private boolean isVirtual() {
    return (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0;
  }

  /** Returns the name of the method for messages. */
  public String name() {
    return method.getDeclaringClass().getName()
        + "."
        + method.getName()
        + parameters.stream().map(Class::getSimpleName).collect(Collectors.joining(", ", "(", ")"));
  }

  /** Returns the beginning of a message, such as {@code shop.Ledger.close() has @Stop}. */
  @Override
  public String toString() {
    return name() + " has @" + annotation.getSimpleName();
  }
}
