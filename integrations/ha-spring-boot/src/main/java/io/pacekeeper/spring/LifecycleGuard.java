package io.pacekeeper.spring;

import io.pacekeeper.runtime.annotation.AnnotatedMethod;
import io.pacekeeper.runtime.annotation.AnnotatedResource;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.Lifecycle;
import org.springframework.context.Phased;
import org.springframework.context.SmartLifecycle;

/**
 * Keeps Spring from starting a resource that is a {@link Lifecycle}, by refusing the context before
 * that happens.
 *
 * <p>Spring starts a {@link SmartLifecycle} that says {@code isAutoStartup()}, a plain {@code
 * Lifecycle} on which such a bean depends, and all of both kinds if the application calls {@code
 * start()} on the context.
 */
final class LifecycleGuard implements SmartInitializingSingleton, Lifecycle, Phased {
  private static final Logger LOG = LoggerFactory.getLogger(LifecycleGuard.class);

  private final ConfigurableListableBeanFactory factory;
  private final ResourceBeans resources;

  LifecycleGuard(ConfigurableListableBeanFactory factory, ResourceBeans resources) {
    this.factory = factory;
    this.resources = resources;
  }

  @Override
  public void afterSingletonsInstantiated() {
    Map<String, Object> beans = lifecycles();
    beans.forEach((name, bean) -> {
      if (!resources.hasOwnMethods(ResourceBeans.typeOf(bean))) {
        return;
      }
      if (startsByItself(bean)) {
        refuse(bean, "as a SmartLifecycle", "let isAutoStartup() return false");
      } else if (!(bean instanceof SmartLifecycle) && isNeeded(name, beans, new HashSet<>())) {
        refuse(
            bean,
            "for a SmartLifecycle that depends on it",
            "implement SmartLifecycle, and let isAutoStartup() return false");
      }
    });
  }

  /** Only {@code start()} of the context calls this, and before it starts any other bean. */
  @Override
  public void start() {
    for (Object bean : lifecycles().values()) {
      if (resources.hasOwnMethods(ResourceBeans.typeOf(bean))) {
        refuse(
            bean,
            "when start() of the context is called",
            "do not call that, or do not implement Lifecycle");
      }
    }
  }

  /**
   * Returns the beans that Spring's lifecycle processor will see. It creates the lazy ones, too.
   */
  private Map<String, Object> lifecycles() {
    Map<String, Object> beans = new LinkedHashMap<>();
    for (String found : factory.getBeanNamesForType(Lifecycle.class, false, false)) {
      String name = BeanFactoryUtils.transformedBeanName(found);
      // Spring starts a FactoryBean, but not its product.
      String own = factory.isFactoryBean(name) ? BeanFactory.FACTORY_BEAN_PREFIX + name : name;
      if (factory.isTypeMatch(
          own, factory.containsSingleton(name) ? Lifecycle.class : SmartLifecycle.class)) {
        beans.put(name, factory.getBean(own));
      }
    }
    return beans;
  }

  private static boolean startsByItself(Object bean) {
    return bean instanceof SmartLifecycle smart && smart.isAutoStartup();
  }

  private boolean isNeeded(String name, Map<String, Object> beans, Set<String> seen) {
    for (String dependent : factory.getDependentBeans(name)) {
      Object bean = beans.get(dependent);
      if (bean != null
          && seen.add(dependent)
          && (startsByItself(bean) || isNeeded(dependent, beans, seen))) {
        return true;
      }
    }
    return false;
  }

  private void refuse(Object bean, String when, String remedy) {
    Class<?> type = ResourceBeans.typeOf(bean);
    String message =
        "%s has @HaResource, but Spring calls its start() on every instance of the application %s: %s"
            .formatted(type.getName(), when, remedy);
    if (!mayStartEverywhere(resources.read(type))) {
      throw new IllegalStateException(message);
    }
    LOG.warn("{}", message);
  }

  /**
   * The start() of a promotable clone may do the work of the promoted role, unless it is @Start.
   */
  private static boolean mayStartEverywhere(AnnotatedResource resource) {
    List<AnnotatedMethod> starts =
        resource.methods().stream()
            .filter(one -> one.method().getName().equals("start") && one.parameters().isEmpty())
            .toList();
    return starts.isEmpty()
        ? resource.definition().isAnonymousClone() && !resource.definition().isPromotable()
        : starts.stream().allMatch(one -> SpringAnnotations.mayRunEverywhere(resource, one));
  }

  @Override
  public void stop() {}

  @Override
  public boolean isRunning() {
    return false;
  }

  @Override
  public int getPhase() {
    return Integer.MIN_VALUE;
  }
}
