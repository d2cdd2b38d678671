package io.pacekeeper.spring;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ConcurrentLruCache;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * Converts the answers of the endpoints to maps, lists and strings. Spring writes them with the
 * application's mapper, whose settings, such as {@code SNAKE_CASE}, would otherwise change them.
 */
final class PlainValues {
  private static final ConcurrentLruCache<Class<?>, Map<String, Method>> GETTERS =
      new ConcurrentLruCache<>(256, PlainValues::getters);

  private PlainValues() {}

  static Map<String, @Nullable Object> ofMap(Map<?, ?> map) {
    Map<String, @Nullable Object> plain = new LinkedHashMap<>();
    map.forEach((key, value) -> plain.put(String.valueOf(key), of(value)));
    return plain;
  }

  static Map<String, @Nullable Object> ofRecord(Record record) {
    Map<String, @Nullable Object> plain = new LinkedHashMap<>();
    GETTERS
        .get(record.getClass())
        .forEach(
            (name, getter) -> plain.put(name, of(ReflectionUtils.invokeMethod(getter, record))));
    return plain;
  }

  static @Nullable Object of(@Nullable Object value) {
    return switch (value) {
      case Record record -> ofRecord(record);
      case Map<?, ?> map -> ofMap(map);
      case Collection<?> all -> all.stream().map(PlainValues::of).toList();
      case Optional<?> optional -> of(optional.orElse(null));
      case Enum<?> constant -> constant.name();
      case Instant time -> time.toString();
      case Duration length -> length.toString();
      case null, default -> value;
    };
  }

  /** As for Jackson, a method such as {@code isBlocked()} is a field too. */
  private static Map<String, Method> getters(Class<?> type) {
    Map<String, Method> getters = new LinkedHashMap<>();
    for (RecordComponent component : type.getRecordComponents()) {
      getters.put(component.getName(), component.getAccessor());
    }
    for (Method method : type.getMethods()) {
      if (method.getName().matches("is[A-Z].*")
          && method.getParameterCount() == 0
          && !Modifier.isStatic(method.getModifiers())) {
        getters.putIfAbsent(StringUtils.uncapitalize(method.getName().substring(2)), method);
      }
    }
    getters.values().forEach(ReflectionUtils::makeAccessible);
    return getters;
  }
}
