package io.pacekeeper.examples.cdi;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Shutdown;
import jakarta.enterprise.event.Startup;

/** Joins the cluster when a CDI container starts, and leaves before it destroys its beans. */
@ApplicationScoped
class Cluster {
  private HaNode node;

  void join(@Observes Startup event, Ledger ledger) {
    var builder = ZooKeeperNode.builder(System.getProperty("zookeeper")).cluster("shop");
    node = builder.node(System.getProperty("node")).resource(ledger).shutdownHook(false).join();
  }

  void leave(@Observes Shutdown event) {
    node.close();
  }
}
