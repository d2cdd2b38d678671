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
import java.util.concurrent.atomic.AtomicBoolean;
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

    /** Advice may answer for a monitor or a notification, because nothing runs twice then. */
    private @Nullable Object observe(
        AnnotatedMethod method, @Nullable Object[] arguments, AdvisedBean.Body real)
        throws Throwable {
      AtomicBoolean ended = new AtomicBoolean();
      Object answer =
          bean.call(
              method,
              arguments,
              given -> {
                Object result = real.run(given);
                ended.set(true);
                return result;
              });
      if (!ended.get() && skipped.add(method)) {
        LOG.warn(
            "{}, but its advice has answered in its place, so a failure can go unnoticed: take the"
                + " method out of that advice",
            method);
      }
      return answer;
    }
  }
}
