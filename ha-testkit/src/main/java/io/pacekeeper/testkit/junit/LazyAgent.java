package io.pacekeeper.testkit.junit;

import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import com.google.common.reflect.Reflection;
import io.pacekeeper.api.ResourceAgent;
import java.lang.reflect.InvocationTargetException;

/** Creates agents that delegate to a real agent, which is obtained only at the first call. */
final class LazyAgent {
  private LazyAgent() {}

  static ResourceAgent of(Supplier<ResourceAgent> real) {
    Supplier<ResourceAgent> once = Suppliers.memoize(real);
    return Reflection.newProxy(
        ResourceAgent.class,
        (proxy, method, arguments) -> {
          try {
            return method.invoke(once.get(), arguments);
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          }
        });
  }
}
