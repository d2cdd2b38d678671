package io.pacekeeper.runtime.annotation;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the annotations of a class in the class, its superclasses and its interfaces.
 *
 * <p>Precedence is that of Java's methods: a subtype comes before its supertypes, and a class
 * before an interface. Two unrelated interfaces must agree.
 */
final class Hierarchy {
  private final Class<?> type;
  private final List<Class<?>> types;
  private final Set<String> replacements = new LinkedHashSet<>();
  private final Set<String> warnings = new LinkedHashSet<>();

  private Hierarchy(Class<?> type, List<Class<?>> types) {
    this.type = type;
    this.types = types;
  }

  static Hierarchy of(Class<?> type) {
    List<Class<?>> types = new ArrayList<>(withoutInterfaces(type).types);
    for (int i = 0; i < types.size(); i++) {
      for (Class<?> implemented : types.get(i).getInterfaces()) {
        if (!types.contains(implemented)) {
          types.add(implemented);
        }
      }
    }
    return new Hierarchy(type, types);
  }

  static Hierarchy withoutInterfaces(Class<?> type) {
    List<Class<?>> types = new ArrayList<>();
    for (Class<?> at = type; at != null && at != Object.class; at = at.getSuperclass()) {
      types.add(at);
    }
    return new Hierarchy(type, types);
  }

  Class<?> type() {
    return type;
  }

  List<Class<?>> types() {
    return types;
  }

  /** Returns a sentence for each annotation that a different one has replaced so far. */
  Set<String> replacements() {
    return replacements;
  }

  /** Returns a sentence for each annotation that was left out without a replacement so far. */
  Set<String> warnings() {
    return warnings;
  }

  private record Found<A>(Class<?> owner, A annotation) {}

  private <A extends Annotation> List<Found<A>> find(Class<A> kind) {
    List<Found<A>> found = new ArrayList<>();
    for (Class<?> owner : types) {
      for (A annotation : owner.getDeclaredAnnotationsByType(kind)) {
        found.add(new Found<>(owner, annotation));
      }
    }
    return found;
  }

  boolean has(Class<? extends Annotation> kind) {
    return !find(kind).isEmpty();
  }

  /** Returns the annotation of a kind that a class has at most once. */
  <A extends Annotation> @Nullable A one(Class<A> kind) {
    List<A> all = all(kind, annotation -> kind);
    return all.isEmpty() ? null : all.get(0);
  }

  /**
   * Returns the annotations of a repeatable kind. Those of interfaces add up, while a class hides
   * those of its superclass, as with Java's {@code @Inherited}.
   *
   * @param subject what an annotation is about; it replaces those with the same subject
   */
  <A extends Annotation> List<A> all(Class<A> kind, Function<A, Object> subject) {
    List<Found<A>> found = find(kind);
    List<Found<A>> kept = new ArrayList<>();
    for (Found<A> one : found) {
      Class<?> nearest = found.get(0).owner;
      List<Found<A>> rivals =
          found.stream()
              .filter(other -> other.owner != one.owner)
              .filter(other -> other.owner == nearest || other.owner.isInterface())
              .filter(
                  other -> subject.apply(other.annotation).equals(subject.apply(one.annotation)))
              .toList();
      Found<A> winner =
          rivals.stream()
              .filter(other -> precedes(other.owner, one.owner))
              .findFirst()
              .orElse(null);
      Found<A> twin = rivals.stream().filter(kept::contains).findFirst().orElse(null);
      if (winner != null) {
        if (!winner.annotation.equals(one.annotation)) {
          replaced(kind, one.owner.getName(), winner.owner.getName());
        }
      } else if (!one.owner.isInterface() && one.owner != nearest) {
        if (rivals.stream().noneMatch(other -> other.annotation.equals(one.annotation))) {
          warnings.add(
              "%s of %s has no effect, because %s has its own @%s: repeat it there if it should apply"
                  .formatted(
                      one.annotation,
                      one.owner.getName(),
                      nearest.getName(),
                      kind.getSimpleName()));
        }
      } else if (twin == null) {
        kept.add(one);
      } else if (!twin.annotation.equals(one.annotation)) {
        throw disagreement(kind, twin.owner.getName(), one.owner.getName());
      }
    }
    return kept.stream().map(Found::annotation).toList();
  }

  /** Returns every declaration of a method with an annotation, also overridden ones. */
  List<AnnotatedMethod> declarations(Class<? extends Annotation> kind) {
    List<AnnotatedMethod> found = new ArrayList<>();
    for (Class<?> owner : types) {
      for (Method method : owner.getDeclaredMethods()) {
        // Compilers copy annotations to the bridges and accessors that they generate.
        if (!method.isSynthetic() && !method.isBridge() && !annotations(method, kind).isEmpty()) {
          found.add(AnnotatedMethod.of(type, kind, method));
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

  private static boolean precedes(Class<?> one, Class<?> other) {
    return one != other
        && (other.isAssignableFrom(one) || (other.isInterface() && !one.isInterface()));
  }

  private void replaced(Class<? extends Annotation> kind, String loser, String winner) {
    replacements.add(
        "@%s of %s replaces that of %s".formatted(kind.getSimpleName(), winner, loser));
  }

  private IllegalArgumentException disagreement(
      Class<? extends Annotation> kind, String one, String other) {
    return new IllegalArgumentException(
        "%s and %s have different @%s: put the one that should apply into %s"
            .formatted(one, other, kind.getSimpleName(), type.getName()));
  }
}
