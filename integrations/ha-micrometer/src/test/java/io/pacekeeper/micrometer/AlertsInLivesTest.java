package io.pacekeeper.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.LocalStatus;
import io.pacekeeper.simulator.life.Rest;
import io.pacekeeper.simulator.seed.Seeds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * At each rest of simulated lives, Prometheus evaluates the shipped rules on the meters of the
 * nodes, as if that state lasted.
 *
 * <p>{@code promtool} evaluates the rules twice: with the meters of all nodes, and with those of
 * one node that is not the DC. The alerts that fire must match the health, the number of nodes, and
 * the services that the model says are missing. Because each state counts as permanent, the test
 * cannot check rates such as {@code PacekeeperRestarts}, or the alert of a service in its first
 * minute after failures.
 */
@Tag("thorough")
class AlertsInLivesTest {
  /** Longer than any rule waits. */
  private static final int MINUTES = 6;

  private static final int LIVES_AT_ONCE = 10;

  @TempDir Path folder;

  @Test
  void theAlertsSayWhatIsMissingAndNothingElse() throws Exception {
    Seeds seeds = Seeds.of(10, 10);
    long until = seeds.from() + seeds.count();
    for (long first = seeds.from(); first < until; first += LIVES_AT_ONCE) {
      List<String> tests = new ArrayList<>();
      for (long seed = first; seed < Math.min(until, first + LIVES_AT_ONCE); seed++) {
        String life = "seed " + seed;
        Rest.forEach(seed, rest -> tests.addAll(tests(life, rest)));
      }
      assertThat(refusals(tests)).isEmpty();
    }
  }

  /** Prometheus may scrape all nodes, or only one that is not the DC. */
  private static List<String> tests(String life, Rest rest) {
    String name = "%s at %s s".formatted(life, rest.at().toSeconds());
    Rest.Node one =
        rest.nodes().stream().min(Comparator.comparing(node -> node.local().isDc())).orElseThrow();
    return List.of(
        test(name, rest, rest.nodes()),
        test(name + ", only " + one.local().node(), rest, List.of(one)));
  }

  private static List<String> expectedAlerts(Rest rest, List<Rest.Node> scraped) {
    List<String> alerts = new ArrayList<>();
    if (rest.status().health() != Health.HEALTHY) {
      alerts.add("{alertname=\"PacekeeperClusterNotHealthy\"}");
    }
    if (rest.status().health() == Health.FAILED) {
      alerts.add("{alertname=\"PacekeeperClusterFailed\"}");
    }
    if (rest.nodes().size() == 1) {
      alerts.add("{alertname=\"PacekeeperSingleNode\"}");
    }
    for (String id : rest.lacking()) {
      if (scraped.stream().anyMatch(node -> node.local().resources().containsKey(id))) {
        alerts.add("{alertname=\"PacekeeperNotExactlyOneActive\", resource=\"%s\"}".formatted(id));
      }
    }
    return alerts;
  }

  private static String test(String name, Rest rest, List<Rest.Node> scraped) {
    return """
      - name: %s
        interval: 1m
        input_series: [%s]
        promql_expr_test:
          - expr: count by (alertname, resource) (ALERTS{alertstate="firing"%s})
            eval_time: %sm
            exp_samples: [%s]
    """
        .formatted(
            name,
            scraped.stream()
                .flatMap(node -> scrape(node).lines())
                .filter(line -> !line.startsWith("#"))
                .map(AlertsInLivesTest::series)
                .collect(Collectors.joining(", ")),
            rest.recovering().stream()
                .map(", resource!=\"%s\""::formatted)
                .collect(Collectors.joining()),
            MINUTES,
            expectedAlerts(rest, scraped).stream()
                .map("{labels: '%s', value: 1}"::formatted)
                .collect(Collectors.joining(", ")));
  }

  private static String series(String line) {
    int blank = line.lastIndexOf(' ');
    return "{series: '%s', values: '%s'}"
        .formatted(line.substring(0, blank), line.substring(blank).repeat(MINUTES + 1).strip());
  }

  private static String scrape(Rest.Node simulated) {
    FakeNode node =
        new FakeNode() {
          @Override
          public LocalStatus localStatus() {
            return simulated.local();
          }

          @Override
          public Optional<ClusterStatus> recentStatus() {
            return Optional.ofNullable(simulated.recent());
          }
        };
    node.resources.putAll(simulated.local().resources());
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    try (PacekeeperMetrics metrics = new PacekeeperMetrics(node)) {
      metrics.bindTo(registry);
      return registry.scrape();
    }
  }

  private String refusals(List<String> tests) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("lives.yml"),
            "rule_files: ['%s']\ntests:\n%s".formatted(ScrapeTest.ALERTS, String.join("", tests)));
    return Promtool.refusals(folder, file, "test", "rules", file.toString());
  }
}
