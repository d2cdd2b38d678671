package io.pacekeeper.runtime.annotation;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Notification;
import io.pacekeeper.api.ResourceAgent;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** Calls the annotated methods of an object. All activations of the resource share the object. */
final class AnnotatedAgent implements ResourceAgent {
  private final Object target;
  private final AnnotatedMethods methods;

  /** The activation, after the start. Volatile because operations run on different threads. */
  private volatile @Nullable Activation current;

  AnnotatedAgent(Object target, AnnotatedMethods methods) {
    this.target = target;
    this.methods = methods;
  }

  @Override
  public void start(Activation activation) throws Exception {
    current = activation;
    invoke(methods.start(), activation);
  }

  @Override
  public void stop() throws Exception {
    invoke(methods.stop(), current);
  }

  @Override
  public void promote(Activation activation) throws Exception {
    Method promote = methods.promote();
    if (promote == null) {
      ResourceAgent.super.promote(activation);
    } else {
      invoke(promote, activation);
    }
  }

  @Override
  public void demote() throws Exception {
    Method demote = methods.demote();
    if (demote != null) {
      invoke(demote, current);
    }
  }

  @Override
  public boolean monitor() throws Exception {
    Method check = methods.monitor();
    return check == null || !Boolean.FALSE.equals(invoke(check, current));
  }

  @Override
  public byte @Nullable [] migrateTo() throws Exception {
    Method method = methods.migrateTo();
    return method == null ? null : (byte[]) invoke(method, current);
  }

  @Override
  public void migrateFrom(Activation activation, byte[] state) throws Exception {
    Method method = methods.migrateFrom();
    current = activation;
    invoke(method == null ? methods.start() : method, activation, state);
  }

  @Override
  public void notified(Notification notification) throws Exception {
    Method method = methods.notified();
    if (method != null) {
      invoke(method, current, notification);
    }
  }

  private @Nullable Object invoke(Method method, @Nullable Activation activation) throws Exception {
    return invoke(method, activation, null);
  }

  private @Nullable Object invoke(
      Method method, @Nullable Activation activation, @Nullable Object value) throws Exception {
    Class<?>[] types = method.getParameterTypes();
    @Nullable Object[] arguments = new Object[types.length];
    for (int i = 0; i < types.length; i++) {
      arguments[i] = types[i] == Activation.class ? activation : value;
    }
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      Throwable thrown = e.getCause();
      if (thrown instanceof Exception exception) {
        throw exception;
      }
      if (thrown instanceof Error error) {
        throw error;
      }
      throw e;
    }
  }
}
