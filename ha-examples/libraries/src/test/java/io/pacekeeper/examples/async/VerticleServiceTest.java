package io.pacekeeper.examples.async;

import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.testkit.junit.ResourceAgentContract;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class VerticleServiceTest extends ResourceAgentContract {
  @AutoClose private final Vertx vertx = Vertx.vertx();

  private static final class SlowVerticle extends VerticleBase {
    @Override
    public Future<?> start() {
      return vertx.timer(50);
    }
  }

  @Override
  protected ResourceAgent newAgent() {
    return agentOf(new VerticleService(vertx, SlowVerticle::new));
  }

  @Override
  protected boolean isActive() {
    return !vertx.deploymentIDs().isEmpty();
  }

  @Override
  protected void breakService() {
    vertx.deploymentIDs().forEach(id -> vertx.undeploy(id).await());
  }
}
