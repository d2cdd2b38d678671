package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocalStatus;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class HealthOnPromisesTest {

  @Test
  void aNodeOnPromisesIsUpAndSaysUntilWhen() {
    Duration left = Duration.ofMinutes(14);
    LocalStatus status =
        new LocalStatus(
            "shop",
            "node1",
            LocalStatus.State.ONLINE,
            false,
            Duration.ofSeconds(2),
            Duration.ofSeconds(3),
            null,
            new TreeSet<>(),
            new TreeMap<>(),
            new LocalStatus.Peers(Set.of("node2"), Set.of(), left));
    HaNode node =
        (HaNode)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {HaNode.class},
                (proxy, method, arguments) ->
                    switch (method.getName()) {
                      case "localStatus" -> status;
                      case "whenClosed" -> new CompletableFuture<Void>();
                      default -> Optional.empty();
                    });
    NodeHealth health = new NodeHealth(node);
    Instant earliest = Instant.now().plus(left).minusSeconds(1);
    Map<?, ?> peers = (Map<?, ?>) health.details().get("peers");

    assertThat(health.status()).isEqualTo("UP");
    assertThat(peers.get("survivesOutage")).isEqualTo(true);
    assertThat(Instant.parse((String) peers.get("onPromisesUntil")))
        .isBetween(earliest, Instant.now().plus(left));
  }
}
