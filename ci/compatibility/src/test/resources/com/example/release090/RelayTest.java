package com.example.release090;

import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.testkit.junit.ResourceAgentContract;

/** A loop keeps the contract, which waits for the loop to begin. */
class RelayTest extends ResourceAgentContract {
  private final Relay relay = new Relay();

  @Override
  protected ResourceAgent newAgent() {
    return agentOf(relay.resource());
  }

  @Override
  protected boolean isActive() {
    return relay.isRunning();
  }

  @Override
  protected void breakService() {
    relay.breakLine();
  }
}
