package io.pacekeeper.spring;

import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.runtime.annotation.AnnotatedResource;
import java.lang.reflect.Method;
import java.time.LocalDateTime;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.ReflectionUtils;

/**
 * Refuses a {@code @Scheduled} method in a service's class, because Spring would also call it on
 * nodes where the service is stopped. The method is allowed in a clone, which may be meant to do
 * that work on every node. It is also allowed if it has a ShedLock lock.
 */
final class ServiceSchedules {
  private static final LocalDateTime ANY_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

  private ServiceSchedules() {}

  /** Throws if Spring's scheduler would call a method of a class that has {@code @HaResource}. */
  static void check(Class<?> type, ConfigurableListableBeanFactory factory) {
    if (ResourceBeans.isCloned(type) || !SpringScheduling.isOn(factory)) {
      return;
    }
    for (Method method :
        ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS)) {
      if (!AnnotatedElementUtils.hasAnnotation(method, HaJob.class)
          && !SpringAnnotations.hasShedLock(method)
          && AnnotatedElementUtils.getMergedRepeatableAnnotations(
                  method, Scheduled.class, Schedules.class)
              .stream()
              .anyMatch(schedule -> fires(schedule, factory))) {
        throw new IllegalArgumentException(
            "%s.%s has @Scheduled, so Spring calls it on every instance of the application, also where %s is not active: add @HaJob(\"%2$s\") to run it only beside %3$s, or move it to another bean"
                .formatted(type.getName(), method.getName(), AnnotatedResource.idOf(type)));
      }
    }
  }

  /** Returns false if a schedule never fires: its cron is {@code -}, or a date like February 30. */
  private static boolean fires(Scheduled schedule, ConfigurableListableBeanFactory factory) {
    String cron = new EmbeddedValueResolver(factory).resolveStringValue(schedule.cron());
    return !Scheduled.CRON_DISABLED.equals(cron)
        && (cron == null
            || !CronExpression.isValidExpression(cron)
            || CronExpression.parse(cron).next(ANY_TIME) != null);
  }
}
