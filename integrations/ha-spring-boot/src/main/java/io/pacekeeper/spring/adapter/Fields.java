package io.pacekeeper.spring.adapter;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * The settings of a library's object that have no public getter or setter.
 *
 * @param type the library's class, because an application's subclass may use the same names
 */
record Fields(Object target, Class<?> type) {
  <T> Optional<T> find(String name, Class<T> kind) {
    return Optional.ofNullable(ReflectionUtils.getField(field(name), target)).map(kind::cast);
  }

  <T> T get(String name, Class<T> kind) {
    return find(name, kind).orElseThrow();
  }

  void set(String name, @Nullable Object value) {
    ReflectionUtils.setField(field(name), target, value);
  }

  /** Calls a protected method without arguments. */
  void call(String name) {
    Method method = ReflectionUtils.findMethod(type, name);
    if (method == null) {
      throw missing("method", name);
    }
    method.setAccessible(true);
    ReflectionUtils.invokeMethod(method, target);
  }

  private Field field(String name) {
    Field field = ReflectionUtils.findField(type, name);
    if (field == null) {
      throw missing("field", name);
    }
    field.setAccessible(true);
    return field;
  }

  private IllegalStateException missing(String kind, String name) {
    return new IllegalStateException(
        "this version of %s has no %s '%s', which the adapter needs: use the version that Spring Boot manages"
            .formatted(type.getName(), kind, name));
  }
}
