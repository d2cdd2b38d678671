package io.pacekeeper.api.internal.reflect;

import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Names;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.Rule;
import io.pacekeeper.api.annotation.Colocate;
import io.pacekeeper.api.annotation.Location;
import io.pacekeeper.api.annotation.StartAfter;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the annotations of a class in the class, its superclasses and its interfaces.
 *
 * <p>Precedence is that of Java's methods: a subtype comes before its supertypes, and a class
 * before an interface. Two unrelated interfaces must agree.
 */
public class ClassAnnotations {
  private final Class<?> type;
  private final List<Class<?>> types = new ArrayList<>();
  private final Set<String> replacements = new LinkedHashSet<>();
  private final Set<String> warnings = new LinkedHashSet<>();

  /** Collects a class, its superclasses and all their interfaces, in that order. */
  public ClassAnnotations(Class<?> type) {
    this.type = type;
    for (Class<?> at = type; at != null && at != Object.class; at = at.getSuperclass()) {
      types.add(at);
    }
    for (int i = 0; i < types.size(); i++) {
      for (Class<?> implemented : types.get(i).getInterfaces()) {
        if (!types.contains(implemented)) {
          types.add(implemented);
        }
      }
    }
  }

  public Class<?> type() {
    return type;
  }

  public List<Class<?>> types() {
    return types;
  }

  /** Returns a sentence for each annotation that a different one has replaced so far. */
  public Set<String> replacements() {
    return replacements;
  }

  /** Returns a sentence for each annotation that was left out without a replacement so far. */
  public Set<String> warnings() {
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

  public boolean has(Class<? extends Annotation> kind) {
    return !find(kind).isEmpty();
  }

  /** Returns the annotation of a kind that a class has at most once. */
  public <A extends Annotation> @Nullable A one(Class<A> kind) {
    List<A> all = all(kind, annotation -> kind);
    return all.isEmpty() ? null : all.get(0);
  }

  /**
   * Returns the annotations of a repeatable kind. Those of interfaces add up, while a class hides
   * those of its superclass, as with Java's {@code @Inherited}.
   *
   * @param subject what an annotation is about; it replaces those with the same subject
   */
  public <A extends Annotation> List<A> all(Class<A> kind, Function<A, Object> subject) {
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

  /** Returns the constraints of {@link Location}. Throws if one is malformed. */
  public List<LocationConstraint> locations() {
    return read(
        Location.class,
        it -> List.of(it.node(), it.rule(), it.role()),
        it ->
            new LocationConstraint(
                it.node().isEmpty() ? null : Names.requireValid("node", it.node()),
                it.rule().isEmpty() ? null : Rule.parse(it.rule()),
                it.score(),
                it.role()));
  }

  /** Returns the constraints of {@link Colocate}. Throws if one is malformed. */
  public List<ColocationConstraint> colocations() {
    return read(
        Colocate.class,
        it -> List.of(it.with(), it.role(), it.withRole()),
        it -> new ColocationConstraint(it.with(), it.score(), it.role(), it.withRole()));
  }

  /** Returns the constraints of {@link StartAfter}. Throws if one is malformed. */
  public List<OrderConstraint> orders() {
    return read(
        StartAfter.class,
        it -> List.of(it.value(), it.role()),
        it ->
            new OrderConstraint(
                it.value(),
                it.kind(),
                it.symmetrical() && it.kind() != OrderKind.SERIALIZE,
                it.role()));
  }

  private <A extends Annotation, C> List<C> read(
      Class<A> kind, Function<A, Object> subject, Function<A, C> constraint) {
    List<A> annotations = all(kind, subject);
    try {
      return annotations.stream().map(constraint).toList();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "%s: @%s: %s".formatted(type.getName(), kind.getSimpleName(), e.getMessage()), e);
    }
  }

  protected static boolean precedes(Class<?> one, Class<?> other) {
    return one != other
        && (other.isAssignableFrom(one) || (other.isInterface() && !one.isInterface()));
  }

  protected void replaced(Class<? extends Annotation> kind, String loser, String winner) {
    replacements.add(
        "@%s of %s replaces that of %s".formatted(kind.getSimpleName(), winner, loser));
  }

  protected IllegalArgumentException disagreement(
      Class<? extends Annotation> kind, String one, String other) {
    return new IllegalArgumentException(
        "%s and %s have different @%s: put the one that should apply into %s"
            .formatted(one, other, kind.getSimpleName(), type.getName()));
  }
}
