package io.pacekeeper.spring;

import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.util.ClassUtils;

/** A listener that Spring waits for, even if the application gives its events to an executor. */
interface SynchronousListener<E extends ApplicationEvent> extends ApplicationListener<E> {
  @Override
  default boolean supportsAsyncExecution() {
    return false;
  }

  /** Throws if this version of Spring would not wait for such a listener. */
  static void requireSupport(BeanFactory beans) {
    if (!ClassUtils.hasMethod(ApplicationListener.class, "supportsAsyncExecution")
        && beans.getBean(AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME)
            instanceof SimpleApplicationEventMulticaster events
        && new DirectFieldAccessor(events).getPropertyValue("taskExecutor") != null) {
      throw new IllegalStateException(
          "the applicationEventMulticaster has an executor, so Spring would close beans that services still use: remove the executor, or upgrade to Spring Boot 3.2 or newer");
    }
  }
}
