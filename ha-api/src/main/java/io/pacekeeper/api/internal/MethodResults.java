package io.pacekeeper.api.internal;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Checks the return types of the annotated methods of services and jobs, and provides the error
 * messages for unsupported ones.
 */
public final class MethodResults {
  /**
   * The error message for a Kotlin {@code suspend} function. The caller prepends the method's name.
   */
  public static final String SUSPENDS =
      "is a suspend function, which can return before its work is done: remove suspend, and"
          + " return the CompletionStage of scope.future { }";

  private MethodResults() {}

  /** Returns whether a return type is a {@link CompletionStage}, which the node has to wait for. */
  public static boolean isStage(Class<?> result) {
    return CompletionStage.class.isAssignableFrom(result);
  }

  /** Returns whether a return type is {@code void} or Kotlin's {@code Unit}. */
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
   * Throws if a framework would run a method on another thread, as Micronaut and CDI do for
   * {@code @Async} and {@code @Asynchronous}, because the node could not tell when the work has
   * ended. A method that returns a {@link CompletionStage} is accepted, because the node can wait
   * for that stage.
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

  /**
   * Returns whether a subclass overrides the method. Frameworks apply {@code @Async} through a
   * generated subclass, so without an override the annotation has no effect.
   */
  private static boolean isOverridden(Class<?> type, Method method) {
    return Stream.<Class<?>>iterate(
            type, at -> at != null && at != method.getDeclaringClass(), Class::getSuperclass)
        .flatMap(at -> Stream.of(at.getDeclaredMethods()))
        .anyMatch(other ->
            !other.isBridge()
                && other.getName().equals(method.getName())
                && Arrays.equals(other.getParameterTypes(), method.getParameterTypes()));
  }

  /**
   * Returns the error message for an unsupported return type. The message always explains how to
   * convert futures, because this class cannot recognize the futures of every library.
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
