package io.pacekeeper.runtime.annotation;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Notification;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.internal.ActivationTimer;
import io.pacekeeper.api.internal.MethodStage;
import io.pacekeeper.api.internal.StageHost;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Calls the annotated methods of an object. All activations of the resource share the object.
 *
 * <p>If a method returns a {@code CompletionStage}, its operation lasts until that stage completes.
 * There are two exceptions at a timeout. A monitor's stage is abandoned, which is safe because a
 * monitor changes nothing. A notification's stage is kept, and later operations wait for it.
 */
final class AnnotatedAgent implements ResourceAgent {
  private final MethodCalls calls;
  private final AnnotatedMethods methods;

  /** The activation, after the start. Volatile because operations run on different threads. */
  private volatile @Nullable Activation current;

  /**
   * The {@code CompletionStage} of the last notification. If the notification times out, the
   * service keeps running, and the stage may still be incomplete. So the next notification,
   * promotion or stop waits for this stage.
   */
  private volatile @Nullable MethodStage notifying;

  AnnotatedAgent(MethodCalls calls, AnnotatedMethods methods) {
    this.calls = calls;
    this.methods = methods;
  }

  @Override
  public void start(Activation activation) throws Exception {
    current = activation;
    begin(methods.start(), methods.stop(), activation, null);
  }

  @Override
  public void stop() throws Exception {
    MethodStage open = notifying;
    boolean outlasts = open != null && open.isOpen();
    end(methods.stop());
    if (open != null && outlasts) {
      // A notification was still in progress, and the stop above should make it give up. Wait for
      // it, and then stop again to close anything that it has opened in the meantime.
      open.awaitUninterruptibly();
      end(methods.stop());
    }
  }

  @Override
  public void promote(Activation activation) throws Exception {
    AnnotatedMethod promote = methods.promote();
    if (promote == null) {
      ResourceAgent.super.promote(activation);
    } else {
      awaitNotification();
      begin(promote, Objects.requireNonNull(methods.demote()), activation, null);
    }
  }

  @Override
  public void demote() throws Exception {
    AnnotatedMethod demote = methods.demote();
    if (demote != null) {
      end(demote);
    }
  }

  @Override
  public boolean monitor() throws Exception {
    AnnotatedMethod check = methods.monitor();
    if (check == null) {
      return true;
    }
    Object result = invoke(check, current, null);
    MethodStage stage = stageOf(check, result);
    if (stage != null) {
      stage.await();
      result = resultOf(stage);
    }
    if (check.returnsStage() && result == null) {
      throw new IllegalStateException(
          check + ", but has answered with null, as an empty Mono does: answer true or false");
    }
    return !Boolean.FALSE.equals(result);
  }

  @Override
  public byte @Nullable [] migrateTo() throws Exception {
    AnnotatedMethod method = methods.migrateTo();
    return method == null ? null : (byte[]) invoke(method, current, null);
  }

  @Override
  public void migrateFrom(Activation activation, byte[] state) throws Exception {
    AnnotatedMethod method = methods.migrateFrom();
    current = activation;
    begin(method == null ? methods.start() : method, methods.stop(), activation, state);
  }

  @Override
  public void notified(Notification notification) throws Exception {
    AnnotatedMethod method = methods.notified();
    if (method != null) {
      awaitNotification();
      MethodStage stage = stageOf(method, invoke(method, current, notification));
      notifying = stage;
      if (stage != null) {
        stage.await();
        resultOf(stage);
      }
    }
  }

  /**
   * Waits for the {@code CompletionStage} of the previous notification, so that its work cannot
   * finish late and undo a newer notification or a promotion.
   */
  private void awaitNotification() throws InterruptedException {
    MethodStage open = notifying;
    if (open != null) {
      open.await();
    }
  }

  /** Calls the start or promote method, and waits for any {@code CompletionStage} it returns. */
  private void begin(
      AnnotatedMethod method, AnnotatedMethod end, Activation granted, @Nullable Object value)
      throws Exception {
    MethodStage stage = stageOf(method, invoke(method, granted, value));
    if (stage == null) {
      return;
    }
    if (!completesUninterrupted(stage, granted)) {
      new InterruptedStage(method, end, stage, granted).finish(() -> end(end));
      // After the interrupt, the activation was ended and the service may have been stopped. So the
      // operation fails even if its CompletionStage has succeeded in the meantime.
      Throwable failure = stage.failure();
      throw (InterruptedException)
          new InterruptedException(
                  "the stage of %s was still open, and has %s since"
                      .formatted(method.name(), failure == null ? "succeeded" : "failed"))
              .initCause(failure);
    }
    resultOf(stage);
  }

  private static boolean completesUninterrupted(MethodStage stage, Activation granted) {
    if (stage.isOpen() && granted instanceof StageHost host && host.wasInterrupted()) {
      return false;
    }
    try {
      stage.await();
      return true;
    } catch (InterruptedException e) {
      return false;
    }
  }

  /** Calls the stop or demote method, and waits for any {@code CompletionStage} it returns. */
  private void end(AnnotatedMethod method) throws Exception {
    MethodStage stage = stageOf(method, invoke(method, current, null));
    if (stage != null) {
      stage.awaitUninterruptibly();
      resultOf(stage);
    }
  }

  private @Nullable MethodStage stageOf(AnnotatedMethod method, @Nullable Object result) {
    if (!(result instanceof CompletionStage<?> stage)) {
      return null;
    }
    // A user's unit test may pass a fake activation, which has no timer.
    Activation own = current;
    return new MethodStage(
        method.method(), stage, own instanceof StageHost ? ActivationTimer.ofNode(own) : null);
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
    } catch (Throwable e) {
      throw asException(e);
    }
  }

  private static @Nullable Object resultOf(MethodStage stage) throws Exception {
    try {
      return stage.result();
    } catch (Throwable e) {
      throw asException(e);
    }
  }

  private static Exception asException(Throwable thrown) {
    if (thrown instanceof Error error) {
      throw error;
    }
    return thrown instanceof Exception plain ? plain : new InvocationTargetException(thrown);
  }
}
