package io.pacekeeper.jdbc;

class H2NumberedInstancesTest extends NumberedInstancesContract {
  @Override
  Database database() {
    return new H2Database();
  }
}
