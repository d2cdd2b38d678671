package io.pacekeeper.runtime.annotation;

import io.pacekeeper.api.internal.reflect.ClassAnnotations;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the annotated methods of a class and its supertypes. It searches the supertypes in the same
 * order as {@link ClassAnnotations} does.
 */
final class Hierarchy extends ClassAnnotations {
  private Hierarchy(Class<?> type) {
    super(type);
  }

  static Hierarchy of(Class<?> type) {
    return new Hierarchy(type);
  }

  /** Returns every declaration of a method with an annotation, also overridden ones. */
  List<AnnotatedMethod> declarations(Class<? extends Annotation> kind) {
    List<AnnotatedMethod> found = new ArrayList<>();
    for (Class<?> owner : types()) {
      for (Method method : owner.getDeclaredMethods()) {
        // Compilers copy annotations to the bridges and accessors that they generate.
        if (!method.isSynthetic() && !method.isBridge() && !annotations(method, kind).isEmpty()) {
          found.add(AnnotatedMethod.of(type(), kind, method));
        }
      }
    }
    return found;
  }

  /** Returns the one method with an annotation, or null if there is none. */
  @Nullable AnnotatedMethod method(Class<? extends Annotation> kind, String remedyForTwo) {
    List<AnnotatedMethod> found = declarations(kind);
    List<AnnotatedMethod> kept = new ArrayList<>();
    for (AnnotatedMethod one : found) {
      AnnotatedMethod winner =
          found.stream()
              .filter(other -> other.isSameCallAs(one) && precedes(owner(other), owner(one)))
              .findFirst()
              .orElse(null);
      AnnotatedMethod twin = kept.stream().filter(one::isSameCallAs).findFirst().orElse(null);
      if (winner != null) {
        if (!agree(winner, one)) {
          replaced(kind, one.name(), winner.name());
        }
      } else if (twin == null) {
        kept.add(one);
      } else if (!agree(twin, one)) {
        throw disagreement(kind, twin.name(), one.name());
      }
    }
    if (kept.size() > 1) {
      throw new IllegalArgumentException(
          "%s both have @%s: %s"
              .formatted(
                  kept.stream()
                      .map(AnnotatedMethod::name)
                      .sorted()
                      .collect(Collectors.joining(" and ")),
                  kind.getSimpleName(),
                  remedyForTwo));
    }
    return kept.isEmpty() ? null : kept.get(0);
  }

  private static Class<?> owner(AnnotatedMethod method) {
    return method.method().getDeclaringClass();
  }

  private static boolean agree(AnnotatedMethod one, AnnotatedMethod other) {
    return annotations(one.method(), one.annotation())
        .equals(annotations(other.method(), other.annotation()));
  }

  private static List<Annotation> annotations(Method method, Class<? extends Annotation> kind) {
    return Arrays.<Annotation>asList(method.getAnnotationsByType(kind));
  }
}
