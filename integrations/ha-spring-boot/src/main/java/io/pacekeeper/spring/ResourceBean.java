package io.pacekeeper.spring;

import io.micrometer.observation.ObservationRegistry;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.annotation.Demote;
import io.pacekeeper.api.annotation.MigrateFrom;
import io.pacekeeper.api.annotation.MigrateTo;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Promote;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.api.internal.MethodResults;
import io.pacekeeper.runtime.annotation.AnnotatedMethod;
import io.pacekeeper.runtime.annotation.AnnotatedResource;
import io.pacekeeper.runtime.annotation.MethodCalls;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A bean as a resource. All calls of an activation go to the object that was started. */
final class ResourceBean {
  private static final Logger LOG = LoggerFactory.getLogger(ResourceBean.class);

  /** When the lease ends, the method and the stops of other services need most of the time. */
  private static final int SHARE_OF_BUDGET = 4;

  private final AnnotatedResource annotated;
  private final @Nullable Supplier<AdvisedBean> scope;
  private final ObservationRegistry observations;
  private final Map<Calls, Activation> active = new ConcurrentHashMap<>();
  private final Set<AnnotatedMethod> skipped = ConcurrentHashMap.newKeySet();
  private volatile AdvisedBean latest;

  /**
   * Creates the resource of a bean.
   *
   * @param scope returns the object for the next start, or is null if that is always the same
   */
  ResourceBean(
      AnnotatedResource annotated,
      AdvisedBean bean,
      @Nullable Supplier<AdvisedBean> scope,
      ObservationRegistry observations) {
    this.observations = observations;
    this.annotated = annotated;
    this.latest = bean;
    this.scope = scope;
  }

  Resource resource() {
    return annotated.calledThrough(Calls::new);
  }

  /** Has the cluster restart the resource if it is active on an object that Spring destroys. */
  @SuppressWarnings("ReferenceEquality") // It must be the same object.
  void destroying(Object object) {
    active.forEach((calls, activation) -> {
      if (calls.bean.target() == object) {
        activation.failed("Spring has destroyed the bean");
      }
    });
  }

  private final class Calls implements MethodCalls {
    private final Phase started = new Phase();
    private final Phase promoted = new Phase();
    private volatile AdvisedBean bean = latest;

    @Override
    public @Nullable Object call(
        AnnotatedMethod method, @Nullable Activation activation, @Nullable Object[] arguments)
        throws Throwable {
      Class<?> kind = method.annotation();
      Phase phase = kind == Promote.class || kind == Demote.class ? promoted : started;
      if (method.begins()) {
        phase.permission = activation;
        phase.neverBegan = true;
      }
      if (kind == Start.class || kind == MigrateFrom.class) {
        begin(activation);
      } else if (kind == Stop.class) {
        active.remove(this);
      }
      MethodCalls direct = MethodCalls.to(bean.target());
      AdvisedBean.Body real =
          given -> {
            if (method.begins()) {
              phase.neverBegan = false;
            }
            return direct.call(method, activation, given);
          };
      if (kind == Stop.class || kind == Demote.class) {
        return phase.neverBegan ? null : end(phase, method, activation, arguments, real);
      }
      // The end of the lease interrupts every other operation.
      AdviceThread advice =
          new AdviceThread(
              bean,
              method,
              activation,
              observations,
              waited -> kind == MigrateTo.class && phase.isForcedToEnd());
      return method.changesState()
          ? ProvenCall.run(advice, method, arguments, real)
          : observe(advice, method, arguments, real);
    }

    /** A failed stop halts the JVM, so advice must not keep the method from running. */
    private @Nullable Object end(
        Phase phase,
        AnnotatedMethod method,
        @Nullable Activation activation,
        @Nullable Object[] arguments,
        AdvisedBean.Body real)
        throws Throwable {
      AdviceThread advice =
          new AdviceThread(bean, method, activation, observations, phase::hasWaitedEnough);
      try {
        return ProvenCall.run(advice, method, arguments, real);
      } catch (Throwable e) {
        if (advice.hasReached()) {
          throw e;
        }
        LOG.warn(
            "{}, and runs without its advice, which has not got as far as the method", method, e);
        return real.run(arguments);
      }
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
        AdviceThread advice,
        AnnotatedMethod method,
        @Nullable Object[] arguments,
        AdvisedBean.Body real)
        throws Throwable {
      AdvisedBean.Body guarded = advice.guard(real);
      AtomicReference<@Nullable Outcome> last = new AtomicReference<>();
      Object answer =
          advice.call(
              arguments,
              given -> {
                try {
                  Object result = guarded.run(given);
                  last.set(new Outcome(result, null));
                  return result;
                } catch (Throwable e) {
                  last.set(new Outcome(null, e));
                  throw e;
                }
              });
      Outcome outcome = last.get();
      boolean needsResult =
          method.annotation() == Monitor.class && !MethodResults.isVoid(method.result());
      if (!(needsResult && (answer instanceof Boolean || answer instanceof CompletionStage))) {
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

  /** The time from a start to its stop, or from a promotion to its demotion. */
  private static final class Phase {
    volatile @Nullable Activation permission;

    /** Whether the call that begins it has not reached its method, so there is nothing to end. */
    volatile boolean neverBegan;

    boolean isForcedToEnd() {
      Activation own = permission;
      return own != null && own.untilForcedStop().isZero();
    }

    /** Returns whether the method that ends it needs the time that is left. */
    boolean hasWaitedEnough(Duration waited) {
      Duration left =
          Optional.ofNullable(permission)
              .flatMap(Activation::stopTimeLeft)
              // What may outlive the lease has no budget.
              .filter(time -> !time.isZero())
              .orElse(OperationDefinition.DEFAULT_TIMEOUT.minus(waited));
      return waited.multipliedBy(isForcedToEnd() ? SHARE_OF_BUDGET : 1).compareTo(left) >= 0;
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
