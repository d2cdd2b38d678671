package io.pacekeeper.runtime.annotation;

import io.pacekeeper.api.Activation;
import java.lang.reflect.InvocationTargetException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Calls the annotated methods for one activation. A framework can add its own steps to a call. */
@FunctionalInterface
public interface MethodCalls {
  /**
   * Calls a method, and returns its result when it has ended.
   *
   * @param activation the activation for which the method is called, or null before the start
   * @throws Throwable what the method has thrown
   */
  @Nullable Object call(
      AnnotatedMethod method, @Nullable Activation activation, @Nullable Object[] arguments)
      throws Throwable;

  /** Returns calls that go straight to an object. */
  static MethodCalls to(Object target) {
    return (method, activation, arguments) -> {
      try {
        return method.method().invoke(target, arguments);
      } catch (InvocationTargetException e) {
        throw Objects.requireNonNullElse(e.getCause(), e);
      }
    };
  }
}
