package io.pacekeeper.lab.aging;

import static io.pacekeeper.lab.aging.RealStore.CLUSTER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ServiceLocation;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.postgresql.PostgresCluster;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.web.ClusterPage;
import io.pacekeeper.web.PageServer;
import io.pacekeeper.zookeeper.ZooKeeperCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import tools.jackson.core.util.InternCache;

/**
 * A program that lasts while pods come and go: a {@code node}, a {@code client} or the {@code
 * page}. It has every default. Its input has the number of each new pod.
 */
final class Bystander {
  static final String READY = "ready";

  /** Begins a line of input that announces a count. The line is repeated when that may begin. */
  static final String COUNT = "count";

  /** Just over the second within which a failure would delay the next start. */
  private static final Duration FLAP = Duration.ofMillis(1_100);

  private Bystander() {}

  public static void main(String[] arguments) throws IOException {
    String address = arguments[1];
    IntConsumer onPod =
        switch (arguments[0]) {
          case "node" -> node(address);
          case "client" -> client(address);
          default -> page(address);
        };
    System.out.println(READY);
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      if (line.startsWith(COUNT)) {
        overflowJacksonsNames();
        System.out.println(line);
      } else {
        onPod.accept(Integer.parseInt(line));
      }
    }
    System.exit(0);
  }

  /** Jackson keeps up to 6,000 names of fields, and then drops them all. Ids are such names. */
  private static void overflowJacksonsNames() {
    String names =
        IntStream.range(0, 7_000)
            .mapToObj("\"name%s\":0"::formatted)
            .collect(joining(",", "{", "}"));
    var _ = DocumentFormat.parse(names.getBytes(UTF_8));
    InternCache.instance.clear();
  }

  /** Asks as a health check would. */
  private static void poll(Runnable status, int pod) {
    try {
      if (pod % 2 == 0) {
        status.run();
      }
    } catch (HaException e) {
      System.out.println("no status: " + e.getMessage());
    }
  }

  /** Runs a service that flaps, and replaces a job of its own with each pod. */
  private static IntConsumer node(String address) {
    Resource.Body flap =
        activation -> {
          var _ = new CountDownLatch(1).await(FLAP.toMillis(), TimeUnit.MILLISECONDS);
          throw new IllegalStateException("the broker does not answer");
        };
    HaNode node =
        RealStore.node(address, "lasting")
            .application("office", 1)
            .resource(Resource.whileRunning("listener", flap).build())
            .join();
    return pod -> {
      node.add(
          Job.fixedRate("chore" + pod, Duration.ofDays(1), run -> System.out.println("chore ran"))
              .build());
      if (pod > 1) {
        node.remove("chore" + (pod - 1));
      }
      var _ = node.locate("task" + pod);
      poll(node::status, pod);
    };
  }

  private static IntConsumer client(String address) {
    if (address.startsWith("jdbc:")) {
      PostgresCluster client = PostgresCluster.connect(address, CLUSTER);
      return listening(client::addListener, client::removeListener, client::status);
    }
    ZooKeeperCluster client = ZooKeeperCluster.builder(address).cluster(CLUSTER).connect();
    return listening(client::addListener, client::removeListener, client::status);
  }

  /** Listens to the service of the newest pod. */
  private static IntConsumer listening(
      BiConsumer<String, Consumer<ServiceLocation>> add,
      BiConsumer<String, Consumer<ServiceLocation>> remove,
      Runnable status) {
    Consumer<ServiceLocation> listener = System.out::println;
    return pod -> {
      add.accept("task" + pod, listener);
      remove.accept("task" + (pod - 1), listener);
      poll(status, pod);
    };
  }

  private static IntConsumer page(String address) {
    PageServer server = PageServer.start(ClusterPage.builder(address).cluster(CLUSTER).build(), 0);
    System.out.println("port " + server.port());
    return pod -> {};
  }
}
