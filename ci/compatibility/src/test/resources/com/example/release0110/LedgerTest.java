package com.example.release0110;

import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.testkit.junit.ResourceAgentContract;

/** The {@link Ledger} keeps the rules of a stop. */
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
