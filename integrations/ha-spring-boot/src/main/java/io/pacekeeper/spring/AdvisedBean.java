package io.pacekeeper.spring;

import io.pacekeeper.runtime.annotation.AnnotatedMethod;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.SpringProxy;
import org.springframework.aop.TargetSource;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopContext;
import org.springframework.aop.framework.DefaultAdvisorChainFactory;
import org.springframework.aop.framework.ReflectiveMethodInvocation;
import org.springframework.aop.interceptor.AsyncExecutionInterceptor;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.target.AbstractLazyCreationTargetSource;
import org.springframework.aop.target.LazyInitTargetSource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The object behind a bean's proxies, and the advice of these proxies.
 *
 * <p>A call of the proxy itself would not do: a final method runs on the proxy's empty fields, a
 * proxy for interfaces lacks the other methods, and some proxies pick another object for each call.
 * So this class keeps one object, and runs the advice around its methods as the proxies would.
 */
final class AdvisedBean {
  /** The proxies, the outermost first. */
  private final List<Advised> proxies;

  private final Object target;

  private AdvisedBean(List<Advised> proxies, Object target) {
    this.proxies = proxies;
    this.target = target;
  }

  /** The innermost step of a call. */
  @FunctionalInterface
  interface Body {
    @Nullable Object run(@Nullable Object[] arguments) throws Throwable;
  }

  /**
   * One layer of a call through Spring advice: a proxy, or the real method. {@code within} is the
   * {@link CallPlace} of the nearest retry advice around this layer, or the root if there is none.
   */
  @FunctionalInterface
  interface Step {
    @Nullable Object run(CallPlace within, @Nullable Object[] arguments) throws Throwable;
  }

  /**
   * A call that is passing through the advice of one proxy. It carries the call's {@link
   * CallPlace}. Retry advice clones the invocation for each attempt, so the place reaches every
   * attempt, even one that runs on another thread.
   */
  static final class Invocation extends ReflectiveMethodInvocation {
    private final Step inner;
    CallPlace place;

    private Invocation(
        Advised proxy,
        Object target,
        Method method,
        @Nullable Object[] arguments,
        List<Object> chain,
        CallPlace place,
        Step inner) {
      super(proxy, target, method, arguments, target.getClass(), chain);
      this.place = place;
      this.inner = inner;
    }

    @Override
    protected @Nullable Object invokeJoinpoint() throws Throwable {
      return inner.run(place, getArguments());
    }
  }

  /** Takes the object that the proxies of a bean stand for now, which may create it. */
  static AdvisedBean of(Object bean) {
    List<Advised> proxies = new ArrayList<>();
    Object at = bean;
    while (at instanceof SpringProxy && at instanceof Advised proxy) {
      Object next = targetOf(proxy);
      if (next == null) {
        // The advice of this proxy is all the implementation that there is.
        break;
      }
      proxies.add(proxy);
      at = next;
    }
    return new AdvisedBean(proxies, at);
  }

  private static @Nullable Object targetOf(Advised proxy) {
    try {
      return proxy.getTargetSource().getTarget();
    } catch (Exception e) {
      throw new IllegalStateException(
          "the proxy for " + proxy.getTargetClass() + " has no object to call: " + e, e);
    }
  }

  Object target() {
    return target;
  }

  /** Returns whether two beans are the same service, such as a proxy and its target. */
  @SuppressWarnings("ReferenceEquality") // It must be the same object.
  boolean isSameServiceAs(AdvisedBean other) {
    return target == other.target
        || (target.getClass() == other.target.getClass()
            && (changesItsTarget() || other.changesItsTarget()));
  }

  int depth() {
    return proxies.size();
  }

  /** Returns whether the calls of other beans can go to other objects than {@link #target}. */
  boolean changesItsTarget() {
    for (Advised proxy : proxies) {
      TargetSource source = proxy.getTargetSource();
      if (!source.isStatic()
          && !(source instanceof LazyInitTargetSource)
          && !(source instanceof AbstractLazyCreationTargetSource)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the interceptors that Spring applies to a method. */
  List<Object> advice(AnnotatedMethod method) {
    Method real = method.implementationIn(target.getClass());
    return proxies.stream().flatMap(proxy -> advice(proxy, seenBy(proxy, real)).stream()).toList();
  }

  private List<Object> advice(Advised proxy, Method method) {
    // The advice of Spring Cloud's scoped proxies goes straight to the scope's current object.
    return proxy instanceof ScopedObject
        ? List.of()
        : DefaultAdvisorChainFactory.INSTANCE.getInterceptorsAndDynamicInterceptionAdvice(
            proxy, method, target.getClass());
  }

  private Method seenBy(Advised proxy, Method real) {
    return AopUtils.isJdkDynamicProxy(proxy)
        ? ClassUtils.getInterfaceMethodIfPossible(real, target.getClass())
        : real;
  }

  /** Runs a body inside the advice of a method, except that of {@code @Async}. */
  @Nullable Object call(
      AnnotatedMethod method, @Nullable Object[] arguments, Body body, Retries retries)
      throws Throwable {
    return call(method, arguments, new CallPlace(), (within, given) -> body.run(given), retries);
  }

  /**
   * Runs a body inside the advice of a method, and passes it a {@link CallPlace}, by which the body
   * can distinguish a retry from an additional call.
   */
  @Nullable Object call(
      AnnotatedMethod method,
      @Nullable Object[] arguments,
      CallPlace whole,
      Step body,
      Retries retries)
      throws Throwable {
    if (proxies.isEmpty()) {
      return body.run(whole, arguments);
    }
    Step call = retries.guard((within, given) -> forAdvice(method, body.run(within, given)));
    Method real = method.implementationIn(target.getClass());
    for (int i = proxies.size() - 1; i >= 0; i--) {
      call = around(proxies.get(i), seenBy(proxies.get(i), real), call, retries);
    }
    return call.run(whole, arguments);
  }

  /**
   * Returns the method's result for the advice. If the result is a CompletionStage, the advice gets
   * a copy. The node relies on the original to learn when the work has ended, and advice with a
   * time limit could complete the original too early.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // The advice gets the future.
  private static @Nullable Object forAdvice(AnnotatedMethod method, @Nullable Object result) {
    if (!(result instanceof CompletionStage<?> stage)
        || !method.result().isAssignableFrom(CompletableFuture.class)) {
      return result;
    }
    CompletableFuture<@Nullable Object> copy = new CompletableFuture<>();
    StageAttempts.relay(stage, copy);
    return copy;
  }

  private Step around(Advised proxy, Method method, Step inner, Retries retries) {
    List<Object> chain = retries.withSteps(advice(proxy, method));
    chain.removeIf(AsyncExecutionInterceptor.class::isInstance);
    return (within, given) -> {
      Invocation invocation = new Invocation(proxy, target, method, given, chain, within, inner);
      if (!proxy.isExposeProxy()) {
        return invocation.proceed();
      }
      Object before = expose(proxy);
      try {
        return invocation.proceed();
      } finally {
        expose(before);
      }
    };
  }

  /** Sets what {@link AopContext#currentProxy} returns; Spring has no public method for that. */
  private static @Nullable Object expose(@Nullable Object proxy) {
    Method setter =
        Objects.requireNonNull(
            ReflectionUtils.findMethod(AopContext.class, "setCurrentProxy", Object.class),
            "exposeProxy is not supported with this version of Spring");
    ReflectionUtils.makeAccessible(setter);
    return ReflectionUtils.invokeMethod(setter, null, new Object[] {proxy});
  }
}
