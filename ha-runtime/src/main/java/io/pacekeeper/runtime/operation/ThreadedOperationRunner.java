package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.NodeObserver;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.api.internal.ActivationTimer;
import io.pacekeeper.api.internal.StoredText;
import io.pacekeeper.core.controller.AgentResult.Found;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.runtime.external.AgentFailure;
import io.pacekeeper.runtime.external.AgentHost;
import io.pacekeeper.runtime.lease.OperationWatchdog;
import io.pacekeeper.runtime.lease.Whereabouts;
import io.pacekeeper.runtime.log.LogContext;
import io.pacekeeper.runtime.log.SafeLog;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs operations on its own threads. Immediately before it calls the application's code, it checks
 * the node's lease against the clock, so that nothing starts after the lease has expired.
 */
public final class ThreadedOperationRunner implements OperationRunner {
  private static final SafeLog LOG = new SafeLog(ThreadedOperationRunner.class);

  private final LogContext log;
  private final OperationWatchdog watchdog;
  private final TaskThreads threads;
  private final ActiveResources shown;
  private final Observers observers;
  private final FailureTraces traces;
  private final SlowStopWarnings slowStops;
  private final NodeCheckpoints checkpoints;

  /** The resources that this node has code for, by id. */
  private final Map<String, Resource> resources = new ConcurrentHashMap<>();

  /** What may be active, from the order of its start until its stop has succeeded. */
  private final Map<String, ActiveResource> active = new ConcurrentHashMap<>();

  private final Map<Long, OperationCall> calls = new ConcurrentHashMap<>();

  private final ResourceWhereabouts whereabouts =
      new ResourceWhereabouts(active.keySet(), calls.values());

  /** How many characters the services of this node have published. */
  private final AtomicInteger published = new AtomicInteger();

  /** Runs external agents; null if this node cannot. */
  private volatile @Nullable AgentHost host;

  /**
   * An activation and its agent. The fields need no lock, because the operations that change them
   * never overlap. They are volatile, because the operations run on different threads.
   */
  private static final class ActiveResource {
    final LeasedActivation activation;

    /** The service in whose class this job is declared, or null. */
    final @Nullable String service;

    volatile @Nullable ResourceAgent agent;

    /** The permission to be promoted, or null. */
    volatile @Nullable LeasedActivation promotion;

    ActiveResource(LeasedActivation activation, @Nullable Resource code) {
      this.activation = activation;
      this.service = code == null ? null : code.definition().handling().service();
    }

    /** Returns the permission to be promoted if there is one, or else that to be active. */
    LeasedActivation latest() {
      return Objects.requireNonNullElse(promotion, activation);
    }
  }

  /**
   * Creates a runner.
   *
   * @param shown is told what is active, for the application
   * @param observers see each operation
   */
  public ThreadedOperationRunner(
      LogContext log,
      LeaseOptions lease,
      OperationWatchdog watchdog,
      TaskThreads threads,
      ActiveResources shown,
      Observers observers) {
    this.log = log;
    this.watchdog = watchdog;
    this.threads = threads;
    this.shown = shown;
    this.observers = observers;
    this.traces = new FailureTraces(LOG, log.cluster());
    this.slowStops = new SlowStopWarnings(log.cluster(), lease);
    this.checkpoints = new NodeCheckpoints(threads, this::checkpointsOf);
    OperationAnswers.load();
  }

  /** Adds a resource, or replaces one with the same id. */
  public void add(Resource resource) {
    if (resource.definition().agent() == null) {
      resources.put(resource.id(), resource);
    }
  }

  /** Sets what runs external agents. Without it, they all count as not installed. */
  public void use(@Nullable AgentHost agents) {
    host = agents;
  }

  /** Removes a resource. If it is active, the agent that started it still stops it. */
  public void remove(String resource) {
    resources.remove(resource);
    slowStops.forget(resource);
  }

  @Override
  public void run(Effect.RunOperation operation, Consumer<? super Input> mailbox) {
    OperationCall call = new OperationCall(operation);
    calls.put(operation.id(), call);
    whereabouts.begins(call);
    if (operation.callback() instanceof Callback.Probe) {
      active.remove(operation.resource()); // An earlier incarnation may have left it running.
    }
    if (activates(operation)) {
      // Created here, not on the operation's thread, so that a revocation finds it from now on.
      active.computeIfAbsent(
          operation.resource(),
          resource -> new ActiveResource(activation(operation, mailbox), resources.get(resource)));
    } else if (operation.operation() == Operation.PROMOTE) {
      ActiveResource promoted = active.get(operation.resource());
      if (promoted != null) {
        promoted.promotion = activation(operation, mailbox);
      }
    }
    threads.of(operation).execute(() -> answerLogged(call, mailbox));
  }

  private static boolean activates(Effect.RunOperation operation) {
    return operation.operation() == Operation.START
        || operation.callback() instanceof Callback.Probe;
  }

  private LeasedActivation activation(
      Effect.RunOperation granting, Consumer<? super Input> mailbox) {
    ActiveResource started = active.get(granting.resource());
    var own = checkpoints.of(granting, started == null ? null : started.activation, mailbox);
    // The tasks of a promotion are tasks of the start, too, so that the stop waits for them.
    ServiceTimer enclosing = started == null ? threads.timer() : started.activation.timer();
    Resource code = resources.get(granting.resource());
    boolean job = code != null && code.definition().handling().job();
    Function<Activation, ActivationTimer> timer =
        owner -> new ActivationTimer(enclosing, new TaskFailures(owner, traces, job));
    return new LeasedActivation(
        log, granting, watchdog, threads, timer, observers, published, own, mailbox);
  }

  @Override
  public void tell(Effect.OfCheckpoints news) {
    checkpoints.tell(news);
  }

  @Override
  public void tellJob(Effect.ToJob news) {
    ActiveResource job = active.get(news.resource());
    if (job != null && job.activation.token() == news.token()) {
      if (news instanceof Effect.RunPermitted && job.service != null) {
        // Shards have numbers in their names, so none is found: a run belongs to no single shard.
        ActiveResource service = active.get(job.service);
        job.activation.jobHost().runsFor(service == null ? null : service.latest().ownRuns());
      }
      job.activation.jobHost().tell(news);
    }
  }

  /** Lets checkpoints join the application's transactions, if the store can. */
  public void share(@Nullable SharedTransactions store) {
    checkpoints.share(store);
  }

  private @Nullable Checkpoints checkpointsOf(String instance) {
    ActiveResource one = active.get(instance);
    return one == null ? null : one.latest().checkpointsOrNull();
  }

  /** Returns what tells a halt where the resources are. */
  public Whereabouts whereabouts() {
    return whereabouts;
  }

  /** Ends the waits for saves of checkpoints. Call it when the loop has ended. */
  public void close() {
    checkpoints.close();
  }

  @Override
  public void interrupt(long id) {
    interrupt(new Effect.InterruptOperation(id));
  }

  @Override
  public void interrupt(Effect.InterruptOperation interruption) {
    OperationCall call = calls.get(interruption.id());
    if (call != null) {
      whereabouts.beforeInterrupt(call);
      Duration time = interruption.stopTimeout();
      call.interrupt(time == null ? null : threads.timer().nanoTime() + time.toNanos());
    }
  }

  @Override
  public void giveUp(long id) {
    OperationCall call = calls.remove(id);
    if (call != null) {
      threads.resizeBy(1);
      // The stop may end the wait, so the trace is taken first. The loop must not wait for a log.
      StackTraceElement[] trace = call.trace();
      threads.execute(() -> traces.hangs(call, trace));
    }
  }

  @Override
  public void askBegun(long id, Consumer<? super Input> mailbox) {
    OperationCall call = calls.get(id);
    if (call != null) {
      call.whenEntered(() -> mailbox.accept(new Input.OperationBegun(id)));
    }
  }

  /**
   * Reports the operations that will never return, because they have called {@code System.exit}.
   * They wait for the shutdown hooks, and one of these waits for this node.
   */
  public void reportExits(Consumer<? super Input> mailbox) {
    calls.forEach((id, call) -> {
      if (call.isExiting()) {
        mailbox.accept(new Input.OperationExits(id));
      }
    });
  }

  @Override
  public void ask(long question, Consumer<? super Input> mailbox) {
    threads.check(() -> mailbox.accept(new Input.ThreadsAnswered(question)));
  }

  @Override
  public void revoke(Effect.RevokeActivation revocation) {
    ActiveResource revoked = active.get(revocation.resource());
    if (revoked != null) {
      if (!revocation.onlyPromotion()) {
        revoke(revocation.resource(), revoked.activation, revocation.token());
      }
      revoke(revocation.resource(), revoked.promotion, revocation.token());
    }
  }

  private void revoke(String name, @Nullable LeasedActivation grant, long token) {
    if (grant != null && grant.token() == token) {
      grant.revoke();
      shown.ended(name);
    }
  }

  private void answerLogged(OperationCall call, Consumer<? super Input> mailbox) {
    Effect.RunOperation operation = call.operation();
    String resource = InstanceName.resource(operation.resource());
    try (LogContext.Saved saved = log.enter(resource, operation.grant().fencingToken())) {
      answer(call, mailbox);
    }
  }

  private void answer(OperationCall call, Consumer<? super Input> mailbox) {
    Effect.RunOperation operation = call.operation();
    Callback callback = operation.callback();
    // Observers would take a notification for a monitor.
    NodeObserver.Running running =
        callback != null && operation.operation() == Operation.MONITOR
            ? (outcome, error) -> {}
            : observers.begins(InstanceName.resource(operation.resource()), operation.operation());
    Input answer;
    Throwable thrown = null;
    try {
      answer = perform(call);
      traces.returned(call);
    } catch (AgentFailure e) {
      thrown = e;
      answer =
          new Input.OperationReturned(
              operation.id(), OperationAnswers.shortened(e.reason()), null, e.result());
    } catch (Throwable e) {
      thrown = e;
      traces.threw(call, e);
      whereabouts.threw(call, e);
      answer =
          new Input.OperationReturned(operation.id(), OperationAnswers.shortened(e.toString()));
    }
    if (callback instanceof Callback.Probe) {
      probed(operation, answer, mailbox);
    }
    if (calls.remove(operation.id()) == null) {
      threads.resizeBy(-1); // The call was given up.
    }
    if (answer != null) {
      mailbox.accept(answer);
    }
    running.ended(outcome(call, answer), thrown);
  }

  /** Shows the application what a probe has found, or forgets the activation if that is nothing. */
  private void probed(
      Effect.RunOperation probe, @Nullable Input answer, Consumer<? super Input> mailbox) {
    Found found =
        answer instanceof Input.OperationReturned result ? result.agent().found() : Found.STOPPED;
    ActiveResource probed = active.get(probe.resource());
    if (probed == null || !found.isPossiblyActive() || found == Found.UNKNOWN) {
      active.remove(probe.resource());
    } else if (found != Found.FAILED) {
      shown.started(probe.resource(), probed.activation);
      if (found.isPromoted()) {
        Effect.Grant grant = new Effect.Grant(Role.PROMOTED, probe.token(), true);
        // This operation is never run. It only describes the promotion that the probe has found.
        LeasedActivation promotion =
            activation(
                new Effect.RunOperation(
                    probe.id(),
                    Operation.PROMOTE,
                    probe.resource(),
                    grant,
                    probe.reason(),
                    /* callback= */ null,
                    /* external= */ null,
                    OperationDefinition.DEFAULT_TIMEOUT),
                mailbox);
        probed.promotion = promotion;
        shown.promoted(probe.resource(), probed.activation, promotion);
      }
    }
  }

  private static NodeObserver.Outcome outcome(OperationCall call, @Nullable Input answer) {
    if (call.isInterrupted()) {
      return NodeObserver.Outcome.INTERRUPTED;
    } else if (answer instanceof Input.OperationReturned returned) {
      return returned.failure() == null
          ? NodeObserver.Outcome.SUCCESS
          : NodeObserver.Outcome.FAILURE;
    }
    return NodeObserver.Outcome.REFUSED;
  }

  /** Returns the answer, or null if the JVM is being halted. */
  private @Nullable Input perform(OperationCall call) throws Exception {
    Effect.RunOperation operation = call.operation();
    if (!call.begin()) {
      return notBegun(operation);
    }
    ActiveResource known = active.get(operation.resource());
    if (known != null && known.agent instanceof ExternalCalls external) {
      external.prepare(operation);
    }
    if (operation.operation() != Operation.START && operation.operation() != Operation.PROMOTE) {
      call.enter(); // The other two may have to wait for the companion.
    }
    try {
      return switch (operation.operation()) {
        case START -> start(call, operation);
        case STOP -> stop(call, operation);
        case PROMOTE -> promote(call, operation);
        case DEMOTE -> demote(call, operation);
        case MONITOR -> monitor(operation);
      };
    } finally {
      call.end();
    }
  }

  /** Answers an operation that was interrupted before it began. */
  private Input notBegun(Effect.RunOperation operation) {
    if (isEnd(operation)) {
      return new Input.OperationReturned(
          operation.id(), "it did not begin in time because all operation threads were busy");
    }
    if (activates(operation)) {
      active.computeIfPresent(
          operation.resource(),
          (resource, starting) ->
              starting.activation.token() == operation.token() ? null : starting);
    }
    return new Input.OperationRefused(operation.id());
  }

  private @Nullable Input start(OperationCall call, Effect.RunOperation operation)
      throws Exception {
    String id = operation.resource();
    ActiveResource starting = active.get(id);
    if (starting == null
        || starting.agent != null
        || starting.activation.token() != operation.token()) {
      return new Input.OperationReturned(
          operation.id(), "an earlier activation has not been stopped on this node");
    }
    Supplier<ResourceAgent> code = code(operation, starting.activation);
    Permission permission = Permission.REFUSED;
    if (code != null && !starting.activation.isRevoked() && isGuarded(operation)) {
      permission = permission(operation);
      if (permission == Permission.GIVEN) {
        starting.activation.requireKnownCheckpoints();
        ResourceAgent agent = code.get();
        permission = permission(operation);
        if (permission == Permission.GIVEN) {
          starting.agent = agent;
          starting.activation.grantedIn(call);
          call.enter();
          if (operation.callback() instanceof Callback.MigrateFrom from) {
            agent.migrateFrom(starting.activation, Base64.getDecoder().decode(from.state()));
          } else {
            agent.start(starting.activation);
          }
          shown.started(id, starting.activation);
          return new Input.OperationReturned(operation.id(), null);
        }
      }
    }
    active.remove(id, starting);
    return permission.denial(operation);
  }

  /** Returns what creates the agent of an activation, or null if this node has no code for it. */
  private @Nullable Supplier<ResourceAgent> code(
      Effect.RunOperation operation, Activation activation) {
    AgentHost agents = host;
    if (operation.external() != null) {
      return agents == null ? null : () -> new ExternalCalls(agents, activation, operation);
    }
    Resource resource = resources.get(InstanceName.resource(operation.resource()));
    return resource == null ? null : resource::newAgent;
  }

  private @Nullable Input stop(OperationCall call, Effect.RunOperation operation) throws Exception {
    String id = operation.resource();
    ActiveResource stopping = active.get(id);
    if (stopping != null) {
      stopping.activation.beginStop(operation);
      LeasedActivation promotion = stopping.promotion;
      if (promotion != null) {
        promotion.revoke();
      }
      shown.ended(id);
      ResourceAgent agent = stopping.agent;
      if (agent != null) {
        Permission permission = permission(operation);
        if (permission != Permission.GIVEN) {
          return permission.denial(operation);
        }
        long began = threads.timer().nanoTime();
        stopping.latest().ownRuns().interruptAll();
        agent.stop();
        new TimerTasks(stopping.activation, call, observers.operations()).end();
        slowStops.stopped(operation, Duration.ofNanos(threads.timer().nanoTime() - began));
      }
      active.remove(id, stopping);
      Objects.requireNonNullElse(promotion, stopping.activation).ended();
    }
    return new Input.OperationReturned(operation.id(), null);
  }

  private @Nullable Input promote(OperationCall call, Effect.RunOperation operation)
      throws Exception {
    ActiveResource promoted = active.get(operation.resource());
    ResourceAgent agent = promoted == null ? null : promoted.agent;
    LeasedActivation promotion = promoted == null ? null : promoted.promotion;
    if (promoted == null
        || agent == null
        || promotion == null
        || promotion.token() != operation.token()) {
      return new Input.OperationReturned(operation.id(), "it is not active on this node");
    }
    Permission permission = Permission.REFUSED;
    if (!promotion.isRevoked() && isGuarded(operation)) {
      permission = permission(operation);
      if (permission == Permission.GIVEN) {
        promotion.requireKnownCheckpoints();
        promotion.grantedIn(call);
        call.enter();
        agent.promote(promotion);
        shown.promoted(operation.resource(), promoted.activation, promotion);
        return new Input.OperationReturned(operation.id(), null);
      }
    }
    return permission.denial(operation);
  }

  private @Nullable Input demote(OperationCall call, Effect.RunOperation operation)
      throws Exception {
    ActiveResource demoted = active.get(operation.resource());
    ResourceAgent agent = demoted == null ? null : demoted.agent;
    if (demoted != null && agent != null) {
      LeasedActivation promotion = demoted.promotion;
      if (promotion != null) {
        promotion.beginStop(operation);
        shown.ended(operation.resource());
      }
      Permission permission = permission(operation);
      if (permission != Permission.GIVEN) {
        return permission.denial(operation);
      }
      long began = threads.timer().nanoTime();
      if (promotion != null) {
        promotion.ownRuns().interruptAll();
      }
      agent.demote();
      if (promotion != null) {
        new TimerTasks(promotion, call, observers.operations()).end();
        demoted.promotion = null;
        promotion.ended();
      }
      slowStops.stopped(operation, Duration.ofNanos(threads.timer().nanoTime() - began));
    }
    return new Input.OperationReturned(operation.id(), null);
  }

  private @Nullable Input monitor(Effect.RunOperation operation) throws Exception {
    ActiveResource monitored = active.get(operation.resource());
    if (monitored != null && operation.callback() instanceof Callback.Probe) {
      Supplier<ResourceAgent> code = code(operation, monitored.activation);
      if (code == null) {
        return OperationAnswers.found(operation, Found.MISSING);
      }
      monitored.agent = code.get();
    }
    ResourceAgent agent = monitored == null ? null : monitored.agent;
    if (monitored == null || agent == null) {
      return new Input.OperationReturned(operation.id(), "it is not active on this node");
    }
    Permission permission = permission(operation);
    if (permission != Permission.GIVEN) {
      return permission.denial(operation);
    }
    if (agent instanceof ExternalCalls external) {
      return OperationAnswers.found(operation, external.run());
    }
    if (operation.callback() instanceof Callback.Notify notify) {
      agent.notified(notify.notification());
      return new Input.OperationReturned(operation.id(), null);
    }
    if (operation.callback() instanceof Callback.Trigger) {
      return OperationAnswers.requested(operation.id(), agent::trigger);
    }
    if (operation.callback() instanceof Callback.RunOpen open) {
      HostedJob job = monitored.activation.jobHost();
      return OperationAnswers.requested(operation.id(), () -> job.runOpen(open.dueTime()));
    }
    if (operation.callback() instanceof Callback.MigrateTo) {
      return OperationAnswers.handedOver(operation.id(), agent.migrateTo());
    }
    return new Input.OperationReturned(
        operation.id(), agent.monitor() ? null : "monitor " + StoredText.RETURNED_FALSE);
  }

  /** Waits for the companion if the resource may run only once. */
  private boolean isGuarded(Effect.RunOperation operation) throws InterruptedException {
    return !operation.grant().exclusive() || watchdog.awaitOuterWatchdog();
  }

  /** Checks the lease. The caller must use the permission immediately. */
  private Permission permission(Effect.RunOperation operation) {
    if (watchdog.isOver()) {
      watchdog.halt(
          "its lease was about to expire before the "
              + operation.operation().name().toLowerCase(Locale.ROOT)
              + " of "
              + operation.resource());
      return Permission.HALTED;
    }
    return watchdog.allows(operation.operation()) ? Permission.GIVEN : Permission.REFUSED;
  }

  private static boolean isEnd(Effect.RunOperation operation) {
    return operation.operation() == Operation.STOP || operation.operation() == Operation.DEMOTE;
  }

  /** Whether the application's code may be called. */
  private enum Permission {
    GIVEN,
    REFUSED,
    HALTED;

    @Nullable Input denial(Effect.RunOperation operation) {
      return this == HALTED ? null : new Input.OperationRefused(operation.id());
    }
  }
}
