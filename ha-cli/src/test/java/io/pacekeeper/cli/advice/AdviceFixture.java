package io.pacekeeper.cli.advice;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Preconditions;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.testkit.junit.TestCluster;
import io.pacekeeper.testkit.junit.VirtualCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/**
 * Two nodes with the defaults. Each test must leave them healthy, and must never run the service
 * {@code ledger} twice.
 */
@Tag("slow")
abstract class AdviceFixture {
  final VirtualCluster virtual = new VirtualCluster();
  final TestCluster cluster = virtual.cluster();

  /** What fails, such as {@code start ledger}. */
  final Set<String> failing = ConcurrentHashMap.newKeySet();

  @AfterEach
  void theTroubleIsGone() {
    try (cluster) {
      cluster.assertAtMostOneActive("ledger");
      assertThat(status()).contains("Health: healthy");
    }
  }

  Resource.Builder service(String id) {
    return Resource.of(
        id,
        () ->
            new ResourceAgent() {
              @Override
              public void start(Activation activation) {
                Preconditions.checkState(!failing.contains("start " + id), "no disk");
              }

              @Override
              public void stop() {
                Preconditions.checkState(!failing.contains("stop " + id), "busy");
              }

              @Override
              public void promote(Activation activation) {}
            });
  }

  void start(Resource.Builder... services) {
    cluster.start(node -> Stream.of(services).forEach(one -> node.resource(one.build())));
    settle();
  }

  void settle() {
    cluster.advance(Duration.ofSeconds(3));
  }

  String status() {
    return said("status");
  }

  /** Runs a command that may fail, and returns all that it prints. */
  String said(String line) {
    PkCall call = virtual.pk(line.split(" "));
    return call.out() + call.err();
  }

  String done(String line) {
    return succeed(line.split(" "));
  }

  /** Runs the command that a text advises. See {@link Advice#advised}. */
  String follow(String beginning, String text, String... own) {
    return succeed(Advice.advised(beginning, text, own));
  }

  private String succeed(String... arguments) {
    PkCall call = virtual.pk(arguments);
    assertThat(call.err()).as(String.join(" ", arguments)).isEmpty();
    settle();
    return call.out();
  }

  /** Returns the description of one of the alerts for Prometheus. */
  static String alert(String name, String resource) throws IOException {
    return Files.readString(Path.of("../integrations/ha-micrometer/prometheus/alerts.yml"))
        .replaceFirst("(?s).*?alert: " + name + "\n.*?description:(.*?)(\n\n.*|$)", "$1")
        .replace("{{ $labels.resource }}", resource)
        .replaceAll("\\s+", " ");
  }
}
