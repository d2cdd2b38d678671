package io.pacekeeper.spring.adapter;

import io.pacekeeper.api.Resource;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;

/**
 * The resources of a context that have an adapter. Keeps them from running without the cluster,
 * also in an application that has no node.
 *
 * <p>Listener containers and some endpoints exist only after all singletons. So this takes them
 * over in its own start, which comes before that of any other bean.
 */
public final class AdaptedResources
    implements InitializingBean, SmartInitializingSingleton, SmartLifecycle {
  /** The prefix of the properties. */
  public static final String PROPERTY = "pacekeeper.resources";

  /** The name of this bean. */
  public static final String BEAN = "pacekeeperAdaptedResources";

  private static final String START_GUARD = "pacekeeperStartGuard";
  private static final Logger LOG = LoggerFactory.getLogger(AdaptedResources.class);

  private final ConfigurableApplicationContext context;
  private final ConfigurableListableBeanFactory factory;
  private final boolean hasNode;
  private @Nullable Declarations found;
  private volatile CountDownLatch stopped = new CountDownLatch(0);

  public AdaptedResources(ConfigurableApplicationContext context, boolean hasNode) {
    this.hasNode = hasNode;
    this.context = context;
    this.factory = context.getBeanFactory();
  }

  /** Returns whether a class or a method is a listener that an adapter can run. */
  public static boolean isListener(AnnotatedElement place) {
    return Library.present().stream()
        .anyMatch(library -> library.idsOn(place).findAny().isPresent());
  }

  /** Creates the lazy beans now: a library starts the listeners of a later one at once. */
  @Override
  public void afterPropertiesSet() {
    Declarations.annotatedBeans(factory);
  }

  /** Others have the first phase, too, but Spring starts a bean after those that it depends on. */
  @Override
  public void afterSingletonsInstantiated() {
    if (Settings.byId(context.getEnvironment()).isEmpty()
        && Declarations.annotatedBeans(factory).isEmpty()) {
      return;
    }
    for (String name : factory.getBeanNamesForType(Lifecycle.class, false, false)) {
      if (!name.equals(BEAN)) {
        factory.registerDependentBean(BEAN, BeanFactoryUtils.transformedBeanName(name));
      }
    }
    factory.registerSingleton(START_GUARD, new StartGuard());
    factory.registerDependentBean(START_GUARD, BEAN);
  }

  private synchronized Declarations declarations() {
    if (found == null) {
      found = new Declarations(context, hasNode);
    }
    return found;
  }

  /**
   * Returns the resources, and has Spring stop their node before their beans. Otherwise Spring
   * would get the callback of such a stop, and the node would leave without it.
   *
   * @param node the name of the bean whose stop lets the node leave
   */
  public List<Resource> handTo(String node) {
    for (String name : factory.getBeanNamesForType(SmartLifecycle.class, false, false)) {
      Object bean = factory.getSingleton(name);
      if (bean != null && declarations().stopsAPart(bean)) {
        factory.registerDependentBean(name, node);
      }
    }
    return List.copyOf(declarations().resources);
  }

  @Override
  public void start() {
    List<Adapter> adapters = declarations().adapters;
    CountDownLatch end = new CountDownLatch(1);
    if (!adapters.isEmpty()) {
      Thread.ofPlatform().name("pacekeeper-adapters").daemon().start(() -> watch(adapters, end));
    }
    stopped = end;
  }

  /** Nothing can keep code from calling {@code start()} of a bean, so this looks every second. */
  private static void watch(List<Adapter> adapters, CountDownLatch end) {
    while (end.getCount() > 0) {
      try {
        if (!end.await(1, TimeUnit.SECONDS)) {
          adapters.forEach(AdaptedResources::stopStrays);
        }
      } catch (InterruptedException | OutOfMemoryError e) {
        // A bean has left an interrupt, or there was no memory for the log. Only stop() ends this.
      }
    }
  }

  private static void stopStrays(Adapter adapter) {
    try {
      adapter.stopStrays();
    } catch (Throwable e) {
      LOG.error("A bean may run where its resource is not active, and cannot be stopped", e);
    }
  }

  @Override
  public void stop() {
    stopped.countDown();
  }

  @Override
  public boolean isRunning() {
    return stopped.getCount() > 0;
  }

  @Override
  public int getPhase() {
    return Integer.MIN_VALUE;
  }

  /** Only {@code start()} of the context starts this, because that ignores {@code autoStartup}. */
  private final class StartGuard implements SmartLifecycle {
    @Override
    public void start() {
      List<String> parts = declarations().startedWithTheContext;
      if (!parts.isEmpty()) {
        throw new IllegalStateException(
            "start() of the context would start "
                + parts.get(0)
                + " without the cluster: do not call it");
      }
    }

    @Override
    public void stop() {}

    @Override
    public boolean isRunning() {
      return false;
    }

    @Override
    public boolean isAutoStartup() {
      return false;
    }

    @Override
    public int getPhase() {
      return Integer.MIN_VALUE;
    }
  }
}
