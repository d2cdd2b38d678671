package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocalStatus;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Requests to a node that is leaving, until the test lets it finish. */
class PacekeeperEndpointTest {
  private static final LocalStatus LEAVING =
      new LocalStatus(
          "shop",
          "node1",
          LocalStatus.State.LEAVING,
          true,
          Duration.ZERO,
          Duration.ZERO,
          null,
          new TreeSet<>(),
          new TreeMap<>());

  private final CompletableFuture<Void> left = new CompletableFuture<>();
  private int starts;
  private final PacekeeperEndpoint endpoint = new PacekeeperEndpoint(node());

  private HaNode node() {
    return (HaNode)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {HaNode.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "localStatus" -> LEAVING;
                  case "leave" -> left;
                  case "whenClosed" -> new CompletableFuture<Void>();
                  case "start" -> starts++;
                  default -> null;
                });
  }

  @Test
  void aNodeThatTheApplicationHasLeaveJoinsWhenItHasLeft() {
    endpoint.join();
    assertThat(starts).isZero();
    left.complete(null);
    assertThat(starts).isOne();
  }

  @Test
  void theLastRequestCounts() {
    endpoint.leave();
    endpoint.join();
    endpoint.leave();
    left.complete(null);
    assertThat(starts).isZero();
  }
}
