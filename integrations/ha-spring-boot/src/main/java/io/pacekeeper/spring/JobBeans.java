package io.pacekeeper.spring;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.jobs.CurrentRun;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.JobMethod;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.runtime.annotation.AnnotatedMethod;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.SpringProxy;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.beans.factory.support.ScopeNotActiveException;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.config.TaskManagementConfigUtils;
import org.springframework.util.ClassUtils;

/** Gives the node a job for each method of a bean that has {@link HaJob}. */
final class JobBeans implements BeanPostProcessor, SmartInitializingSingleton {
  private static final Logger LOG = LoggerFactory.getLogger(JobBeans.class);
  private static final boolean JDBC = has("org.springframework.jdbc.datasource.ConnectionHolder");
  private static final boolean TRANSACTIONS =
      has("org.springframework.transaction.TransactionManager");
  private static final boolean REACTOR = has("reactor.core.publisher.Flux");

  private final ConfigurableListableBeanFactory factory;
  private final boolean ofATest;
  private final JobPools pools = new JobPools();
  private final Map<Class<?>, List<JobMethod>> methods = new ConcurrentHashMap<>();

  /** The classes with jobs of which Spring has made a bean. A wrapper can hide them afterwards. */
  private final Set<Class<?>> seen = ConcurrentHashMap.newKeySet();

  /** The classes whose jobs were given to the node. */
  private final Set<Class<?>> added = ConcurrentHashMap.newKeySet();

  private final Set<Class<?>> warned = ConcurrentHashMap.newKeySet();

  /** The classes of the beans with jobs that Spring is creating after the start, by name. */
  private final Map<String, Class<?>> late = new ConcurrentHashMap<>();

  private volatile boolean collected;

  /**
   * The exception that kept the jobs of a lazy bean from being added, or null. If it occurs during
   * startup, it is rethrown later, so that the application does not start without those jobs.
   */
  private volatile @Nullable RuntimeException lateMistake;

  /** Whether the lazy beans have been created whose code shows a class with jobs. */
  private volatile boolean started;

  JobBeans(ConfigurableListableBeanFactory factory, boolean ofATest) {
    this.ofATest = ofATest;
    this.factory = factory;
  }

  private static boolean has(String type) {
    return ClassUtils.isPresent(type, JobBeans.class.getClassLoader());
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    Class<?> type = ResourceBeans.typeOf(bean);
    if (!jobsIn(type).isEmpty()) {
      seen.add(type);
      if (collected && !isAdded(type)) {
        late.put(name, type);
      }
    }
    return bean;
  }

  /** Spring shows the product of a factory bean only here. */
  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    postProcessBeforeInitialization(bean, name);
    Class<?> type = late.remove(name);
    if (type != null) {
      addLate(name, bean, type);
    }
    return bean;
  }

  /** Spring's own tasks, too, begin when a lazy bean that has hidden them is created. */
  private void addLate(String name, Object bean, Class<?> type) {
    if (bean instanceof FactoryBean
        || ResourceBeans.typeOf(bean) != type
        || !factory.containsBeanDefinition(name)
        || !factory.getMergedBeanDefinition(name).isSingleton()) {
      warnUnlessAdded(type);
      return;
    }
    try {
      SpringScheduling.requireNoTasksForJobs(factory, type);
      warnOfLazy(name, type);
      // The bean may still get advice from other processors, so each run fetches it.
      add(AdvisedBean.of(bean), () -> fetch(name));
    } catch (IllegalArgumentException | IllegalStateException e) {
      // Whoever has asked for the bean may not need its jobs.
      lateMistake = e;
      LOG.warn("A job of the lazy bean {} was not added: {}", name, e.getMessage());
    }
  }

  private List<JobMethod> jobsIn(Class<?> type) {
    return methods.computeIfAbsent(type, JobBeans::declaredIn);
  }

  static List<JobMethod> declaredIn(Class<?> type) {
    try {
      return JobMethod.in(type);
    } catch (LinkageError e) {
      LOG.debug("The methods of {} need a library that is not there", type.getName(), e);
      return List.of();
    }
  }

  @Override
  public void afterSingletonsInstantiated() {
    Map<String, AdvisedBean> found = new LinkedHashMap<>();
    Set<String> fetched = new HashSet<>();
    List<String> names = List.of(factory.getBeanNamesForType(Object.class, true, false));
    // A bean that is fetched may create another one, which only then shows its class.
    int before;
    do {
      before = fetched.size();
      for (String name : names) {
        // A scoped proxy and its object are two beans, and the second is found on its own.
        if (!factory.containsBeanDefinition(ScopedProxyUtils.getTargetBeanName(name))
            && !jobsIn(typeOf(factory, name)).isEmpty()
            && fetched.add(name)) {
          find(name, found);
        }
      }
    } while (fetched.size() > before);
    SpringScheduling.requireNoTasksForJobs(factory);
    found.forEach((name, bean) -> {
      // A singleton is kept, because a deployment may wait for a run while the context closes.
      boolean fixed = factory.isSingleton(name) && !bean.changesItsTarget();
      add(bean, () -> fixed ? bean : fetch(name));
    });
    collected = true;
    seen.forEach(this::warnUnlessAdded);
    LazyBeans.forEachHidden(factory, this::createForItsJobs);
    RuntimeException mistake = lateMistake;
    if (mistake != null) {
      throw mistake; // Otherwise the application would run without those jobs.
    }
    started = true;
  }

  /** A job that comes only with the first use of its bean would be dropped by each rollout. */
  private void createForItsJobs(String name, Class<?> type) {
    if (!jobsIn(type).isEmpty() && !isAdded(type)) {
      try {
        factory.getBean(name);
      } catch (BeansException e) {
        LOG.warn(
            "The lazy bean {} cannot be created, so its jobs do not run: {}", name, e.getMessage());
      }
    }
  }

  private void find(String name, Map<String, AdvisedBean> found) {
    if (factory.containsBeanDefinition(name)
        && "refresh".equals(factory.getMergedBeanDefinition(name).getScope())) {
      throw new IllegalArgumentException(
          typeOf(factory, name).getName()
              + " has @HaJob and @RefreshScope, but a refresh would destroy it during a run and change no schedule: make it a singleton, which can inject a bean with that scope");
    }
    AdvisedBean bean = fetch(name);
    // A ProxyFactoryBean and its target have the same jobs, with the advice of the proxy.
    found.values().removeIf(other -> other.isSameServiceAs(bean) && other.depth() < bean.depth());
    if (found.values().stream().noneMatch(bean::isSameServiceAs)) {
      found.put(name, bean);
    }
  }

  /** Returns the class of a bean, as far as that is known without creating it. */
  static Class<?> typeOf(ConfigurableListableBeanFactory factory, String name) {
    Object made = factory.getSingleton(name);
    Class<?> type =
        made == null || made instanceof FactoryBean
            ? factory.getType(name, false)
            : ResourceBeans.typeOf(made);
    return type == null ? Object.class : type;
  }

  private AdvisedBean fetch(String name) {
    try {
      return AdvisedBean.of(factory.getBean(name));
    } catch (ScopeNotActiveException e) {
      throw new IllegalArgumentException(
          "the bean "
              + name
              + " has @HaJob, but it exists only within its scope: make it a singleton",
          e);
    }
  }

  private void add(AdvisedBean bean, Supplier<AdvisedBean> forRun) {
    Class<?> type = ResourceBeans.typeOf(bean.target());
    if (added.add(type)) {
      JobMethod.requireValid(type);
      JobMethod.warnOfIgnored(type);
    }
    EmbeddedValueResolver resolver = new EmbeddedValueResolver(factory);
    UnaryOperator<String> texts =
        text -> Objects.requireNonNullElse(resolver.resolveStringValue(text), "");
    JobSchedules schedules = new JobSchedules(texts, SpringScheduling.isOn(factory));
    for (JobMethod job : jobsIn(type)) {
      AnnotatedMethod method =
          new AnnotatedMethod(
              HaJob.class,
              job.method(),
              List.of(job.method().getParameterTypes()),
              job.method().getReturnType());
      job.resource(
              texts,
              set -> schedules.of(set, SpringScheduling.schedulesOf(job, type)),
              arguments -> call(forRun.get(), job, method, arguments),
              declared ->
                  ofATest && job.isExactlyOnce()
                      ? declared.exactlyOnce(false).repeatInterrupted(true)
                      : declared)
          .ifPresent(resource -> {
            if (!resource.isTurnedOff()) {
              check(bean, type, method);
              notePool(resource.id(), job, type);
              if (job.isExactlyOnce()) {
                checkTransaction(job, type);
              } else if (TRANSACTIONS) {
                JobRollbacks.check(job, type, factory);
              }
            }
            factory.getBean(HaNode.class).add(resource);
          });
    }
  }

  private void notePool(String id, JobMethod job, Class<?> type) {
    if (JDBC && factory.getBean(PacekeeperProperties.class).jobThreads() == null) {
      JobTransaction.of(job, type, factory)
          .flatMap(JobTransaction::source)
          .ifPresent(source -> pools.add(id, source));
    }
  }

  JobPools pools() {
    return pools;
  }

  private void checkTransaction(JobMethod job, Class<?> type) {
    if (!JDBC) {
      throw new IllegalArgumentException(
          job + " has exactlyOnce, which needs transactions: add spring-boot-starter-jdbc");
    }
    JobCompletion.check(job, type, factory, ofATest);
    if (ofATest) {
      LOG.info(
          "{} has exactlyOnce, but the node of a test stores its runs outside of its transactions",
          job);
    }
  }

  private @Nullable Object call(
      AdvisedBean bean, JobMethod job, AnnotatedMethod method, @Nullable Object[] arguments)
      throws Throwable {
    JobRun run = CurrentRun.get();
    AdvisedBean.Body real =
        given -> {
          try {
            Object result = job.invoke(bean.target(), given);
            if ((job.repeatsInterrupted() || CurrentRun.hasTimedOut(run))
                && !method.returnsStage()) {
              // The run has failed or will be repeated. Throw here, inside the transaction, so that
              // the partial work is rolled back.
              CurrentRun.throwIfCutShort(run);
            }
            return result;
          } catch (RuntimeException | Error e) {
            throw e;
          } catch (Throwable checked) {
            // Spring commits on a checked exception, and the repetition would do that work again.
            throw CurrentRun.givesUp(run, checked)
                ? new CancellationException("the run gave up with " + checked).initCause(checked)
                : checked;
          }
        };
    if (job.isExactlyOnce()) {
      JobCompletion.call(bean, method, arguments, real, !ofATest);
      return null;
    }
    return ProvenCall.run(bean, method, arguments, real);
  }

  /** Refuses what would let the method run beside a run of the job. */
  private void check(AdvisedBean bean, Class<?> type, AnnotatedMethod method) {
    Method real = method.implementationIn(type);
    String caller = SpringAnnotations.callerOfJob(type, real);
    if (caller != null) {
      throw new IllegalArgumentException(
          "%s, but because of %s Spring calls it on every instance of the application: remove %2$s"
              .formatted(method, caller));
    }
    if (bean.target() instanceof SpringProxy) {
      throw new IllegalArgumentException(
          method + ", but its proxy is opaque, so the end of a run cannot be seen: unset opaque");
    }
    if (factory.containsBean(TaskManagementConfigUtils.ASYNC_EXECUTION_ASPECT_BEAN_NAME)
        && (AnnotatedElementUtils.hasAnnotation(real, Async.class)
            || AnnotatedElementUtils.hasAnnotation(type, Async.class))) {
      throw new IllegalArgumentException(
          method
              + ", but with @Async and AspectJ it returns before it has run: put @Async on other methods only");
    }
    if (REACTOR
        && real.getReturnType() == CompletionStage.class
        && bean.advice(method).stream().anyMatch(JobBeans::isRetryable)) {
      throw new IllegalArgumentException(
          method
              + ", but with Reactor present, @Retryable does not call a method again that returns CompletionStage: declare CompletableFuture");
    }
  }

  /** Recognizes Spring's retry advice by its class name, because Spring Boot 3 lacks that class. */
  private static boolean isRetryable(Object advice) {
    return advice.getClass().getName().startsWith("org.springframework.resilience.")
        && advice.getClass().getName().contains("Retry");
  }

  private boolean isAdded(Class<?> type) {
    return added.stream().anyMatch(type::isAssignableFrom);
  }

  private void warnOfLazy(String name, Class<?> type) {
    if (started && !isAdded(type) && warned.add(type)) {
      LOG.warn(
          "{} has @HaJob, but the type of the lazy bean {} hides that, so its jobs run only on nodes that have used the bean: declare the bean with that class as its type",
          type.getName(),
          name);
    }
  }

  private void warnUnlessAdded(Class<?> type) {
    if (!isAdded(type) && warned.add(type)) {
      LOG.warn(
          "{} has @HaJob, but no bean showed that class when the node started, so its jobs do not run: declare a bean with that class as its type",
          type.getName());
    }
  }
}
