package io.pacekeeper.testkit.junit;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Gives each test the cluster that {@link HaCluster} describes, and closes it. */
final class HaClusterExtension implements ParameterResolver, AfterEachCallback {
  private static final Namespace NAMESPACE = Namespace.create(HaClusterExtension.class);

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == TestCluster.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    if (context.getTestMethod().isEmpty()) {
      throw new ParameterResolutionException(
          "each test has its own TestCluster: take it as a parameter of the test or of a method"
              + " with @BeforeEach, not of a constructor or a method with @BeforeAll");
    }
    return context
        .getStore(NAMESPACE)
        .getOrComputeIfAbsent(
            TestCluster.class, key -> create(description(context)), TestCluster.class);
  }

  static TestCluster create(HaCluster description) {
    String startTime = description.startTime();
    return switch (description.store()) {
      case MEMORY ->
          startTime.isEmpty()
              ? TestCluster.inMemory(description.nodes())
              : TestCluster.inMemory(description.nodes(), parse(startTime));
      case ZOOKEEPER -> {
        if (!startTime.isEmpty()) {
          throw new ParameterResolutionException(
              "on ZooKeeper the time is real: remove startTime, or test in memory");
        }
        yield TestCluster.onZooKeeper(description.nodes());
      }
    };
  }

  private static Instant parse(String startTime) {
    try {
      return ZonedDateTime.parse(startTime).toInstant();
    } catch (DateTimeParseException e) {
      throw new ParameterResolutionException(
          "the startTime \"%s\" is no date and time with an offset: write it like 2026-01-31T23:55:00Z"
              .formatted(startTime),
          e);
    }
  }

  /** The method's own annotation comes before that of its class, and that of the outer classes. */
  private static HaCluster description(ExtensionContext context) {
    for (ExtensionContext place = context; place != null; place = place.getParent().orElse(null)) {
      var found =
          place
              .getElement()
              .flatMap(element -> AnnotationSupport.findAnnotation(element, HaCluster.class));
      if (found.isPresent()) {
        return found.get();
      }
    }
    throw new ParameterResolutionException("the test has no @HaCluster: annotate its class");
  }

  @Override
  public void afterEach(ExtensionContext context) {
    TestCluster cluster = context.getStore(NAMESPACE).remove(TestCluster.class, TestCluster.class);
    if (cluster != null) {
      cluster.close();
    }
  }
}
