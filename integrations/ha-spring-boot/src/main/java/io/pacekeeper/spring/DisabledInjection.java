package io.pacekeeper.spring;

import io.pacekeeper.api.HaNode;
import java.lang.reflect.Proxy;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.AutowireCandidateResolver;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.util.ReflectionUtils;

/**
 * Gives a {@link DisabledNode} to the beans that cannot do without a node. It is no bean itself,
 * because an {@code Optional<HaNode>}, a condition or a health check must still find none.
 */
final class DisabledInjection implements BeanFactoryPostProcessor, DisposableBean {
  private final HaNode node = new DisabledNode();

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    if (beans instanceof DefaultListableBeanFactory factory) {
      AutowireCandidateResolver resolver = factory.getAutowireCandidateResolver();
      // A proxy passes on the methods of every version of Spring.
      factory.setAutowireCandidateResolver(
          (AutowireCandidateResolver)
              Proxy.newProxyInstance(
                  AutowireCandidateResolver.class.getClassLoader(),
                  new Class<?>[] {AutowireCandidateResolver.class},
                  (proxy, method, arguments) ->
                      method.getName().equals("getLazyResolutionProxyIfNecessary")
                              && wouldFail(factory, (DependencyDescriptor) arguments[0])
                          ? node
                          : ReflectionUtils.invokeMethod(method, resolver, arguments)));
    }
  }

  private static boolean wouldFail(
      DefaultListableBeanFactory factory, DependencyDescriptor wanted) {
    return wanted.getDependencyType() == HaNode.class
        && factory.getAutowireCandidateResolver().isRequired(wanted)
        && BeanFactoryUtils.beanNamesForTypeIncludingAncestors(factory, HaNode.class).length == 0;
  }

  @Override
  public void destroy() {
    node.close();
  }
}
