package io.pacekeeper.spring;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;

/**
 * If an application context fails to start, closes the node before Spring destroys any bean.
 *
 * <p>Suppose that a listener of {@code ContextRefreshedEvent} throws after the node has joined.
 * Spring 6 then destroys all beans, without publishing an event or stopping any lifecycle bean. A
 * service would find its connection pool closed, and its failed stop would halt the JVM.
 */
final class NodeBeforeBeans implements DestructionAwareBeanPostProcessor {
  private final ConfigurableListableBeanFactory factory;
  private final Set<Object> singletons =
      Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));
  private volatile @Nullable NodeLifecycle lifecycle;

  NodeBeforeBeans(ConfigurableListableBeanFactory factory) {
    this.factory = factory;
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof NodeLifecycle found) {
      lifecycle = found;
    }
    if (factory.containsBeanDefinition(name)
        && factory.getMergedBeanDefinition(name).isSingleton()) {
      singletons.add(bean);
    }
    return bean;
  }

  /**
   * Requests a destruction callback only for singletons. For other beans, Spring would register the
   * callback with the bean's scope, which may log a warning or store the callback in an HTTP
   * session.
   */
  @Override
  public boolean requiresDestruction(Object bean) {
    return singletons.contains(bean);
  }

  @Override
  public void postProcessBeforeDestruction(Object bean, String name) {
    singletons.remove(bean);
    NodeLifecycle node = lifecycle;
    if (node != null && node.runsForThisThread() && destroysAll()) {
      node.closeNode();
    }
  }

  /**
   * Returns whether Spring is destroying all singletons, and not just one bean. Inspects the stack,
   * because Spring has no public flag for that.
   */
  private static boolean destroysAll() {
    return StackWalker.getInstance()
        .walk(
            frames -> frames.anyMatch(frame -> frame.getMethodName().equals("destroySingletons")));
  }
}
