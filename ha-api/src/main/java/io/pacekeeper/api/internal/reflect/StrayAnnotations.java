package io.pacekeeper.api.internal.reflect;

import io.pacekeeper.api.annotation.HaResource;
import java.lang.annotation.Annotation;
import java.lang.annotation.Repeatable;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds Pacekeeper's annotations in places where they have no effect. */
public final class StrayAnnotations {
  private StrayAnnotations() {}

  /**
   * Throws if the class of a service or job uses one of Pacekeeper's annotations as a
   * meta-annotation or in a Kotlin companion object, where it has no effect.
   */
  public static void refuse(ClassAnnotations types) {
    for (Class<?> type : types.types()) {
      for (Annotation carrier : type.getDeclaredAnnotations()) {
        refuseCarried(carrier.annotationType(), type, types);
      }
      companions(type).forEach(companion -> refuseInCompanion(companion, type));
    }
  }

  private static void refuseCarried(Class<?> carrier, Class<?> owner, ClassAnnotations types) {
    SortedSet<String> names = new TreeSet<>();
    for (Class<?> place : withItsAnnotations(carrier)) {
      for (Class<? extends Annotation> kind : kindsOn(place)) {
        if (!isRepeated(kind, place, types)) {
          names.add(name(kind));
        }
      }
    }
    if (!names.isEmpty()) {
      throw new IllegalArgumentException(
          "%s of @%s has no effect, because annotations of annotations are not read: put it on %s or on an interface"
              .formatted(String.join(", ", names), carrier.getName(), owner.getName()));
    }
  }

  /**
   * Returns whether the annotation {@code kind}, which was found on the annotation {@code carrier},
   * is also declared directly on the service's class or a supertype. If so, it does no harm that
   * the copy on {@code carrier} is ignored. The user is not asked to remove that copy, because
   * {@code carrier} may come from a library.
   */
  private static boolean isRepeated(
      Class<? extends Annotation> kind, Class<?> carrier, ClassAnnotations types) {
    if (!kind.isAnnotationPresent(Repeatable.class)) {
      return types.has(kind);
    }
    List<Annotation> read = new ArrayList<>();
    types.types().forEach(type -> read.addAll(List.of(type.getDeclaredAnnotationsByType(kind))));
    return read.containsAll(List.of(carrier.getDeclaredAnnotationsByType(kind)));
  }

  /**
   * Throws if a Kotlin companion object has Pacekeeper's annotations, unless that object is itself
   * a service or has jobs.
   */
  private static void refuseInCompanion(Class<?> companion, Class<?> owner) {
    ClassAnnotations own = new ClassAnnotations(companion);
    SortedSet<String> names = namesIn(List.of(companion));
    if (!names.isEmpty()
        && !own.has(HaResource.class)
        && own.types().stream().noneMatch(StrayAnnotations::declaresJobs)) {
      throw new IllegalArgumentException(
          "%s in the companion object of %s has no effect: move it into the class"
              .formatted(String.join(", ", names), owner.getName()));
    }
  }

  /**
   * Returns whether a type has a {@code @HaJob} method. Compares the annotation's name, because
   * {@code ha-jobs} may not be on the class path.
   */
  public static boolean declaresJobs(Class<?> type) {
    return Stream.of(type.getDeclaredMethods())
        .flatMap(method -> Stream.of(method.getAnnotations()))
        .anyMatch(one -> one.annotationType().getName().equals("io.pacekeeper.jobs.HaJob"));
  }

  /** Returns the names of Pacekeeper's annotations on some types and on their methods. */
  public static SortedSet<String> namesIn(List<Class<?>> types) {
    SortedSet<String> names = new TreeSet<>();
    for (Class<?> type : types) {
      names.addAll(directlyIn(type));
      for (Annotation carrier : type.getDeclaredAnnotations()) {
        withItsAnnotations(carrier.annotationType()).forEach(place -> add(place, names));
      }
    }
    return names;
  }

  /**
   * Returns the names of Pacekeeper's annotations on a type and its methods, without looking at
   * meta-annotations.
   */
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

  /** Returns an annotation type and all its direct and indirect meta-annotations. */
  private static List<Class<?>> withItsAnnotations(Class<?> carrier) {
    List<Class<?>> found = new ArrayList<>(List.of(carrier));
    for (int i = 0; i < found.size(); i++) {
      for (Annotation next : found.get(i).getDeclaredAnnotations()) {
        if (!found.contains(next.annotationType())) {
          found.add(next.annotationType());
        }
      }
    }
    return found;
  }

  private static void add(AnnotatedElement element, Set<String> names) {
    kindsOn(element).forEach(kind -> names.add(name(kind)));
  }

  private static List<Class<? extends Annotation>> kindsOn(AnnotatedElement element) {
    List<Class<? extends Annotation>> kinds = new ArrayList<>();
    for (Annotation annotation : element.getDeclaredAnnotations()) {
      Class<?> kind = annotation.annotationType();
      if (kind.getPackageName().equals(HaResource.class.getPackageName())) {
        // The container of a repeated annotation is nested in that annotation.
        kinds.add(kind.getNestHost().asSubclass(Annotation.class));
      }
    }
    return kinds;
  }

  private static String name(Class<?> kind) {
    return "@" + kind.getSimpleName();
  }
}
