package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.Failure;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What this node knows about one instance that an external agent runs. */
final class ProbeState {
  /** How far the one attempt to stop the resource is. Its success would be a proof, too. */
  enum Stop {
    UNTRIED,
    DUE,
    TRIED
  }

  /**
   * A probe that could not tell whether its resource runs.
   *
   * @param againAtNanos when the node probes again
   */
  record FailedProbe(long againAtNanos, Stop stop) {}

  // definition   probed         failed   meaning
  // null         null           null     a Java service, or one that the node does not look after
  // set          null           any      a probe is due, or running
  // set          its agent      null     the state is known
  // set          its agent      set      the state is unknown, and the node probes again
  // set          another agent  any      new parameters: probe if it is stopped, otherwise reload
  private @Nullable ResourceDefinition definition;
  private @Nullable AgentDefinition probed;
  private @Nullable FailedProbe failed;

  /** The failure that stands for the failed probe in the report. */
  private @Nullable Failure reported;

  /** Whether the last probe that could tell found the agent and what it needs. */
  private boolean installed;

  /** Returns the newest definition if an external agent runs the resource, and otherwise null. */
  @Nullable ResourceDefinition definition() {
    return definition;
  }

  boolean isExternal() {
    return definition != null;
  }

  /** Returns whether the last probe or reload had the agent and parameters of this definition. */
  boolean isProbedAs(ResourceDefinition wanted) {
    return Objects.equals(probed, wanted.agent());
  }

  /** Returns the last probe if it could not tell whether the resource runs, and otherwise null. */
  @Nullable FailedProbe failed() {
    return failed;
  }

  boolean isInstalled() {
    return installed;
  }

  /** The node looks after the resource, which has this definition now. */
  void watch(ResourceDefinition newest) {
    definition = newest;
  }

  /** The node no longer looks after the resource, and it is stopped. */
  void unwatch() {
    definition = null;
    probed = null;
    failed = null;
  }

  /** Makes a probe due. */
  void requestProbe() {
    probed = null;
  }

  /** The first probe with the current parameters begins. Returns whether others were probed. */
  boolean beginFirstProbe() {
    boolean others = probed != null;
    probed = null;
    failed = null;
    return others;
  }

  /** The stop that was due begins. It counts as tried only when it has returned. */
  void beginStop() {
    failed = new FailedProbe(Objects.requireNonNull(failed, "probe").againAtNanos(), Stop.UNTRIED);
  }

  /** A probe has returned, or a reload has succeeded, so the agent has seen the parameters. */
  void parametersApplied() {
    probed = Objects.requireNonNull(definition, "definition").agent();
  }

  /**
   * A probe could not tell whether the resource runs.
   *
   * @param stopped whether it has tried the stop
   * @param mayStop whether the agent can be trusted with a stop
   */
  void couldNotTell(long againAtNanos, boolean stopped, boolean mayStop) {
    boolean tried = stopped || (failed != null && failed.stop() == Stop.TRIED);
    failed = new FailedProbe(againAtNanos, tried ? Stop.TRIED : mayStop ? Stop.DUE : Stop.UNTRIED);
  }

  /** The failed probe has been counted as this failure. */
  void reportedAs(@Nullable Failure failure) {
    reported = failure;
  }

  /**
   * The node knows the state now. Returns the failure of a probe that could not tell it, or null.
   */
  @Nullable Failure proven() {
    Failure obsolete = failed == null ? null : reported;
    failed = null;
    reported = null;
    return obsolete;
  }

  /** A probe could tell, and has or has not found the agent. */
  void told(boolean foundAgent) {
    installed = foundAgent;
  }
}
