package io.pacekeeper.runtime.annotation;

import io.pacekeeper.api.annotation.HaResource;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds durations without a unit. They mean seconds here, but milliseconds in Spring. */
final class BareNumbers {
  /** Hardly anybody means a number below 100 as milliseconds. */
  private static final Pattern LARGE = Pattern.compile("[1-9]\\d{2,}");

  private BareNumbers() {}

  /** Returns a warning for each number that may be meant as milliseconds. */
  static List<String> of(HaResource resource, AnnotatedMethods methods) {
    List<String> warnings = new ArrayList<>();
    check(resource, "failureTimeout", resource.failureTimeout(), warnings);
    for (AnnotatedMethod method : methods.all()) {
      for (Annotation one : method.method().getAnnotationsByType(method.annotation())) {
        // Each text in the annotation of a method is a duration.
        Stream.of(one.annotationType().getDeclaredMethods())
            .filter(element -> element.getReturnType() == String.class)
            .sorted(Comparator.comparing(Method::getName))
            .forEach(element -> check(one, element.getName(), text(one, element), warnings));
      }
    }
    return warnings;
  }

  private static String text(Annotation annotation, Method element) {
    try {
      return String.valueOf(element.invoke(annotation));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read " + annotation, e);
    }
  }

  private static void check(
      Annotation annotation, String element, String text, List<String> warnings) {
    if (LARGE.matcher(text.strip()).matches()) {
      warnings.add(
          "%s of @%s has no unit, so it means %s seconds: write %3$sms or %3$ss"
              .formatted(element, annotation.annotationType().getSimpleName(), text.strip()));
    }
  }
}
