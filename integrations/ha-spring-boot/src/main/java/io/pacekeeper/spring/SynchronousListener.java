package io.pacekeeper.spring;

import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;

/** A listener that Spring waits for, even if the application gives its events to an executor. */
interface SynchronousListener<E extends ApplicationEvent> extends ApplicationListener<E> {
  @Override
  default boolean supportsAsyncExecution() {
    return false;
  }
}
