package com.example.release090;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.testkit.junit.ResourceAgentContract;

/** The agent of a loop keeps the contract inside an agent of the application. */
class WrappedRelayTest extends ResourceAgentContract {
  private final Relay relay = new Relay();

  private record Wrapper(ResourceAgent agent) implements ResourceAgent {
    @Override
    public void start(Activation activation) throws Exception {
      agent.start(activation);
    }

    @Override
    public void stop() throws Exception {
      agent.stop();
    }

    @Override
    public boolean monitor() throws Exception {
      return agent.monitor();
    }
  }

  @Override
  protected ResourceAgent newAgent() {
    return new Wrapper(agentOf(relay.resource()));
  }

  @Override
  protected boolean isActive() {
    return relay.isRunning();
  }

  @Override
  protected void breakService() {
    relay.breakLine();
  }

  /** The wrapper hides from the contract that the service is a loop. */
  @Override
  protected boolean startsInBackground() {
    return true;
  }
}
