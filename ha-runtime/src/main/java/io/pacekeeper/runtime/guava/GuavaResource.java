package io.pacekeeper.runtime.guava;

import com.google.common.util.concurrent.Service;
import com.google.common.util.concurrent.Service.State;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ActivationEndedException;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.runtime.log.SafeLog;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link Service} of Guava as a resource.
 *
 * <p>A failed stop halts the JVM. If a service fails after it was asked to stop, the node assumes
 * that the stop has failed, unless the stack trace shows otherwise. To avoid a needless halt:
 *
 * <ul>
 *   <li>If {@code stopAsync()} cancels the start of your {@code AbstractService}, call {@code
 *       notifyStopped()}, not {@code notifyFailed()}.
 *   <li>If {@code startUp()}, {@code run()} or {@code runOneIteration()} rethrows an exception from
 *       another thread, wrap it in a new exception, so that the stack trace shows your method.
 * </ul>
 *
 * <p>Normally, the node lets an {@code AbstractService} finish its start before it calls {@code
 * stopAsync()}. To be told of a stop during the start, override {@code doCancelStart()}. You need
 * that override even if your start only polls {@code state()}.
 *
 * <p>An exception of {@code run()} or {@code runOneIteration()} during the stop does no harm,
 * provided that Guava's warnings in {@code java.util.logging} are on, because only they show
 * whether {@code shutDown()} has thrown too.
 */
public final class GuavaResource {
  private static final SafeLog LOG = new SafeLog(GuavaResource.class);

  private GuavaResource() {}

  /**
   * Returns a builder of a resource that is active while a service runs. The resource has failed if
   * the service fails or ends by itself. Its stop has failed if the code that stops the service
   * throws. A monitor sees only the state of the service, so report a hang with {@link
   * Activation#failed}.
   *
   * @param id the id of the resource, unique in the cluster
   * @param services creates a new service for each activation, and does not start it
   */
  public static Resource.Builder of(
      String id, Function<? super Activation, ? extends Service> services) {
    Objects.requireNonNull(services, "services");
    return Resource.of(id, () -> new Agent(services));
  }

  /** Waits for a listener, because Guava's own waits ignore the interrupt of a timeout. */
  private static final class Agent implements ResourceAgent {
    private final Function<? super Activation, ? extends Service> services;
    private final CountDownLatch started = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean ran;
    private volatile boolean stopWanted;
    private volatile @Nullable Throwable failedWhileStopping;
    private volatile @Nullable Throwable failedStop;
    private @Nullable Service service;

    Agent(Function<? super Activation, ? extends Service> services) {
      this.services = services;
    }

    @Override
    public void start(Activation activation) throws InterruptedException {
      Service made =
          Objects.requireNonNull(
              services.apply(activation), "the function returned null instead of a service");
      made.addListener(new Changes(activation), Runnable::run);
      State state = made.state();
      if (state != State.TERMINATED && state != State.FAILED) {
        service = made;
      }
      if (state != State.NEW) {
        throw new IllegalStateException(
            made
                + " was started before: create a new service for each activation, and do not start it");
      }
      made.startAsync();
      started.await();
      if (!ran) {
        Throwable cause = made.state() == State.FAILED ? made.failureCause() : null;
        throw new IllegalStateException(
            made + " has not started" + (cause == null ? "" : ": " + cause), cause);
      }
    }

    @Override
    public void stop() throws InterruptedException {
      if (service != null) {
        awaitEnd(service);
        if (failedStop != null) {
          throw new IllegalStateException(service + " has not stopped: " + failedStop, failedStop);
        }
      }
    }

    private void awaitEnd(Service stopping) throws InterruptedException {
      try (FailedWork work = FailedWork.watch(stopping)) {
        stopWanted = true;
        if (stopping.state() != State.STARTING || !LateStart.isAwaited(stopping)) {
          stopping.stopAsync();
        }
        ended.await();
        Throwable failure = failedWhileStopping;
        failedWhileStopping = null;
        if (failure != null) {
          failedStop = work.ofTheStop(failure);
          if (failedStop == null && !(failure instanceof ActivationEndedException)) {
            LOG.warn("The work of {} threw while it stopped", stopping, failure);
          }
        }
      }
    }

    @Override
    public boolean monitor() {
      return service != null && service.isRunning();
    }

    /** The node ignores what this reports after it has ordered the stop. */
    private final class Changes extends Service.Listener {
      private final Activation activation;

      Changes(Activation activation) {
        this.activation = activation;
      }

      @Override
      public void running() {
        ran = true;
        started.countDown();
        if (stopWanted && service != null) {
          service.stopAsync();
        }
      }

      @Override
      public void terminated(State from) {
        end("it ended before it was stopped");
      }

      @Override
      public void failed(State from, Throwable failure) {
        if (from == State.STOPPING && (ran || !LateStart.threw(failure))) {
          failedWhileStopping = failure;
        }
        end("it threw " + failure);
      }

      private void end(String reason) {
        started.countDown();
        ended.countDown();
        if (ran) {
          activation.failed(reason);
        }
      }
    }
  }
}
