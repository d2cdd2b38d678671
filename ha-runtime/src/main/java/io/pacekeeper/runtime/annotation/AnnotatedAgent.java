package io.pacekeeper.runtime.annotation;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Notification;
import io.pacekeeper.api.ResourceAgent;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Calls the annotated methods of an object. All activations of the resource share the object. */
final class AnnotatedAgent implements ResourceAgent {
  private final MethodCalls calls;
  private final AnnotatedMethods methods;

  /** The activation, after the start. Volatile because operations run on different threads. */
  private volatile @Nullable Activation current;

  AnnotatedAgent(MethodCalls calls, AnnotatedMethods methods) {
    this.calls = calls;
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
    AnnotatedMethod promote = methods.promote();
    if (promote == null) {
      ResourceAgent.super.promote(activation);
    } else {
      invoke(promote, activation);
    }
  }

  @Override
  public void demote() throws Exception {
    AnnotatedMethod demote = methods.demote();
    if (demote != null) {
      invoke(demote, current);
    }
  }

  @Override
  public boolean monitor() throws Exception {
    AnnotatedMethod check = methods.monitor();
    return check == null || !Boolean.FALSE.equals(invoke(check, current));
  }

  @Override
  public byte @Nullable [] migrateTo() throws Exception {
    AnnotatedMethod method = methods.migrateTo();
    return method == null ? null : (byte[]) invoke(method, current);
  }

  @Override
  public void migrateFrom(Activation activation, byte[] state) throws Exception {
    AnnotatedMethod method = methods.migrateFrom();
    current = activation;
    invoke(method == null ? methods.start() : method, activation, state);
  }

  @Override
  public void notified(Notification notification) throws Exception {
    AnnotatedMethod method = methods.notified();
    if (method != null) {
      invoke(method, current, notification);
    }
  }

  private @Nullable Object invoke(AnnotatedMethod method, @Nullable Activation activation)
      throws Exception {
    return invoke(method, activation, null);
  }

  private @Nullable Object invoke(
      AnnotatedMethod method, @Nullable Activation activation, @Nullable Object value)
      throws Exception {
    List<Class<?>> types = method.parameters();
    @Nullable Object[] arguments = new Object[types.size()];
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] = types.get(i) == Activation.class ? activation : value;
    }
    try {
      return calls.call(method, activation, arguments);
    } catch (Exception | Error e) {
      throw e;
    } catch (Throwable other) {
      throw new InvocationTargetException(other);
    }
  }
}
