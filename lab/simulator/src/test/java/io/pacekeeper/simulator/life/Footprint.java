package io.pacekeeper.simulator.life;

import com.google.common.collect.Multimap;
import com.google.common.collect.Table;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Counts the elements of all collections that some objects of the product hold, by field. */
final class Footprint {
  private record Held(String field, Object value) {}

  private final SortedMap<String, Integer> sizes = new TreeMap<>();
  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Deque<Held> open = new ArrayDeque<>();

  Footprint(Object... roots) {
    reach("(roots)", roots);
    while (!open.isEmpty()) {
      visit(open.remove());
    }
  }

  /** Describes each field that holds so many more elements than it did. */
  List<String> grownSince(Footprint earlier, int atLeast) {
    List<String> grown = new ArrayList<>();
    sizes.forEach((field, size) -> {
      int before = earlier.sizes.getOrDefault(field, 0);
      if (size - before >= atLeast) {
        grown.add("%s from %s to %s".formatted(field, before, size));
      }
    });
    return grown;
  }

  private void reach(String field, @Nullable Object value) {
    if (value != null && seen.add(value)) {
      open.add(new Held(field, value));
    }
  }

  private void visit(Held held) {
    Object value = held.value();
    if (value instanceof Collection<?> all) {
      count(held.field(), all);
    } else if (value instanceof Object[] all) {
      count(held.field(), Arrays.asList(all));
    } else if (value instanceof Map<?, ?> map) {
      map.keySet().forEach(key -> reach(held.field(), key));
      count(held.field(), map.values());
    } else if (value instanceof Multimap<?, ?> map) {
      reach(held.field(), map.asMap());
    } else if (value instanceof Table<?, ?, ?> table) {
      reach(held.field(), table.rowMap());
    }
    for (Class<?> type = value.getClass(); isOfProduct(type); type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()) {
          reach(type.getSimpleName() + "." + field.getName(), read(field, value));
        }
      }
    }
  }

  private void count(String field, Collection<?> elements) {
    sizes.merge(field, elements.size(), Integer::sum);
    elements.forEach(element -> reach(field, element));
  }

  /** The simulator remembers everything, and is left out. */
  private static boolean isOfProduct(Class<?> type) {
    String name = type.getName();
    return name.startsWith("io.pacekeeper.")
        && !name.startsWith("io.pacekeeper.testkit.")
        && !name.startsWith("io.pacekeeper.simulator.");
  }

  private static @Nullable Object read(Field field, Object of) {
    try {
      field.setAccessible(true);
      return field.get(of);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }
}
