package io.pacekeeper.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The dashboard and the alerts, beside what a real cluster gives Prometheus. */
@Timeout(120)
class ScrapeTest {
  private static final Path MODULE = module();
  static final Path ALERTS = MODULE.resolve("prometheus/alerts.yml");
  private static final Path DASHBOARD = MODULE.resolve("grafana/dashboard.json");
  private static final Pattern METRIC = Pattern.compile("pacekeeper_\\w+");
  private static final Pattern METER = Pattern.compile("`(pacekeeper\\.[a-z.]+)`");

  @TempDir static Path folder;
  private static ScrapedCluster cluster;
  private static List<String> scraped;

  /** Returns the folder of this module, wherever the tests are started. */
  private static Path module() {
    Path here = Path.of("").toAbsolutePath();
    return Files.isDirectory(here.resolve("grafana"))
        ? here
        : here.resolve("integrations/ha-micrometer");
  }

  @BeforeAll
  static void scrape() {
    cluster = new ScrapedCluster(folder.resolve("zookeeper"));
    scraped = cluster.lines();
  }

  @AfterAll
  static void close() {
    cluster.close();
  }

  private static Set<String> names(Pattern pattern, String text) {
    return pattern
        .matcher(text)
        .results()
        .map(found -> found.group(found.groupCount()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> scrapedNames() {
    return scraped.stream()
        .map(line -> line.split("[{ ]")[0])
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns every query of the dashboard, those of its variables included. */
  private static List<String> queries() throws IOException {
    List<String> queries = new ArrayList<>();
    JsonNode dashboard = new ObjectMapper().readTree(DASHBOARD.toFile());
    dashboard.findValues("expr").forEach(expression -> queries.add(expression.asText()));
    dashboard.path("templating").findValues("query").forEach(one -> queries.add(one.asText()));
    return queries;
  }

  @Test
  void theDashboardShowsWhatIsScraped() throws Exception {
    Set<String> used = names(METRIC, String.join("\n", queries()));

    assertThat(used).hasSizeGreaterThan(10);
    assertThat(scrapedNames()).containsAll(used);
  }

  @Test
  void prometheusUnderstandsTheDashboard() throws Exception {
    StringBuilder rules = new StringBuilder("groups:\n  - name: dashboard\n    rules:\n");
    for (String query : queries()) {
      if (!query.startsWith("label_values") && !query.equals("prometheus")) {
        String filled =
            query
                .replace("$cluster", "shop")
                .replace("$resource", ".*")
                .replace("$__rate_interval", "1m");
        rules.append("      - record: r").append(rules.length());
        rules.append("\n        expr: '").append(filled).append("'\n");
      }
    }
    Path file = Files.writeString(folder.resolve("dashboard.yml"), rules);

    assertThat(rules).contains("shop");
    assertThat(Promtool.refusals(folder, file, "check", "rules", file.toString())).isEmpty();
  }

  @Test
  void theAlertsWatchWhatIsScraped() throws Exception {
    Set<String> used = names(METRIC, Files.readString(ALERTS));

    assertThat(used).hasSizeGreaterThan(5);
    assertThat(scrapedNames()).containsAll(used);
  }

  @Test
  void theManualListsEveryMeter() throws Exception {
    Path manual = MODULE.resolve("../../docs/monitoring.md");
    Set<String> bound =
        cluster.registry.getMeters().stream()
            .map(meter -> meter.getId().getName())
            .collect(Collectors.toCollection(TreeSet::new));

    // Outside its tables, the page also names an observation and the keys of the MDC.
    String tables = Files.readString(manual).replaceAll("(?m)^[^|\\n].*", "");

    assertThat(names(METER, tables)).isEqualTo(bound);
  }

  @Test
  void prometheusLikesTheNames() throws Exception {
    Path scrape = Files.writeString(folder.resolve("scrape"), cluster.registry.scrape());

    assertThat(Promtool.refusals(folder, scrape, "check", "metrics")).isEmpty();
  }

  @Test
  void theAlertsPassTheirOwnTests() throws Exception {
    String tests = MODULE.resolve("prometheus/alerts-test.yml").toString();

    assertThat(Promtool.refusals(folder, ALERTS, "check", "rules", ALERTS.toString())).isEmpty();
    assertThat(Promtool.refusals(folder, ALERTS, "test", "rules", tests)).isEmpty();
  }

  @Test
  void aHealthyClusterRaisesNoAlert() throws Exception {
    assertThat(alerts(line -> line)).isEmpty();
  }

  @Test
  void numberedInstancesAndClonesAreCounted() {
    assertThat(values("active", "shard").sum()).isEqualTo(5);
    assertThat(values("wanted", "shard")).containsExactly(5.0, 5.0);
    assertThat(values("wanted", "web")).containsExactly(2.0, 2.0);
  }

  private static DoubleStream values(String meter, String resource) {
    return scraped.stream()
        .filter(line -> line.startsWith("pacekeeper_resource_" + meter) && line.contains(resource))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))));
  }

  @Test
  void aHealthyClusterRaisesNoAlertWhicheverNodeHasMeters() throws Exception {
    for (String node : List.of("node1", "node2", "node4")) {
      assertThat(alerts(only(node, scraped))).as(node).isEmpty();
    }
  }

  @Test
  void shardsThatFindNoPlaceRaiseAlerts() throws Exception {
    assertThat(alerts(only("node2", cluster.withTooManyShards())))
        .contains(
            "PacekeeperClusterFailed",
            "PacekeeperClusterNotHealthy",
            "tenant has 1 started instances in shop");
  }

  private static List<String> only(String node, List<String> lines) {
    return lines.stream().filter(line -> line.contains("node=\"" + node + "\"")).toList();
  }

  @Test
  void aSickClusterRaisesTheAlertsOfItsDiseases() throws Exception {
    assertThat(
            alerts(line ->
                line.startsWith("pacekeeper_resource_missing") && line.contains("ledger")
                    ? line.replaceAll("\\S+$", "1")
                    : without("pacekeeper_resource_active", "ledger", line)))
        .contains("PacekeeperNotExactlyOneActive", "ledger has 0 started instances in shop")
        .doesNotContain("PacekeeperNoDc", "db has");
    assertThat(alerts(line -> without("pacekeeper_node_dc", "", line))).contains("PacekeeperNoDc");
    assertThat(
            alerts(
                line -> line.replaceAll("^(pacekeeper_lease_remaining.*node1.*) \\S+$", "$1 0.1")))
        .contains("PacekeeperLeaseRunningOut");
    assertThat(
            alerts(line ->
                line.startsWith("pacekeeper_resource_blocked")
                    ? line.replaceAll("\\S+$", "1")
                    : line))
        .contains("PacekeeperResourceBlocked");
  }

  private static String without(String metric, String what, String line) {
    return line.startsWith(metric) && line.contains(what) ? line.replaceAll("\\S+$", "0") : line;
  }

  /**
   * Has Prometheus evaluate the alerts over samples that stay the same for ten minutes. Returns
   * what it says of alerts that fire.
   */
  private static String alerts(UnaryOperator<String> change) throws Exception {
    return alerts(scraped.stream().map(change).toList());
  }

  private static String alerts(List<String> lines) throws Exception {
    StringBuilder test = new StringBuilder("rule_files: ['" + ALERTS + "']\n");
    test.append("evaluation_interval: 1m\ntests:\n  - interval: 1m\n    input_series:\n");
    for (String line : lines) {
      Matcher sample = Pattern.compile("(.*) (\\S+)").matcher(line);
      assertThat(sample.matches()).as(line).isTrue();
      test.append("      - series: '").append(sample.group(1)).append("'\n        values: '");
      test.append((sample.group(2) + " ").repeat(11)).append("'\n");
    }
    test.append("    alert_rule_test:\n");
    names(Pattern.compile("alert: (\\w+)"), Files.readString(ALERTS))
        .forEach(alert ->
            test.append("      - {eval_time: 10m, alertname: ")
                .append(alert)
                .append(", exp_alerts: []}\n"));
    Path file = Files.writeString(Files.createTempFile(folder, "rules", ".yml"), test);
    return Promtool.refusals(folder, file, "test", "rules", file.toString());
  }
}
