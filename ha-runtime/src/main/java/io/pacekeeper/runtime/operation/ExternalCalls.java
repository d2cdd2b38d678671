package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.core.controller.AgentResult.Found;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.runtime.external.AgentHost;

/** Passes the operations of one activation to its external agent. */
final class ExternalCalls implements ResourceAgent {
  private final AgentHost host;
  private final Activation activation;
  private volatile Effect.RunOperation operation;

  ExternalCalls(AgentHost host, Activation activation, Effect.RunOperation first) {
    this.host = host;
    this.activation = activation;
    this.operation = first;
  }

  /** Sets the operation that the next call runs. It has the newest parameters and timeouts. */
  void prepare(Effect.RunOperation next) {
    operation = next;
  }

  Found run() throws Exception {
    return host.run(operation, activation::promotionScore);
  }

  @Override
  public void start(Activation permission) throws Exception {
    run();
  }

  @Override
  public void stop() throws Exception {
    run();
  }

  @Override
  public void promote(Activation permission) throws Exception {
    run();
  }

  @Override
  public void demote() throws Exception {
    run();
  }
}
