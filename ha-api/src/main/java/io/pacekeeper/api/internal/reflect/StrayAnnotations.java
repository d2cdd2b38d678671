package io.pacekeeper.api.internal.reflect;

import io.pacekeeper.api.annotation.HaResource;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Finds Pacekeeper's annotations in places where they have no effect. */
public final class StrayAnnotations {
  private StrayAnnotations() {}

  /** Returns a warning for each such place in the types of a resource. */
  public static List<String> of(ClassAnnotations types) {
    List<String> warnings = new ArrayList<>();
    for (Class<?> type : types.types()) {
      for (Annotation carrier : type.getDeclaredAnnotations()) {
        SortedSet<String> carried = new TreeSet<>();
        addCarried(carrier.annotationType(), carried, new HashSet<>());
        if (!carried.isEmpty()) {
          warnings.add(
              "%s of @%s has no effect, because annotations of annotations are not read: put it on %s or on an interface"
                  .formatted(
                      String.join(", ", carried),
                      carrier.annotationType().getName(),
                      type.getName()));
        }
      }
      for (Class<?> companion : companions(type)) {
        SortedSet<String> names = namesIn(List.of(companion));
        if (!names.isEmpty()) {
          warnings.add(
              "%s in the companion object of %s has no effect: move it into the class"
                  .formatted(String.join(", ", names), type.getName()));
        }
      }
    }
    return warnings;
  }

  /** Returns the names of Pacekeeper's annotations on some types and on their methods. */
  public static SortedSet<String> namesIn(List<Class<?>> types) {
    SortedSet<String> names = new TreeSet<>();
    for (Class<?> type : types) {
      names.addAll(directlyIn(type));
      for (Annotation carrier : type.getDeclaredAnnotations()) {
        addCarried(carrier.annotationType(), names, new HashSet<>());
      }
    }
    return names;
  }

  /** The same for one type, without the annotations of annotations. */
  public static SortedSet<String> directlyIn(Class<?> type) {
    SortedSet<String> names = new TreeSet<>();
    add(type, names);
    for (Method method : type.getDeclaredMethods()) {
      add(method, names);
    }
    return names;
  }

  /** Kotlin keeps a companion object in a static field that has the name of its nested class. */
  private static List<Class<?>> companions(Class<?> type) {
    List<Class<?>> companions = new ArrayList<>();
    for (Annotation annotation : type.getDeclaredAnnotations()) {
      if (annotation.annotationType().getName().equals("kotlin.Metadata")) {
        for (Field field : type.getDeclaredFields()) {
          if (Modifier.isStatic(field.getModifiers())
              && field.getType().getName().equals(type.getName() + "$" + field.getName())) {
            companions.add(field.getType());
          }
        }
      }
    }
    return companions;
  }

  private static void addCarried(Class<?> carrier, Set<String> names, Set<Class<?>> seen) {
    if (seen.add(carrier)) {
      add(carrier, names);
      for (Annotation next : carrier.getDeclaredAnnotations()) {
        addCarried(next.annotationType(), names, seen);
      }
    }
  }

  private static void add(AnnotatedElement element, Set<String> names) {
    for (Annotation annotation : element.getDeclaredAnnotations()) {
      Class<?> kind = annotation.annotationType();
      if (kind.getPackageName().equals(HaResource.class.getPackageName())) {
        // The container of a repeated annotation is nested in that annotation.
        names.add("@" + kind.getNestHost().getSimpleName());
      }
    }
  }
}
