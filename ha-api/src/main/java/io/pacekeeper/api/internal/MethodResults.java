package io.pacekeeper.api.internal;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** What the annotated methods of services and jobs may return, and the words of a refusal. */
public final class MethodResults {
  /** Follows the name of a method for which {@link #isSuspending} is true. */
  public static final String SUSPENDS =
      "is a suspend function, which can return before its work is done: remove suspend, and"
          + " return the CompletionStage of scope.future { }";

  private MethodResults() {}

  /** Returns whether the work of a method with this result goes on until a stage completes. */
  public static boolean isStage(Class<?> result) {
    return CompletionStage.class.isAssignableFrom(result);
  }

  /** Returns whether a method with this result returns nothing, in Java or in Kotlin. */
  public static boolean isVoid(Class<?> result) {
    return result == void.class || result.getName().equals("kotlin.Unit");
  }

  /** Returns whether a method is a {@code suspend} function of Kotlin. */
  public static boolean isSuspending(Method method) {
    Class<?>[] parameters = method.getParameterTypes();
    return parameters.length > 0
        && parameters[parameters.length - 1].getName().equals("kotlin.coroutines.Continuation");
  }

  /**
   * Throws if a framework's subclass hands a method to another thread, as Micronaut and CDI do for
   * {@code @Async} and {@code @Asynchronous}. A stage would tell when that thread is done.
   *
   * @param type the class of the object on which the method is called
   */
  public static void requireNoAsyncAdvice(Class<?> type, Method method) {
    Class<?> owner = method.getDeclaringClass();
    Optional<String> advice =
        Stream.concat(Stream.of(method.getAnnotations()), Stream.of(owner.getAnnotations()))
            .map(annotation -> annotation.annotationType().getSimpleName())
            .filter(name -> name.equals("Async") || name.equals("Asynchronous"))
            .findFirst();
    if (advice.isPresent() && !isStage(method.getReturnType()) && isOverridden(type, method)) {
      throw new IllegalArgumentException(
          "with @%s, %s.%s returns before it has run, so its work can overlap its successor: remove @%1$s, or return a CompletionStage"
              .formatted(advice.get(), owner.getName(), method.getName()));
    }
  }

  /** Without an override, no framework stands between the caller and the method. */
  private static boolean isOverridden(Class<?> type, Method method) {
    return Stream.<Class<?>>iterate(
            type, at -> at != null && at != method.getDeclaringClass(), Class::getSuperclass)
        .flatMap(at -> Stream.of(at.getDeclaredMethods()))
        .anyMatch(
            other ->
                !other.isBridge()
                    && other.getName().equals(method.getName())
                    && Arrays.equals(other.getParameterTypes(), method.getParameterTypes()));
  }

  /**
   * Refuses a result. No list could name all types of futures, so every result gets this text.
   *
   * @param allowed what the method may return, such as {@code void or a CompletionStage}
   */
  public static String refusal(Class<?> result, String allowed) {
    return "returns a "
        + result.getSimpleName()
        + ", and must return "
        + allowed
        + ": change its type, for asynchronous work with mono.toFuture(), flux.then().toFuture(),"
        + " toCompletionStage() of a Future in Vert.x or a Single in RxJava,"
        + " subscribeAsCompletionStage() of a Uni in Mutiny, or"
        + " scope.future { } in Kotlin";
  }
}
