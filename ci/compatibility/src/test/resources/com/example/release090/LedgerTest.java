package com.example.release090;

import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.testkit.junit.ResourceAgentContract;

/** An annotated service keeps the contract. */
class LedgerTest extends ResourceAgentContract {
  private final Ledger ledger = new Ledger();

  @Override
  protected ResourceAgent newAgent() {
    return agentOf(ledger);
  }

  @Override
  protected boolean isActive() {
    return ledger.isOpen();
  }

  @Override
  protected void breakService() {
    ledger.damage();
  }
}
