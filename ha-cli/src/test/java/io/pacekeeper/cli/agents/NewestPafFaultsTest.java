package io.pacekeeper.cli.agents;

import org.junit.jupiter.api.Tag;

/** The same faults with the newest PostgreSQL, which {@code ci/install} provides. */
@Tag("thorough")
class NewestPafFaultsTest extends PafFaultsTest {
  @Override
  String installation() {
    return "/opt/pacekeeper/postgresql-18";
  }
}
