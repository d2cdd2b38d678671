package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocalStatus;
import io.pacekeeper.runtime.StillLeavingException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** Requests to a node that is leaving, until the test lets the node finish. */
class PacekeeperEndpointTest {
  private final CompletableFuture<Void> left = new CompletableFuture<>();
  private LocalStatus.State state = LocalStatus.State.LEAVING;
  private boolean closing;
  private int starts;
  private final PacekeeperEndpoint endpoint = new PacekeeperEndpoint(node(), Access.UNRESTRICTED);

  /** The status lags behind a call of {@code leave()}, and says LOST once the lease has ended. */
  @ParameterizedTest
  @EnumSource(names = {"ONLINE", "LEAVING", "LOST"})
  void aLeavingNodeJoinsWhenItHasLeftWhateverItsStatusSays(LocalStatus.State shown) {
    state = shown;

    assertThat(endpoint.join().getStatus()).isEqualTo(204);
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

  @Test
  void aJoinIsRefusedAsSoonAsTheNodeBeginsToClose() {
    closing = true;

    WebEndpointResponse<Object> response = endpoint.join();

    assertThat(response.getStatus()).isEqualTo(503);
    assertThat(response.getBody())
        .isEqualTo(Map.of("problem", "node1 is closed: restart the application"));
  }

  private HaNode node() {
    return (HaNode)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {HaNode.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "name" -> "node1";
                  case "localStatus" -> status();
                  case "leave" -> left;
                  case "whenClosed" -> new CompletableFuture<Void>();
                  case "start" -> start();
                  default -> null;
                });
  }

  /** RuntimeNodeTest shows that a real node refuses in these two ways. */
  private int start() {
    if (closing) {
      throw new IllegalStateException("closed");
    }
    if (!left.isDone()) {
      throw new StillLeavingException("node1");
    }
    return starts++;
  }

  private LocalStatus status() {
    return new LocalStatus(
        "shop",
        "node1",
        state,
        true,
        Duration.ZERO,
        Duration.ZERO,
        null,
        new TreeSet<>(),
        new TreeMap<>());
  }
}
