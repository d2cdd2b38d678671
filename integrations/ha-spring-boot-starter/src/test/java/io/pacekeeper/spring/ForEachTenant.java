package io.pacekeeper.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.ProxyFactory;

/** Advice that calls a job once for each tenant, and goes on after a tenant's failure. */
record ForEachTenant(int tenants) implements MethodInterceptor {
  static final ThreadLocal<Integer> TENANT = new ThreadLocal<>();

  /** Returns a bean with this advice, the outermost first. */
  static Object advised(Object target, MethodInterceptor... advice) {
    ProxyFactory factory = new ProxyFactory(target);
    Stream.of(advice).forEach(factory::addAdvice);
    return factory.getProxy();
  }

  static @Nullable Object callFor(int tenant, MethodInvocation call) {
    TENANT.set(tenant);
    try {
      return ((ProxyMethodInvocation) call).invocableClone().proceed();
    } catch (Throwable e) {
      return null;
    }
  }

  @Override
  public @Nullable Object invoke(MethodInvocation call) {
    List<CompletableFuture<?>> stages = new ArrayList<>();
    for (int tenant = 0; tenant < tenants; tenant++) {
      if (callFor(tenant, call) instanceof CompletableFuture<?> stage) {
        stages.add(stage);
      }
    }
    return stages.isEmpty()
        ? null
        : CompletableFuture.allOf(stages.toArray(CompletableFuture<?>[]::new));
  }
}
