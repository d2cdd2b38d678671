package io.pacekeeper.spring.adapter;

import java.lang.reflect.Method;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** One thing that a resource starts and stops. Subclasses know more of their library's threads. */
class Part {
  static final boolean KAFKA = has("org.springframework.kafka.listener.MessageListenerContainer");
  static final boolean INTEGRATION = has("org.springframework.integration.leader.Context");

  private static final Logger LOG = LoggerFactory.getLogger(Part.class);
  private static final long LOOK_EVERY_MILLIS = 5;

  final String name;
  final SmartLifecycle lifecycle;
  final Gate gate = new Gate();

  /** Whether the last stop has called back. It outlives that stop, which may be tried again. */
  private AtomicBoolean confirmed = new AtomicBoolean(true);

  Part(String name, SmartLifecycle lifecycle) {
    this.name = name;
    this.lifecycle = lifecycle;
  }

  private static boolean has(String type) {
    return ClassUtils.isPresent(type, Part.class.getClassLoader());
  }

  /** Takes an object away from Spring, which no longer starts it if it has a setter for that. */
  static Part of(String name, SmartLifecycle lifecycle) {
    Object target = targetOf(lifecycle);
    Method setter =
        ClassUtils.getMethodIfAvailable(target.getClass(), "setAutoStartup", boolean.class);
    if (setter != null) {
      ReflectionUtils.makeAccessible(setter);
      ReflectionUtils.invokeMethod(setter, target, false);
    }
    Part part = KAFKA ? KafkaPart.ofContainer(name, target) : null;
    if (part == null && INTEGRATION) {
      part = EndpointPart.ofEndpoint(name, target);
    }
    return part == null ? new Part(name, lifecycle) : part;
  }

  static Object targetOf(Object bean) {
    Object target = AopProxyUtils.getSingletonTarget(bean);
    return target == null ? bean : targetOf(target);
  }

  /** Throws unless the part is stopped, and Spring will leave it so. */
  final void requireIdle() {
    if (lifecycle.isAutoStartup()) {
      throw new IllegalStateException(
          "Spring would start "
              + name
              + " on every instance of the application: let isAutoStartup() return false");
    }
    if (lifecycle.isRunning()) {
      throw new IllegalStateException(
          name + " runs before the cluster has started it: remove the call of its start()");
    }
  }

  final void awaitStart() throws InterruptedException {
    if (startsInTheBackground()) {
      await(lifecycle::isRunning, "does not run after its start");
    } else if (!lifecycle.isRunning()) {
      throw new IllegalStateException(name + " has not started: see the error in the log");
    }
  }

  boolean startsInTheBackground() {
    return true;
  }

  boolean works() {
    return lifecycle.isRunning();
  }

  /** Begins the stop, which {@link #awaitEnd} waits for. */
  final void beginStop() {
    boolean started = gate.isOpen();
    gate.setOpen(false);
    if (lifecycle.isRunning()) {
      AtomicBoolean called = new AtomicBoolean();
      stop(() -> called.set(true));
      confirmed = called;
    } else if (started) {
      // It has failed, and may have left something. Spring never makes this call, so a bean need
      // not expect it.
      try {
        lifecycle.stop();
      } catch (RuntimeException e) {
        LOG.warn("The stop of {} has failed, but it did not run any more", name, e);
      }
    }
  }

  void stop(Runnable callback) {
    lifecycle.stop(callback);
  }

  final void awaitEnd() throws InterruptedException {
    await(confirmed::get, "has not called the callback of its stop");
    await(() -> !lifecycle.isRunning(), "still runs after its stop");
    await(gate::isEmpty, "still has a thread at work");
  }

  /** The timeout of the operation ends this with an interrupt. */
  private void await(BooleanSupplier condition, String otherwise) throws InterruptedException {
    try {
      while (!condition.getAsBoolean()) {
        TimeUnit.MILLISECONDS.sleep(LOOK_EVERY_MILLIS);
      }
    } catch (InterruptedException e) {
      LOG.warn("The time is up, and {} {}", name, otherwise);
      throw e;
    }
  }

  static void warnOfStray(String name) {
    LOG.warn(
        "Stopping {}, which was started where its resource is not active: leave its start to the cluster",
        name);
  }
}
