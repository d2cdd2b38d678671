package io.pacekeeper.spring.adapter;

import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** One thing that a resource starts and stops. Subclasses know more of their library's threads. */
class Part {
  static final boolean INTEGRATION = has("org.springframework.integration.leader.Context");

  private static final Logger LOG = LoggerFactory.getLogger(Part.class);

  final String name;
  final SmartLifecycle lifecycle;

  /** Whether the application starts it when it likes, while the resource is active. */
  boolean startsByHand;

  private boolean started;

  /** Whether the last stop has called back. It outlives that stop, which may be tried again. */
  private AtomicBoolean confirmed = new AtomicBoolean(true);

  Part(String name, SmartLifecycle lifecycle) {
    this.name = name;
    this.lifecycle = lifecycle;
  }

  static boolean has(String type) {
    return ClassUtils.isPresent(type, Part.class.getClassLoader());
  }

  /** Takes an object away from Spring, which no longer starts it if it has a setter for that. */
  static Part of(String name, SmartLifecycle lifecycle) {
    Object target = targetOf(lifecycle);
    requireKnownVersion(name, target);
    Method setter =
        ClassUtils.getMethodIfAvailable(target.getClass(), "setAutoStartup", boolean.class);
    if (setter != null) {
      ReflectionUtils.makeAccessible(setter);
      ReflectionUtils.invokeMethod(setter, target, false);
    }
    Part part =
        target instanceof SmartLifecycle own ? ListenerPart.of(name, own, List.of(own)) : null;
    if (part == null && INTEGRATION) {
      part = EndpointPart.ofEndpoint(name, target);
    }
    return part == null ? new Part(name, lifecycle) : part;
  }

  /** To see the end of a library's threads, an adapter relies on how that version works inside. */
  private static void requireKnownVersion(String name, Object target) {
    String boot = String.valueOf(SpringBootVersion.getVersion());
    if (boot.matches("3\\.[0-4]\\..*")
        && ClassUtils.getAllInterfacesAsSet(target).stream()
            .anyMatch(type ->
                type.getName()
                    .matches("org\\.springframework\\.(kafka|amqp|jms|integration)\\..*"))) {
      throw new IllegalArgumentException(
          "the end of %s cannot be checked on Spring Boot %s: upgrade to 3.5 or newer, or write a service with @Start and @Stop for it"
              .formatted(name, boot));
    }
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

  /** Comes before any part of the resource starts, because one may start another. */
  void prepare() throws InterruptedException {}

  /** Limits the messages that it fetches ahead. Returns whether its library needs that. */
  boolean limitPrefetch(int limit) {
    return false;
  }

  /** Lets it work once it runs. */
  void allow() {}

  void start() throws InterruptedException {
    started = true;
    lifecycle.start();
    awaitStart();
  }

  void awaitStart() throws InterruptedException {
    await(lifecycle::isRunning, "does not run after its start");
  }

  final void requireRunning() {
    if (!lifecycle.isRunning()) {
      throw new IllegalStateException(name + " has not started: see the error in the log");
    }
  }

  /** Returns whether it needs a stop, if its resource is not active. */
  boolean isStray() {
    return lifecycle.isRunning();
  }

  boolean works() {
    return lifecycle.isRunning();
  }

  /** Begins the stop, which {@link #awaitEnd} waits for. */
  void beginStop() {
    boolean wasStarted = started;
    started = false;
    if (lifecycle.isRunning()) {
      AtomicBoolean called = new AtomicBoolean();
      stop(() -> called.set(true));
      confirmed = called;
    } else if (wasStarted) {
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

  void awaitEnd(StopDeadline deadline) throws InterruptedException {
    await(confirmed::get, "has not called the callback of its stop");
    await(() -> !lifecycle.isRunning(), "still runs after its stop");
  }

  /** The timeout of the operation ends this with an interrupt. */
  final void await(BooleanSupplier condition, String otherwise) throws InterruptedException {
    try {
      Until.await(condition);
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
