package io.pacekeeper.spring;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.runtime.annotation.AnnotatedMethod;
import io.pacekeeper.runtime.annotation.AnnotatedResource;
import io.pacekeeper.spring.adapter.AdaptedResources;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.interceptor.AsyncExecutionInterceptor;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ReflectionUtils;

/**
 * Checks what else Spring does with the methods of a resource. What could make it run twice is
 * refused with an {@link IllegalArgumentException}; the rest gets a warning.
 */
final class SpringAnnotations {
  private static final Logger LOG = LoggerFactory.getLogger(SpringAnnotations.class);
  private static final String LISTENERS = ".+Listeners?";
  private static final String TRIGGERS = "Scheduled|Schedules|" + LISTENERS;

  private SpringAnnotations() {}

  /**
   * Checks for methods that Spring calls on every instance of the application.
   *
   * @param initMethods the init methods in the bean's definition
   */
  static void checkCallers(Class<?> type, AnnotatedResource resource, List<String> initMethods) {
    List<AnnotatedElement> checked = new ArrayList<>();
    for (AnnotatedMethod method : resource.methods()) {
      Method real = method.implementationIn(type);
      String caller = caller(type, real, initMethods, TRIGGERS);
      if (caller != null && method.begins()) {
        checked.add(real);
        String message =
            "%s, but because of %s Spring calls it on every instance of the application: remove %2$s"
                .formatted(method, caller);
        refuseIf(!mayRunEverywhere(resource, method), message);
      }
    }
    warnOfTriggers(type, resource.definition().id(), checked::contains);
  }

  /** Checks a class whose listeners belong to an adapter. */
  static void checkAdapted(Class<?> type) {
    warnOfTriggers(type, AnnotatedResource.idOf(type), AdaptedResources::isListener);
  }

  private static void warnOfTriggers(
      Class<?> type, String resource, Predicate<AnnotatedElement> checked) {
    for (Method method :
        ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS)) {
      String trigger =
          trigger(method, annotations(method).isPresent(HaJob.class) ? LISTENERS : TRIGGERS);
      if (trigger != null && !checked.test(method) && !hearsOnlyTheNode(method)) {
        warnOfWork(resource, type.getName() + "." + method.getName() + " has " + trigger);
      }
    }
    String trigger = trigger(type, TRIGGERS);
    if (trigger != null && !checked.test(type)) {
      warnOfWork(resource, type.getName() + " has " + trigger);
    }
    for (Class<?> callback :
        List.of(ApplicationListener.class, ApplicationRunner.class, CommandLineRunner.class)) {
      if (callback.isAssignableFrom(type)) {
        warnOfWork(resource, type.getName() + " implements " + callback.getSimpleName());
      }
    }
  }

  static boolean mayRunEverywhere(AnnotatedResource resource, AnnotatedMethod method) {
    return resource.definition().isAnonymousClone() && method.annotation() == Start.class;
  }

  private static void warnOfWork(String resource, String subject) {
    LOG.warn(
        "{}, so Spring calls it on every instance of the application, also where {} is not active:"
            + " begin that work in @Start and end it in @Stop, or move it to another bean",
        subject,
        resource);
  }

  /** A schedule is no caller here, because Spring's scheduler passes over jobs. */
  static @Nullable String callerOfJob(Class<?> type, Method method) {
    return caller(type, method, List.of(), LISTENERS);
  }

  static boolean hasShedLock(Method method) {
    return trigger(method, "SchedulerLock") != null;
  }

  private static @Nullable String caller(
      Class<?> type, Method method, List<String> names, String triggers) {
    if (annotations(method).isPresent("jakarta.annotation.PostConstruct")
        || annotations(method).isPresent("javax.annotation.PostConstruct")) {
      return "@PostConstruct";
    }
    boolean plain = method.getParameterCount() == 0;
    if (plain
        && InitializingBean.class.isAssignableFrom(type)
        && method.getName().equals("afterPropertiesSet")) {
      return "InitializingBean";
    }
    return plain && names.contains(method.getName()) ? "initMethod" : trigger(method, triggers);
  }

  /** Returns the annotation that has Spring call something: of a schedule, or of any listener. */
  private static @Nullable String trigger(AnnotatedElement element, String names) {
    return annotations(element).stream()
        .filter(one -> one.getType().getSimpleName().matches(names))
        .filter(one -> !startsByHand(one.getRoot()))
        .map(one -> "@" + one.getRoot().getType().getSimpleName())
        .findFirst()
        .orElse(null);
  }

  /** The listeners of Kafka, RabbitMQ and Pulsar have this attribute. */
  private static boolean startsByHand(MergedAnnotation<?> listener) {
    return listener.getValue("autoStartup").map(String::valueOf).orElse("").equals("false");
  }

  /** Whoever listens to the events of the node wants them on every instance. */
  private static boolean hearsOnlyTheNode(Method method) {
    EventListener listener =
        AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
    if (listener == null) {
      return false;
    }
    Class<?>[] events =
        listener.classes().length > 0 ? listener.classes() : method.getParameterTypes();
    return Arrays.stream(events)
        .allMatch(
            event -> event == RoleChanged.class || ClusterEvent.class.isAssignableFrom(event));
  }

  /**
   * Checks the advice of the annotated methods.
   *
   * @param woven whether AspectJ weaves {@code @Async} into the methods themselves
   */
  static void checkAdvice(AdvisedBean bean, AnnotatedResource resource, boolean woven) {
    for (AnnotatedMethod method : resource.methods()) {
      Method real = method.implementationIn(bean.target().getClass());
      List<Object> advice = bean.advice(method);
      boolean ownAsync = annotations(real).isPresent(Async.class);
      if (woven && (ownAsync || annotations(real.getDeclaringClass()).isPresent(Async.class))) {
        refuseIf(
            method.changesState(),
            method
                + ", but with @Async and AspectJ it returns before it has run: put @Async on other"
                + " methods only");
      } else if (advice.stream().anyMatch(AsyncExecutionInterceptor.class::isInstance)) {
        // Such a method is often the service's endless loop, which nobody can wait for.
        refuseIf(
            ownAsync && method.begins(),
            method
                + (ownAsync && method.begins()
                    ? " and @Async, so it could still run after the stop: remove @Async, and let"
                        + " the method return when it has begun the work"
                    : ", so the node calls it without @Async and waits for it: put @Async on other"
                        + " methods only"));
      }
      if (advice.stream().anyMatch(one -> caches(one, real, bean))) {
        refuseIf(
            method.changesState(),
            method
                + ", but with @Cacheable it does not run every time: put @Cacheable on other"
                + " methods only");
      }
    }
  }

  private static boolean caches(Object advice, Method method, AdvisedBean bean) {
    CacheOperationSource source =
        advice instanceof CacheInterceptor cache ? cache.getCacheOperationSource() : null;
    Collection<CacheOperation> operations =
        source == null ? null : source.getCacheOperations(method, bean.target().getClass());
    return operations != null && operations.stream().anyMatch(CacheableOperation.class::isInstance);
  }

  private static MergedAnnotations annotations(AnnotatedElement element) {
    return MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY);
  }

  private static void refuseIf(boolean couldRunTwice, String message) {
    if (couldRunTwice) {
      throw new IllegalArgumentException(message);
    }
    LOG.warn("{}", message);
  }
}
