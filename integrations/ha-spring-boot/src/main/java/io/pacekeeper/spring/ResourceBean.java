package io.pacekeeper.spring;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.annotation.MigrateFrom;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.runtime.annotation.AnnotatedMethod;
import io.pacekeeper.runtime.annotation.AnnotatedResource;
import io.pacekeeper.runtime.annotation.MethodCalls;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A bean as a resource. All calls of an activation go to the object that was started. */
final class ResourceBean {
  private static final Logger LOG = LoggerFactory.getLogger(ResourceBean.class);

  private final AnnotatedResource annotated;
  private final @Nullable Supplier<AdvisedBean> scope;
  private final Map<Calls, Activation> active = new ConcurrentHashMap<>();
  private final Set<AnnotatedMethod> skipped = ConcurrentHashMap.newKeySet();
  private volatile AdvisedBean latest;

  /**
   * Creates the resource of a bean.
   *
   * @param scope returns the object for the next start, or is null if that is always the same
   */
  ResourceBean(
      AnnotatedResource annotated, AdvisedBean bean, @Nullable Supplier<AdvisedBean> scope) {
    this.annotated = annotated;
    this.latest = bean;
    this.scope = scope;
  }

  Resource resource() {
    return annotated.calledThrough(Calls::new);
  }

  /** Has the cluster restart the resource if it is active on an object that Spring destroys. */
  void destroying(Object object) {
    active.forEach(
        (calls, activation) -> {
          if (calls.bean.target() == object) {
            activation.failed("Spring has destroyed the bean");
          }
        });
  }

  private final class Calls implements MethodCalls {
    /** If the scope cannot create an object for a start, the stop goes to the former one. */
    private volatile AdvisedBean bean = latest;

    @Override
    public @Nullable Object call(
        AnnotatedMethod method, @Nullable Activation activation, @Nullable Object[] arguments)
        throws Throwable {
      if (method.annotation() == Start.class || method.annotation() == MigrateFrom.class) {
        begin(activation);
      } else if (method.annotation() == Stop.class) {
        active.remove(this);
      }
      MethodCalls direct = MethodCalls.to(bean.target());
      AdvisedBean.Body real = given -> direct.call(method, activation, given);
      return method.changesState()
          ? ProvenCall.run(bean, method, arguments, real)
          : observe(method, arguments, real);
    }

    private void begin(@Nullable Activation activation) {
      if (scope != null) {
        bean = scope.get();
        latest = bean;
      }
      if (activation != null) {
        active.put(this, activation);
      }
    }

    /**
     * Advice may answer for a monitor or a notification, because nothing runs twice then. If it
     * gives no answer, the last call of the real method counts.
     */
    private @Nullable Object observe(
        AnnotatedMethod method, @Nullable Object[] arguments, AdvisedBean.Body real)
        throws Throwable {
      AtomicReference<@Nullable Outcome> last = new AtomicReference<>();
      Object answer =
          bean.call(
              method,
              arguments,
              given -> {
                try {
                  Object result = real.run(given);
                  last.set(new Outcome(result, null));
                  return result;
                } catch (Throwable e) {
                  last.set(new Outcome(null, e));
                  throw e;
                }
              });
      Outcome outcome = last.get();
      boolean needsResult = method.result() == boolean.class;
      if (!(needsResult && answer instanceof Boolean)) {
        if (outcome != null) {
          return outcome.get();
        }
        if (needsResult) {
          throw new IllegalStateException(
              method
                  + ", but its advice has returned without a result: take the method out of that advice");
        }
      }
      if ((outcome == null || outcome.thrown != null) && skipped.add(method)) {
        LOG.warn(
            "{}, but its advice has answered in its place, so a failure can go unnoticed: take the"
                + " method out of that advice",
            method);
      }
      return answer;
    }
  }

  private record Outcome(@Nullable Object result, @Nullable Throwable thrown) {
    @Nullable Object get() throws Throwable {
      if (thrown != null) {
        throw thrown;
      }
      return result;
    }
  }
}
