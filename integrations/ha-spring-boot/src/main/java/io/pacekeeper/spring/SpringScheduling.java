package io.pacekeeper.spring;

import io.pacekeeper.jobs.JobMethod;
import java.lang.reflect.Method;
import java.util.Set;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.annotation.SchedulingConfiguration;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.util.ClassUtils;

/**
 * Prevents Spring's scheduler from calling {@code @HaJob} methods, even if the node is disabled.
 *
 * <p>See {@code docs/design/jobs.md#springs-scheduled}.
 */
final class SpringScheduling implements BeanFactoryPostProcessor {
  /** Spring's own processor, except that it passes over jobs. */
  static final class WithoutJobs extends ScheduledAnnotationBeanPostProcessor {
    @Override
    protected void processScheduled(Scheduled scheduled, Method method, Object bean) {
      Class<?> type = ResourceBeans.typeOf(bean);
      if (JobBeans.declaredIn(type).stream().noneMatch(job -> isMethodOf(job, method, type))) {
        super.processScheduled(scheduled, method, bean);
      }
    }
  }

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory factory) {
    // By type, because the name differs between versions of Spring.
    for (String name : processors(factory)) {
      if (factory instanceof BeanDefinitionRegistry registry
          && registry.containsBeanDefinition(name)
          && SchedulingConfiguration.class
              .getName()
              .equals(registry.getBeanDefinition(name).getFactoryBeanName())) {
        // A class, because Spring AOT cannot generate code for a supplier.
        RootBeanDefinition definition = new RootBeanDefinition(WithoutJobs.class);
        definition.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
        registry.removeBeanDefinition(name);
        registry.registerBeanDefinition(name, definition);
      }
    }
  }

  static boolean isOn(ListableBeanFactory factory) {
    return processors(factory).length > 0;
  }

  private static String[] processors(ListableBeanFactory factory) {
    return factory.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, true, false);
  }

  /** Returns the schedules that Spring finds for the method of a job. */
  static Set<Scheduled> schedulesOf(JobMethod job, Class<?> type) {
    return AnnotatedElementUtils.getMergedRepeatableAnnotations(
        AopUtils.getMostSpecificMethod(job.method(), type), Scheduled.class, Schedules.class);
  }

  private static boolean isMethodOf(JobMethod job, Method method, Class<?> type) {
    return job.method().getName().equals(method.getName())
        && AopUtils.getMostSpecificMethod(job.method(), type)
            .equals(AopUtils.getMostSpecificMethod(method, type));
  }

  /** Throws if Spring has a task for a job. Call it when the beans exist, before any task runs. */
  static void requireNoTasksForJobs(ConfigurableListableBeanFactory factory) {
    for (String bean : factory.getBeanNamesForType(Object.class, true, false)) {
      requireNoTasksForJobs(factory, JobBeans.typeOf(factory, bean));
    }
  }

  /** The same for the jobs of one class. */
  static void requireNoTasksForJobs(ListableBeanFactory factory, Class<?> type) {
    for (JobMethod job : JobBeans.declaredIn(type)) {
      if (!schedulesOf(job, type).isEmpty()) {
        factory
            .getBeansOfType(ScheduledTaskHolder.class, false, false)
            .forEach((name, holder) -> {
              if (runs(holder, job, type)) {
                throw new IllegalArgumentException(
                    "%s has @HaJob, but the bean %s would run it on every instance of the application: replace that bean with @EnableScheduling, or move the schedule into @HaJob"
                        .formatted(job, name));
              }
            });
      }
    }
  }

  private static boolean runs(ScheduledTaskHolder holder, JobMethod job, Class<?> type) {
    // A task shows its method only in its text, which another processor may hide.
    String method =
        ClassUtils.getQualifiedMethodName(AopUtils.getMostSpecificMethod(job.method(), type));
    return (holder instanceof ScheduledAnnotationBeanPostProcessor
            && !(holder instanceof WithoutJobs))
        || holder.getScheduledTasks().stream().anyMatch(task -> task.toString().equals(method));
  }
}
