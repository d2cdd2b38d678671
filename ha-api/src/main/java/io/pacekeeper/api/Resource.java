package io.pacekeeper.api;

import io.pacekeeper.api.internal.InvalidDefinitionException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A service that the cluster keeps active: its definition, and the code that runs it on this node.
 *
 * <pre>{@code
 * Resource ledger =
 *     Resource.whileOpen(
 *             "ledger", activation -> new Ledger(activation.fencingToken()), Ledger::works)
 *         .monitor(Duration.ofSeconds(10), Duration.ofSeconds(5))
 *         .prefers("node1", 100)
 *         .build();
 * }</pre>
 *
 * <p>Or annotate a class with {@link io.pacekeeper.api.annotation.HaResource}.
 */
public final class Resource {
  @SuppressWarnings("UnnecessaryLambda") // Its identity is the mark.
  private static final Supplier<ResourceAgent> TURNED_OFF =
      () -> {
        throw new IllegalStateException("a job that is turned off has no agent");
      };

  /** A check that nothing calls would be as misleading as a monitor that checks nothing. */
  private static final MonitorDefinition MONITOR_OF_A_CHECK =
      new MonitorDefinition(
          Duration.ofSeconds(10), OperationDefinition.DEFAULT_TIMEOUT, OnFail.RESTART);

  private final ResourceDefinition definition;
  private final Supplier<? extends ResourceAgent> agents;
  private final boolean checkpoints;
  private final boolean transactions;

  private Resource(
      ResourceDefinition definition,
      Supplier<? extends ResourceAgent> agents,
      boolean checkpoints,
      boolean transactions) {
    this.definition = Objects.requireNonNull(definition, "definition");
    this.agents = Objects.requireNonNull(agents, "agents");
    this.checkpoints = checkpoints;
    this.transactions = transactions;
    if (checkpoints) {
      CheckpointOwner.require(definition);
    }
  }

  /** Opens a resource that is active until it is closed. */
  @FunctionalInterface
  public interface Opener {
    /**
     * Starts the resource.
     *
     * @return the object whose {@code close} method stops the resource
     * @throws Exception if the resource could not be started; the opener must then leave nothing
     *     open
     */
    AutoCloseable open(Activation activation) throws Exception;
  }

  /**
   * Like {@link Opener}, but keeps the type of the object for a {@link Check}.
   *
   * @param <T> the type of the opened object
   */
  @FunctionalInterface
  public interface TypedOpener<T extends AutoCloseable> {
    /** See {@link Opener#open}. */
    T open(Activation activation) throws Exception;
  }

  /**
   * What the monitor of a resource calls: every 10 seconds with a timeout of 20 seconds, unless the
   * builder gets a {@linkplain Builder#monitor(Duration, Duration) monitor}.
   *
   * <p>A check must only read, and share no lock with the stop, which may begin while a check
   * hangs.
   *
   * @param <T> what the check looks at
   */
  @FunctionalInterface
  public interface Check<T> {
    /**
     * Returns whether the active resource works.
     *
     * @throws Exception if the resource does not work, or if that is not known
     */
    boolean works(T subject) throws Exception;
  }

  /** Creates the agents of {@code whileOpen} without a check. Its type is the mark. */
  private record Unchecked(Opener opener) implements Supplier<ResourceAgent> {
    @Override
    public ResourceAgent get() {
      return new OpenedAgent<AutoCloseable>(opener::open, opened -> true);
    }
  }

  /** The body of a resource that is active while the body runs. */
  @FunctionalInterface
  public interface Body {
    /**
     * Runs until the thread is interrupted. The resource has failed if this method returns or
     * throws before that, unless it has called {@link Activation#release}.
     *
     * @throws Exception for any reason
     */
    void run(Activation activation) throws Exception;
  }

  /**
   * Returns a builder of a resource that an agent starts and stops.
   *
   * @param id the id of the resource, unique in the cluster
   * @param agents creates a new agent for each activation
   */
  public static Builder of(String id, Supplier<? extends ResourceAgent> agents) {
    return new Builder(id, agents);
  }

  /**
   * Returns a builder of a resource that runs on the host, outside the JVM. This needs {@code
   * ha-agents}.
   *
   * @throws IllegalArgumentException if a required parameter of the agent is missing
   */
  public static Builder of(String id, ExternalAgent agent) {
    Builder builder =
        new Builder(
            id,
            () -> {
              throw new IllegalStateException(
                  id + " has no Java agent: a node runs " + agent.name());
            });
    builder.handling =
        builder.handling.withAgent(new AgentDefinition(agent.name(), agent.parameters()));
    return builder;
  }

  /** Returns a resource with this definition that an agent starts and stops. */
  public static Resource of(
      ResourceDefinition definition, Supplier<? extends ResourceAgent> agents) {
    return new Resource(definition, agents, false, false);
  }

  /**
   * Returns a builder of a resource that is started by opening an object and stopped by closing it.
   * To monitor the resource, use {@link #whileOpen(String, TypedOpener, Check)} instead.
   */
  public static Builder whileOpen(String id, Opener opener) {
    Objects.requireNonNull(opener, "opener");
    return new Builder(id, new Unchecked(opener));
  }

  /** Like {@link #whileOpen(String, Opener)}, with a monitor that checks the opened object. */
  public static <T extends AutoCloseable> Builder whileOpen(
      String id, TypedOpener<T> opener, Check<? super T> check) {
    Objects.requireNonNull(opener, "opener");
    Objects.requireNonNull(check, "check");
    return new Builder(id, () -> new OpenedAgent<T>(opener, check)).checked();
  }

  /**
   * Returns a builder of a resource that is active while its body runs, on a thread of its own. To
   * stop the resource, Pacekeeper interrupts the thread and waits until the body has returned.
   *
   * <p>When {@link Activation#isValid} or {@link Activation#requireValid} first tells the body's
   * thread of the end, that interrupt is cleared, so that the body can flush and close its files.
   * If the body still runs 2.5 seconds after the stop began, a cleared interrupt comes again. The
   * log warns of what the body throws while it stops.
   *
   * <p>A monitor notices a body that hangs only with {@linkplain #whileRunning(String, Body, Check)
   * a check}.
   */
  public static Builder whileRunning(String id, Body body) {
    Objects.requireNonNull(body, "body");
    return new Builder(id, () -> new RunningAgent(body, activation -> true));
  }

  /** Like {@link #whileRunning(String, Body)}, for a body that does not need the activation. */
  public static Builder whileRunning(String id, Runnable body) {
    Objects.requireNonNull(body, "body");
    return whileRunning(id, activation -> body.run());
  }

  /**
   * Like {@link #whileRunning(String, Body)}, with a monitor that calls a check. The check gets the
   * body's activation, and runs on another thread. It must also pass while the body is still
   * starting.
   */
  public static Builder whileRunning(String id, Body body, Check<? super Activation> check) {
    Objects.requireNonNull(body, "body");
    Objects.requireNonNull(check, "check");
    return new Builder(id, () -> new RunningAgent(body, check)).checked();
  }

  /**
   * Like {@link #whileRunning(String, Body, Check)}, for a body that does not need the activation.
   */
  public static Builder whileRunning(String id, Runnable body, Check<? super Activation> check) {
    Objects.requireNonNull(body, "body");
    return whileRunning(id, activation -> body.run(), check);
  }

  /**
   * Returns a placeholder for a job that is turned off. A node neither declares nor runs the job,
   * but reports it as turned off, so that the cluster counts no missed runs for that time. A
   * resource with the same id replaces the placeholder.
   */
  public static Resource turnedOffJob(String id) {
    return new Builder(id, TURNED_OFF).build();
  }

  /**
   * Returns whether this is the placeholder for {@linkplain #turnedOffJob a job that is turned
   * off}.
   */
  public boolean isTurnedOff() {
    return agents.equals(TURNED_OFF);
  }

  /** Returns the id of the resource. */
  public String id() {
    return definition.id();
  }

  /** Returns the definition, which the cluster stores. */
  public ResourceDefinition definition() {
    return definition;
  }

  /**
   * Returns whether the resource keeps {@link Checkpoints}. This setting is not part of its
   * definition.
   */
  public boolean hasCheckpoints() {
    return checkpoints;
  }

  /** Returns this resource with or without {@linkplain Builder#checkpoints checkpoints}. */
  public Resource withCheckpoints(boolean value) {
    return new Resource(definition, agents, value, value && transactions);
  }

  /** Returns whether the resource needs a store that supports {@link Checkpoints#in}. */
  public boolean needsTransactions() {
    return transactions;
  }

  /**
   * Returns a copy that keeps checkpoints, and needs a store that supports {@link Checkpoints#in}.
   * A node on any other store refuses the copy.
   */
  public Resource withTransactions() {
    return new Resource(definition, agents, true, true);
  }

  /** Returns a new agent for one activation. */
  public ResourceAgent newAgent() {
    return Objects.requireNonNull(
        agents.get(), () -> "the supplier of " + id() + " returned null instead of an agent");
  }

  @Override
  public String toString() {
    return "resource " + id();
  }

  /** Builds a {@link Resource}. Every setting has a default. */
  public static final class Builder {
    private final String id;
    private final Supplier<? extends ResourceAgent> agents;
    private int priority;
    private int stickiness = 1;
    private TargetRole targetRole = TargetRole.STARTED;
    private boolean managed = true;
    private boolean maintenance;
    private Requires requires = Requires.FENCING;
    private int migrationThreshold;
    private @Nullable Duration failureTimeout;
    private OperationDefinition start = OperationDefinition.DEFAULT_START;
    private OperationDefinition stop = OperationDefinition.DEFAULT_STOP;
    private final List<MonitorDefinition> monitors = new ArrayList<>();
    private final List<LocationConstraint> locations = new ArrayList<>();
    private final List<ColocationConstraint> colocations = new ArrayList<>();
    private final List<OrderConstraint> orders = new ArrayList<>();
    private final TreeMap<String, Integer> utilization = new TreeMap<>();
    private final List<TicketConstraint> tickets = new ArrayList<>();
    private ResourceHandling handling = ResourceHandling.DEFAULTS;
    private boolean allowUnhealthyNodes;
    private boolean checkpoints;
    private boolean checked;
    private @Nullable GroupMembership group;
    private @Nullable ClonePolicy clone;

    private Builder(String id, Supplier<? extends ResourceAgent> agents) {
      this.id = Names.requireValid("resource", id);
      this.agents = Objects.requireNonNull(agents, "agents");
    }

    private Builder checked() {
      checked = true;
      return this;
    }

    /** Sets the priority. Resources with a higher priority are placed first. Default 0. */
    public Builder priority(int value) {
      priority = value;
      return this;
    }

    /** Sets how strongly the resource prefers to stay on its node, as a score. Default 1. */
    public Builder stickiness(int value) {
      stickiness = value;
      return this;
    }

    /** Sets whether the resource is kept active or stopped. Default {@link TargetRole#STARTED}. */
    public Builder targetRole(TargetRole value) {
      targetRole = value;
      return this;
    }

    /** Sets whether the cluster may start and stop the resource. Default true. */
    public Builder managed(boolean value) {
      managed = value;
      return this;
    }

    /** Sets whether it is in maintenance: not started, stopped or monitored. Default false. */
    public Builder maintenance(boolean value) {
      maintenance = value;
      return this;
    }

    /** Sets the condition for a start. Default {@link Requires#FENCING}. */
    public Builder requires(Requires value) {
      requires = value;
      return this;
    }

    /**
     * Sets the number of failures after which the resource is banned from a node. With the default
     * 0, and no failure timeout, the third failure moves a Java service, but bans no node for good.
     */
    public Builder migrationThreshold(int value) {
      migrationThreshold = value;
      return this;
    }

    /**
     * Sets how long after the last failure the failures on a node are forgotten; zero for never. By
     * default, a Java service that no node could start is tried again, and its failures are
     * forgotten after five minutes.
     */
    public Builder failureTimeout(Duration value) {
      failureTimeout = Objects.requireNonNull(value, "failureTimeout");
      return this;
    }

    /** Sets a start's timeout and what follows a failure. Default 20 s, {@link OnFail#RESTART}. */
    public Builder start(Duration timeout, OnFail onFail) {
      start = named("start", () -> new OperationDefinition(timeout, onFail));
      return this;
    }

    /** Sets only the timeout of a start. Default 20 seconds. */
    public Builder startTimeout(Duration timeout) {
      return start(timeout, start.onFail());
    }

    /** Sets a stop's timeout and what follows a failure. Default 20 s, {@link OnFail#FENCE}. */
    public Builder stop(Duration timeout, OnFail onFail) {
      stop = named("stop", () -> new OperationDefinition(timeout, onFail));
      return this;
    }

    /**
     * Declares that this resource's stop may take long, because it waits for work to finish. The
     * stop must still abort that work when {@link Activation#untilForcedStop} reaches zero.
     *
     * <p>This setting has two effects:
     *
     * <ul>
     *   <li>The stop does not count against {@code operationThreads}, the node's limit on
     *       concurrent stops.
     *   <li>The node does not warn if a stop or demotion takes longer than the stop budget, which
     *       is the time reserved for stops at the end of a lease.
     * </ul>
     */
    public Builder longStop() {
      handling = handling.withLongStop(true);
      return this;
    }

    /**
     * Marks the resource as a job, which implies {@link #longStop}. The builder of {@code ha-jobs}
     * calls this method; do not call it for a service.
     */
    public Builder job() {
      handling = handling.asJob();
      return this;
    }

    /**
     * Marks the resource as a {@linkplain #job job} that belongs to a service. The job follows the
     * service and never makes it move. Removing the service from a node also removes the job.
     */
    public Builder jobOf(String service) {
      Names.requireValid("resource", service);
      handling = handling.asJobOf(service);
      return this;
    }

    /** Sets only the timeout of a stop. Default 20 seconds. */
    public Builder stopTimeout(Duration timeout) {
      return stop(timeout, stop.onFail());
    }

    /**
     * Adds a recurring monitor, which calls the {@link Check} or {@link ResourceAgent#monitor}. If
     * it fails, the resource is restarted. By default only a resource with a check has a monitor.
     */
    public Builder monitor(Duration interval, Duration timeout) {
      return monitor(interval, timeout, OnFail.RESTART);
    }

    /** Adds a recurring monitor, and sets what the cluster does if it fails. */
    public Builder monitor(Duration interval, Duration timeout, OnFail onFail) {
      return monitor(interval, timeout, onFail, Role.STARTED);
    }

    /** Adds a recurring monitor of instances with a role. See {@link MonitorDefinition}. */
    public Builder monitor(Duration interval, Duration timeout, OnFail onFail, Role role) {
      monitors.add(named("monitor", () -> new MonitorDefinition(interval, timeout, onFail, role)));
      return this;
    }

    /**
     * Adds the resource to a group. The members of a group run on the same node, start in the order
     * of their positions, and stop in the reverse order. To clone the group, call {@link #cloned}
     * for each member.
     */
    public Builder group(String name, int position) {
      group = named("group", () -> new GroupMembership(name, position));
      return this;
    }

    /**
     * Runs the resource on several nodes at once, by default one instance on every node.
     *
     * @param settings changes the defaults, as in {@code cloned(clone -> clone.max(3))}
     */
    public Builder cloned(Consumer<? super ClonePolicy.Builder> settings) {
      return cloned("cloned", settings, false);
    }

    /**
     * Runs the resource on several nodes at once, and promotes one or some of its instances, by
     * default one. The agent must implement {@link ResourceAgent#promote} and {@link
     * ResourceAgent#demote}.
     *
     * @param settings changes the defaults, as in {@code promotable(clone -> clone.promotedMax(2))}
     */
    public Builder promotable(Consumer<? super ClonePolicy.Builder> settings) {
      return cloned("promotable", settings, true);
    }

    /**
     * Runs the resource as this number of {@linkplain io.pacekeeper.api.annotation.Shards shards}.
     */
    public Builder shards(int count) {
      return shards(count, 0);
    }

    /**
     * Like {@link #shards(int)}. If the cluster now has {@code from} shards, it changes their
     * number to {@code count}.
     */
    public Builder shards(int count, int from) {
      clone = named("shards", () -> ClonePolicy.shards(count, from));
      return this;
    }

    private Builder cloned(
        String name, Consumer<? super ClonePolicy.Builder> settings, boolean promotable) {
      ClonePolicy.Builder builder = new ClonePolicy.Builder();
      settings.accept(builder);
      clone = named(name, () -> builder.build(promotable));
      return this;
    }

    /**
     * Makes the resource prefer the node on which another resource, or a group, is active. {@link
     * Score#INFINITY} makes that mandatory; a negative score keeps the two apart.
     */
    public Builder colocate(String with, int score) {
      return colocate(with, score, Role.STARTED, Role.STARTED);
    }

    /** Like {@link #colocate(String, int)}, for instances with these roles only. */
    public Builder colocate(String with, int score, Role role, Role withRole) {
      colocations.add(
          named("colocate", () -> new ColocationConstraint(with, score, role, withRole)));
      return this;
    }

    /** Makes the resource start after another resource, or a group, and stop before it. */
    public Builder after(String first) {
      return after(first, OrderKind.MANDATORY, true, Role.STARTED);
    }

    /**
     * Makes the resource start after another one is promoted, and stop before the other one is
     * demoted.
     */
    public Builder afterPromotion(String first) {
      return after(first, OrderKind.MANDATORY, true, Role.PROMOTED);
    }

    /** Makes the resource start after another one. See {@link OrderConstraint}. */
    public Builder after(String first, OrderKind kind, boolean symmetrical, Role firstRole) {
      orders.add(named("after", () -> new OrderConstraint(first, kind, symmetrical, firstRole)));
      return this;
    }

    /**
     * Makes the resource prefer a node; a negative score makes the resource avoid the node. Even
     * {@link Score#INFINITY} is only a preference: while that node is down, the resource runs on
     * another. To keep the resource on some nodes only, forbid the others with {@link #avoids} or
     * {@link #prefersWhere} and {@code -Score.INFINITY}.
     */
    public Builder prefers(String node, int score) {
      locations.add(LocationConstraint.onNode(Names.requireValid("node", node), score));
      return this;
    }

    /** Like {@link #prefers(String, int)}, for instances with this role only. */
    public Builder prefers(String node, int score, Role role) {
      locations.add(
          named(
              "location",
              () -> new LocationConstraint(Names.requireValid("node", node), null, score, role)));
      return this;
    }

    /** Never runs the resource on this node. */
    public Builder avoids(String node) {
      return prefers(node, -Score.INFINITY);
    }

    /**
     * Makes the resource prefer the nodes that match a rule, such as {@code zone eq west}. See
     * {@link Rule#parse}.
     */
    public Builder prefersWhere(String rule, int score) {
      locations.add(named("location", () -> LocationConstraint.byRule(Rule.parse(rule), score)));
      return this;
    }

    /**
     * Declares how much of a node's capacity the resource uses, such as {@code
     * utilization("memory", 512)}. The cluster takes it into account if its property {@code
     * placement-strategy} is set to another value than {@code default}.
     */
    public Builder utilization(String name, int amount) {
      utilization.put(name, named("utilization", () -> ResourceNeeds.requireAmount(name, amount)));
      return this;
    }

    /** Sets whether the resource may run on a node with bad health. Default false. */
    public Builder allowUnhealthyNodes(boolean value) {
      allowUnhealthyNodes = value;
      return this;
    }

    /** Lets the resource run only while the cluster is granted a ticket. */
    public Builder ticket(String name, LossPolicy lossPolicy) {
      return ticket(name, lossPolicy, Role.STARTED);
    }

    /** Like {@link #ticket(String, LossPolicy)}, for instances with this role. */
    public Builder ticket(String name, LossPolicy lossPolicy, Role role) {
      tickets.add(named("ticket", () -> new TicketConstraint(name, lossPolicy, role)));
      return this;
    }

    /** Sets what happens if it is found active twice. Default {@link MultipleActive#STOP_START}. */
    public Builder multipleActive(MultipleActive value) {
      handling = handling.withMultipleActive(value);
      return this;
    }

    /**
     * Lets the resource take its state along when it moves. The agent must implement {@link
     * ResourceAgent#migrateTo} and {@link ResourceAgent#migrateFrom}, which get these timeouts.
     */
    public Builder migratable(Duration toTimeout, Duration fromTimeout) {
      handling =
          handling.withMigration(
              named("migratable", () -> new MigrationPolicy(toTimeout, fromTimeout)));
      return this;
    }

    /**
     * Tells the instances of a clone what happens to the others. The agent must implement {@link
     * ResourceAgent#notified}, which gets this timeout.
     */
    public Builder notifications(Duration timeout) {
      handling = named("notifications", () -> handling.withNotifyTimeout(timeout));
      return this;
    }

    /** Lets the resource keep {@link Checkpoints}. The node reads them before each start. */
    public Builder checkpoints() {
      checkpoints = true;
      return this;
    }

    /**
     * Returns the resource.
     *
     * @throws IllegalArgumentException if a setting is not valid, or if the resource has a monitor
     *     but was created by {@code whileOpen} without a {@link Check}
     */
    public Resource build() {
      if (agents instanceof Unchecked && !monitors.isEmpty()) {
        throw new IllegalArgumentException(
            "the monitor of %s checks nothing: give whileOpen a check as its third argument, or remove monitor(...)"
                .formatted(id));
      }
      return new Resource(
          new ResourceDefinition(
              id,
              priority,
              stickiness,
              targetRole,
              managed,
              maintenance,
              requires,
              migrationThreshold,
              definedFailureTimeout(),
              start,
              stop,
              checked && monitors.isEmpty() ? List.of(MONITOR_OF_A_CHECK) : monitors,
              locations,
              group,
              clone,
              new ResourceConstraints(colocations, orders, tickets),
              new ResourceNeeds(utilization, allowUnhealthyNodes),
              handling),
          agents,
          checkpoints,
          false);
    }

    /** In the definition of a Java service zero means the default, so never is the longest time. */
    private Duration definedFailureTimeout() {
      Duration set = failureTimeout;
      if (set == null) {
        return Duration.ZERO;
      }
      return set.isZero() && handling.agent() == null ? ChronoUnit.FOREVER.getDuration() : set;
    }

    private <T> T named(String setting, Supplier<T> value) {
      try {
        return value.get();
      } catch (IllegalArgumentException e) {
        throw new InvalidDefinitionException(id, setting + ": " + e.getMessage(), e);
      }
    }
  }
}
