package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.release;
import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WithheldStartTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anOrderedStartBeginsUnlessItsServiceIsWithheldMeanwhile(boolean withheld) {
    Deployments shop = new Deployments();
    shop.start(release(), "dc");
    TinyCluster.Node node =
        shop.cluster.add("worker", service("db"), service("web", it -> it.after("db")));
    node.holdsOperations = true;
    node.connect();
    shop.pass(2);
    shop.cluster.node("dc").paused = true;

    Set<String> ids = withheld ? Set.of("web") : Set.of();
    shop.configure(config ->
        config.withApplications(
            Maps.transformValues(config.applications(), one -> one.withholding(ids))));
    node.finish(node.held.remove(0));
    shop.cluster.settle();

    assertThat(node.held).hasSize(withheld ? 0 : 1);
  }
}
