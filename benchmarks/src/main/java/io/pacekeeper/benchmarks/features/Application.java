package io.pacekeeper.benchmarks.features;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Preconditions;
import com.google.common.base.Splitter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.micrometer.PacekeeperMetrics;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;

/** One of the three JVMs. It carries out each line of its input, and ends with that input. */
@EnableAutoConfiguration
public class Application {
  /** The answer to every line, and the first word after the start. */
  static final String SAYS = "says";

  /** Waits until everything is active, and answers with the name of the DC. */
  static final String SETTLE = "settle";

  /** Answers with the node of the resource that follows. */
  static final String LOCATE = "locate";

  /** Gives each node its share of the shards. */
  static final String SPREAD = "spread";

  /** Saves a checkpoint of each shard in this JVM. */
  static final String SAVE = "save";

  /** Fails the service that follows, which is active in this JVM, and waits for its recovery. */
  static final String FAIL = "fail";

  /** Answers with each figure of {@link JavaRows}, and then with nothing. */
  static final String MEASURE = "measure";

  /** How long the cluster may take to settle, and a row to end. */
  static final Duration PATIENCE = Duration.ofMinutes(5);

  @Bean
  PrometheusMeterRegistry registry(PacekeeperMetrics metrics) {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    metrics.bindTo(registry);
    return registry;
  }

  /** Takes the size, the options and, after {@code --}, properties of Spring. */
  public static void main(String[] args) throws Exception {
    List<String> all = List.of(args);
    int split = all.indexOf("--");
    Options options = Options.parse(all.subList(1, split));
    Workload workload = new Workload(Integer.parseInt(args[0]), options.seed());
    // Spring would log to the standard output.
    System.setProperty("org.springframework.boot.logging.LoggingSystem", "none");
    SpringApplication application = new SpringApplication(Application.class);
    application.addInitializers(context ->
        workload.resources.forEach(one ->
            ((GenericApplicationContext) context)
                .registerBean(one.id(), Resource.class, () -> one)));
    ConfigurableApplicationContext context =
        application.run(all.subList(split + 1, args.length).toArray(String[]::new));
    HaNode node = context.getBean(HaNode.class);
    node.join();
    System.out.println(SAYS);
    try {
      serve(options, workload, context, node);
    } catch (Exception e) {
      System.err.println("the node ends: " + e);
    }
    Runtime.getRuntime().halt(0);
  }

  /**
   * Waits until everything is active and a condition holds. Pauses between its looks, because each
   * status takes the processors from the nodes.
   */
  private static void settle(Workload workload, HaNode node, Predicate<ClusterStatus> condition)
      throws Exception {
    long end = System.nanoTime() + PATIENCE.toNanos();
    while (!condition.and(workload::isComplete).test(node.status())) {
      Preconditions.checkState(System.nanoTime() - end < 0, "the cluster does not settle");
      TimeUnit.MILLISECONDS.sleep(20 + workload.size / 2);
    }
  }

  /**
   * The cluster would spread the shards only 30 s after the last join, and a rebalance moves one at
   * a time. Stopped shards start at once on the emptiest nodes.
   */
  private static void spread(Workload workload, HaNode node) throws Exception {
    ClusterAdmin admin = node.admin();
    for (String shards : workload.shards) {
      admin.disable(shards).applyAndWait(PATIENCE);
      admin.enable(shards).apply();
    }
    settle(workload, node, workload::isSpread);
  }

  private static boolean hasFailure(ClusterStatus status) {
    return status.resources().stream().anyMatch(one -> !one.failcounts().isEmpty());
  }

  private static void serve(
      Options options, Workload workload, ConfigurableApplicationContext context, HaNode node)
      throws Exception {
    Rows.Action settle = () -> settle(workload, node, status -> true);
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      List<String> words = Splitter.on(' ').splitToList(line);
      String answer = "";
      switch (words.get(0)) {
        case SETTLE -> {
          settle.run();
          answer = Objects.requireNonNull(node.status().dc()).node();
        }
        case LOCATE -> answer = JavaRows.nodeOf(node, words.get(1));
        case SPREAD -> spread(workload, node);
        case SAVE -> workload.saveCheckpoints(Long.MAX_VALUE);
        case FAIL -> {
          node.activation(words.get(1)).orElseThrow().failed("the benchmark needs a failure");
          settle(workload, node, Application::hasFailure);
        }
        case MEASURE ->
            new JavaRows(workload, context, node)
                .measure(new Rows(options, settle, Application::say));
        default -> throw new IllegalArgumentException(line);
      }
      System.out.println((SAYS + " " + answer).strip());
    }
  }

  private static void say(Rows.Figure one) {
    System.out.println(String.join(" ", SAYS, "" + one.reads(), "" + one.millis(), one.row()));
  }
}
