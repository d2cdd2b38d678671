package io.pacekeeper.spring;

import io.micrometer.observation.ObservationRegistry;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.annotation.Clone;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Promotable;
import io.pacekeeper.api.annotation.Shards;
import io.pacekeeper.api.internal.reflect.ClassAnnotations;
import io.pacekeeper.runtime.annotation.AnnotatedResource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.SpringProxy;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.ScopeNotActiveException;
import org.springframework.scheduling.config.TaskManagementConfigUtils;
import org.springframework.util.ClassUtils;

/**
 * Finds the beans that are resources, and warns of annotated beans that are not. It sees each bean
 * when Spring creates it, because a proxy or a declared type can hide the class afterwards.
 */
final class ResourceBeans implements DestructionAwareBeanPostProcessor {
  private static final Logger LOG = LoggerFactory.getLogger(ResourceBeans.class);

  private final ConfigurableListableBeanFactory factory;
  private final Map<Class<?>, Boolean> resourceTypes = new ConcurrentHashMap<>();
  private final Map<Class<?>, AnnotatedResource> read = new ConcurrentHashMap<>();
  private final Set<String> names = ConcurrentHashMap.newKeySet();
  private final Set<String> checked = ConcurrentHashMap.newKeySet();

  /** The classes that the node has as resources, or of which the log says that it has not. */
  private final Set<Class<?>> settled = ConcurrentHashMap.newKeySet();

  private final List<ResourceBean> beans = new CopyOnWriteArrayList<>();
  private volatile boolean collected;

  ResourceBeans(ConfigurableListableBeanFactory factory) {
    this.factory = factory;
  }

  /** Runs before the init methods, so that a refused one has not started anything. */
  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    notice(bean, bean instanceof FactoryBean ? BeanFactory.FACTORY_BEAN_PREFIX + name : name);
    return bean;
  }

  /** Spring shows the product of a {@link FactoryBean} only here. */
  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    return postProcessBeforeInitialization(bean, name);
  }

  private void notice(Object bean, String name) {
    if (bean instanceof ScopedObject || !isResource(typeOf(bean))) {
      return;
    }
    Class<?> type = typeOf(bean);
    if (factory.containsLocalBean(name)) {
      names.add(name);
      checkCallers(name, type);
    }
    if (collected) {
      warnUnlessAdded(type);
    }
  }

  /** Returns the class of the object behind a bean's proxies, as the application wrote it. */
  static Class<?> typeOf(Object bean) {
    return ClassUtils.getUserClass(
        bean instanceof SpringProxy ? AopProxyUtils.ultimateTargetClass(bean) : bean.getClass());
  }

  /** Returns whether a class has {@link HaResource}, and warns once if it only has the others. */
  private boolean isResource(Class<?> type) {
    return resourceTypes.computeIfAbsent(type, ResourceBeans::inspect);
  }

  /** Returns whether a class is a resource that needs no adapter. */
  boolean hasOwnMethods(Class<?> type) {
    return isResource(type) && !AnnotatedResource.needsAdapter(type);
  }

  /**
   * Returns whether a class is a service that has its own start method and runs on only one node.
   */
  boolean isSingleService(Class<?> type) {
    return hasOwnMethods(type) && !isCloned(type);
  }

  /** Returns whether Spring has created any {@linkplain #isSingleService single service} so far. */
  boolean hasSingleService() {
    return read.keySet().stream().anyMatch(this::isSingleService);
  }

  /** Returns whether the class of a resource declares several instances. */
  static boolean isCloned(Class<?> type) {
    return Stream.of(Clone.class, Shards.class, Promotable.class)
        .anyMatch(new ClassAnnotations(type)::has);
  }

  private static boolean inspect(Class<?> type) {
    if (AnnotatedResource.isResource(type)) {
      return true;
    }
    try {
      Set<String> stray = AnnotatedResource.annotationsIn(type);
      // JobBeans checks the annotations of a class with jobs.
      if (!stray.isEmpty() && JobBeans.declaredIn(type).isEmpty()) {
        LOG.warn(
            "{} has {}, but the cluster does not run it: put @HaResource on the class",
            type.getName(),
            String.join(", ", stray));
      }
    } catch (LinkageError e) {
      LOG.debug("The methods of {} need a library that is not there", type.getName(), e);
    }
    return false;
  }

  AnnotatedResource read(Class<?> type) {
    return read.computeIfAbsent(type, AnnotatedResource::read);
  }

  private void checkCallers(String name, Class<?> type) {
    if (!checked.contains(name) && hasOwnMethods(type)) {
      SpringAnnotations.checkCallers(type, read(type), initMethods(name));
      ServiceSchedules.check(type, factory);
      checked.add(name);
    }
  }

  private List<String> initMethods(String name) {
    String defined = BeanFactoryUtils.transformedBeanName(name);
    String[] methods =
        factory.containsBeanDefinition(defined)
                && factory.getMergedBeanDefinition(defined) instanceof AbstractBeanDefinition it
            ? it.getInitMethodNames()
            : null;
    // Those of a FactoryBean are not called on its product.
    return methods == null || (name.equals(defined) && factory.isFactoryBean(name))
        ? List.of()
        : List.of(methods);
  }

  private record Named(String name, AdvisedBean bean) {}

  /**
   * Returns the resources of the context, and creates the beans that are lazy. Call it once.
   *
   * @param adapted those that have an adapter
   */
  List<Resource> collect(List<Resource> adapted) {
    inspectTheRest();
    Set<String> candidates =
        new LinkedHashSet<>(List.of(factory.getBeanNamesForAnnotation(HaResource.class)));
    candidates.addAll(names.stream().sorted().toList());
    List<Named> found = new ArrayList<>();
    for (String name : candidates) {
      // A scoped proxy and its object are two beans, and the second is found on its own.
      if (!factory.containsBeanDefinition(ScopedProxyUtils.getTargetBeanName(name))) {
        find(name, found);
      }
    }
    List<String> ids = adapted.stream().map(Resource::id).toList();
    found.forEach(named -> add(named, ids));
    collected = true;
    LazyBeans.forEachHidden(
        factory,
        (name, type) -> {
          if (AnnotatedResource.isResource(type)) {
            warnUnlessAdded(type);
          }
        });
    resourceTypes.forEach((type, resource) -> {
      if (resource) {
        warnUnlessAdded(type);
      }
    });
    warnOfTheParent();
    return Stream.concat(beans.stream().map(ResourceBean::resource), adapted.stream()).toList();
  }

  /** Looks at the beans that were registered as objects, created early, or not created yet. */
  private void inspectTheRest() {
    for (String name : factory.getSingletonNames()) {
      Object bean = factory.getSingleton(name);
      if (bean != null) {
        postProcessBeforeInitialization(bean, name);
      }
    }
    for (String name : factory.getBeanNamesForType(Object.class, true, false)) {
      Class<?> type = factory.containsSingleton(name) ? null : factory.getType(name, false);
      if (type != null) {
        isResource(ClassUtils.getUserClass(type));
      }
    }
  }

  private void find(String name, List<Named> found) {
    AdvisedBean bean = fetch(name);
    if (!isResource(typeOf(bean.target()))) {
      // A null bean, the product of an annotated FactoryBean, or a wrapper, of which the log tells.
      return;
    }
    // A ProxyFactoryBean and its target are one resource, which has the advice of the proxy.
    found.removeIf(it -> it.bean.isSameServiceAs(bean) && it.bean.depth() < bean.depth());
    if (found.stream().noneMatch(it -> it.bean.isSameServiceAs(bean))) {
      found.add(new Named(name, bean));
    }
  }

  private AdvisedBean fetch(String name) {
    try {
      return AdvisedBean.of(factory.getBean(name));
    } catch (ScopeNotActiveException e) {
      throw new IllegalArgumentException(
          "the bean %s has @HaResource, but it exists only within its scope '%s': make it a singleton"
              .formatted(shown(name), scopeOf(name)),
          e);
    }
  }

  private void add(Named named, List<String> adapted) {
    String name = named.name;
    Object target = named.bean.target();
    Class<?> type = typeOf(target);
    if (!hasOwnMethods(type)) {
      if (adapted.contains(AnnotatedResource.idOf(type))) {
        ServiceSchedules.check(type, factory);
        SpringAnnotations.checkAdapted(type);
        settled.add(type);
      }
      return;
    }
    checkCallers(name, type);
    // An opaque proxy cannot be taken apart, so it is checked and called as it is.
    AnnotatedResource annotated = read(target instanceof SpringProxy ? target.getClass() : type);
    SpringAnnotations.checkAdvice(
        named.bean,
        annotated,
        factory.containsBean(TaskManagementConfigUtils.ASYNC_EXECUTION_ASPECT_BEAN_NAME));
    Supplier<AdvisedBean> scope = null;
    boolean singleton = factory.isSingleton(name);
    if ((!singleton || named.bean.changesItsTarget()) && !JobBeans.declaredIn(type).isEmpty()) {
      throw new IllegalArgumentException(
          "the bean %s has @HaResource and @HaJob, but several objects, so a run could call one that was not started: make it a singleton"
              .formatted(shown(name)));
    }
    if ((!singleton && factory.isPrototype(name)) || named.bean.changesItsTarget()) {
      LOG.warn(
          "The bean {} has several objects, and the cluster starts only the node's own, not those"
              + " that other beans call: make it a singleton",
          shown(name));
    } else if (!singleton) {
      LOG.warn(
          "The bean {} has the scope '{}', so {} fails and restarts whenever Spring replaces the"
              + " bean: make it a singleton to avoid that",
          shown(name),
          scopeOf(name),
          annotated.definition().id());
      scope = () -> fetch(name);
    }
    settled.add(type);
    beans.add(new ResourceBean(annotated, named.bean, scope, observations()));
  }

  private ObservationRegistry observations() {
    return factory
        .getBeanProvider(ObservationRegistry.class)
        .getIfUnique(() -> ObservationRegistry.NOOP);
  }

  private String scopeOf(String name) {
    String defined = BeanFactoryUtils.transformedBeanName(name);
    return factory.containsBeanDefinition(defined)
        ? String.valueOf(factory.getMergedBeanDefinition(defined).getScope())
        : BeanDefinition.SCOPE_SINGLETON;
  }

  private static String shown(String name) {
    return ScopedProxyUtils.isScopedTarget(name)
        ? ScopedProxyUtils.getOriginalBeanName(name)
        : name;
  }

  private void warnUnlessAdded(Class<?> type) {
    if (settled.stream().noneMatch(type::isAssignableFrom) && settled.add(type)) {
      LOG.warn(
          "{} has @HaResource, but no bean showed that class when the node started, so the cluster"
              + " does not run it: declare a bean with that class as its type, or call HaNode.add",
          type.getName());
    }
  }

  private void warnOfTheParent() {
    if (factory.getParentBeanFactory() instanceof ListableBeanFactory parent
        && BeanFactoryUtils.beanNamesForTypeIncludingAncestors(parent, ResourceBeans.class).length
            == 0) {
      for (String name :
          BeanFactoryUtils.beanNamesForAnnotationIncludingAncestors(parent, HaResource.class)) {
        LOG.warn(
            "The bean {} has @HaResource, but it is in a parent of the node's context, so the"
                + " cluster does not run it: move it, or call HaNode.add",
            name);
      }
    }
  }

  @Override
  public boolean requiresDestruction(Object bean) {
    return !(bean instanceof ScopedObject) && isResource(typeOf(bean));
  }

  @Override
  public void postProcessBeforeDestruction(Object bean, String name) {
    beans.forEach(one -> one.destroying(bean));
  }
}
