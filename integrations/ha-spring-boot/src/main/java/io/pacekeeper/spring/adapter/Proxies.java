package io.pacekeeper.spring.adapter;

import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;

/** Puts code around the calls of an object. */
final class Proxies {
  private Proxies() {}

  /** Returns a proxy with the interfaces of the target. */
  static Object around(Object target, MethodInterceptor calls) {
    return around(target, false, calls);
  }

  static Object around(Object target, boolean keepClass, MethodInterceptor calls) {
    ProxyFactory factory = new ProxyFactory(target);
    factory.setProxyTargetClass(keepClass);
    factory.addAdvice(calls);
    return factory.getProxy();
  }
}
