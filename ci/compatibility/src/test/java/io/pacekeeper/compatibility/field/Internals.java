package io.pacekeeper.compatibility.field;

import java.lang.reflect.Method;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;
import org.springframework.util.ClassUtils;

/** Calls the readers and writers that are not public. */
final class Internals {
  private Internals() {}

  /** Calls a static method. */
  static Object call(String type, String name, Object... arguments) {
    Method method = method(ClassUtils.resolveClassName(type, null), name, arguments);
    return ReflectionSupport.invokeMethod(method, null, arguments);
  }

  static Object callOn(Object target, String name, Object... arguments) {
    Method method = method(target.getClass(), name, arguments);
    return ReflectionSupport.invokeMethod(method, target, arguments);
  }

  private static Method method(Class<?> type, String name, Object[] arguments) {
    return Stream.of(type.getDeclaredMethods())
        .filter(one -> one.getName().equals(name) && fit(one.getParameterTypes(), arguments))
        .findAny()
        .orElseThrow(() -> new AssertionError(type + " has no such method: " + name));
  }

  private static boolean fit(Class<?>[] types, Object[] arguments) {
    return types.length == arguments.length
        && IntStream.range(0, types.length)
            .allMatch(i -> ClassUtils.isAssignableValue(types[i], arguments[i]));
  }
}
