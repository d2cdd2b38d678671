package io.pacekeeper.lab.aging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Lists;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.status.ClusterHistory;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.ClusterClient.WriteResult;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A year of deployments. Each pod has a new name, and brings a service and a job with new ids. A
 * node, a client and the page last, while a service flaps and writes fail. {@code
 * -Dpacekeeper.pods=N} sets the number of pods.
 *
 * <p>In full size, 1,000 pods replace each other, and the history must name each join. The lasting
 * node, the client and the page have a JVM each, whose live objects {@code jcmd} counts by class.
 * In the second half, no class may gain an object for every second pod, and the store must keep as
 * many records, connections and watches.
 *
 * <p>The test deletes the checkpoints of removed jobs before it counts, and no pod crashes. With
 * few pods, the objects of a JVM that is still warming up fail the test.
 */
@Tag("thorough")
@Isolated
class ManyNamesTest {
  private static final int PODS = Integer.getInteger("pacekeeper.pods", 1_000);
  private static final int PODS_PER_FAULT = 25;

  /** How many pods may have joined before the history has to name the first of them. */
  private static final int HISTORY_LAG = 3;

  /** Those of the two nodes, of the pod that was replaced last, and of 32 earlier pods. */
  private static final int LEASES = 2 + 1 + 32;

  /** The store may have a lease more or less, or a succession plan. */
  private static final long STORE_SLACK = 4;

  /** Half as many as a class would gain if each pod left one object behind. */
  private static final long OBJECT_SLACK = PODS / 2 / 2;

  /** Work that is under way has objects, too. So the lowest of several counts is taken. */
  private static final int SAMPLES = 3;

  private static final ConditionFactory SOON =
      await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(10)).pollInSameThread();

  /** What is kept after some pods: by the store, and by each bystander. */
  private record Census(Map<String, Long> store, Map<String, Map<String, Long>> objects) {}

  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  private final List<BystanderJvm> bystanders = new ArrayList<>();
  private final Set<String> joinsInHistory = new HashSet<>();
  private final HttpClient browser =
      HttpClient.newBuilder().cookieHandler(new CookieManager()).build();

  /** Has the logs of the bystanders. */
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private RealStore store;
  private ClusterClient admin;
  private TcpProxy nodesLink;
  private TcpProxy readersLink;
  private URI page;
  private CompletableFuture<?> viewing = CompletableFuture.completedFuture(null);
  private volatile String shownOnPage = "";
  private AutoCloseable pod = () -> {};
  private int pods;

  @AfterEach
  void closeAll() throws Exception {
    pod.close();
    for (AutoCloseable one : open) {
      one.close();
    }
  }

  @Test
  void onZooKeeper() throws Exception {
    theSecondHalfOfThePodsLeavesNothingBehind("ZooKeeper");
  }

  @Test
  void onPostgres() throws Exception {
    theSecondHalfOfThePodsLeavesNothingBehind("PostgreSQL");
  }

  private void theSecondHalfOfThePodsLeavesNothingBehind(String kind) throws Exception {
    startCluster(kind);

    censusAfter(PODS / 10, kind);
    Census half = censusAfter(PODS / 2, kind);
    Census all = censusAfter(PODS, kind);

    SoftAssertions softly = new SoftAssertions();
    softly
        .assertThat(grown(half.store(), all.store(), STORE_SLACK))
        .as("what the store keeps more of")
        .isEmpty();
    for (String role : all.objects().keySet()) {
      softly
          .assertThat(
              grown(
                  withoutClaims(half.objects().get(role)),
                  withoutClaims(all.objects().get(role)),
                  OBJECT_SLACK))
          .as("the classes of which the %s keeps more and more", role)
          .isEmpty();
    }
    softly.assertAll();
  }

  /** A node on PostgreSQL remembers the last 5,000 checkpoints that it has written. */
  private static Map<String, Long> withoutClaims(Map<String, Long> objects) {
    String claim = "io.pacekeeper.postgresql.store.Claims$Claim";
    Map<String, Long> others = new TreeMap<>(objects);
    for (String part :
        List.of(
            claim,
            "com.google.common.cache.LocalCache$StrongAccessEntry",
            "com.google.common.cache.LocalCache$StrongValueReference",
            "io.pacekeeper.core.document.DocumentKey",
            "java.lang.String",
            "[B")) {
      others.merge(part, -Math.min(5_000, objects.getOrDefault(claim, 0L)), Long::sum);
    }
    return others;
  }

  private static List<String> grown(Map<String, Long> before, Map<String, Long> after, long slack) {
    return after.keySet().stream()
        .filter(type -> after.get(type) - before.getOrDefault(type, 0L) > slack)
        .map(type -> "%s from %s to %s".formatted(type, before.get(type), after.get(type)))
        .toList();
  }

  private void startCluster(String kind) throws Exception {
    store = keep(RealStore.start(kind, folder));
    nodesLink = keep(new TcpProxy(store.server()));
    readersLink = keep(new TcpProxy(store.server()));
    startBystander("node", nodesLink);
    startBystander("client", readersLink);
    String output = startBystander("page", readersLink).output();
    page = URI.create(output.replaceFirst("(?s).*port (\\d+).*", "http://localhost:$1/"));
    admin = keep(store.connect());
    for (String login : store.login().stream().toList()) {
      HttpRequest request =
          HttpRequest.newBuilder(page.resolve("login"))
              .header("Origin", "http://" + page.getAuthority())
              .POST(HttpRequest.BodyPublishers.ofString(login))
              .build();
      assertThat(browser.send(request, BodyHandlers.ofString()).body()).isEqualTo("{}");
    }
  }

  private BystanderJvm startBystander(String role, TcpProxy link) throws IOException {
    BystanderJvm jvm = keep(new BystanderJvm(role, store.addressAt(link.connectString()), folder));
    bystanders.add(jvm);
    jvm.awaitLine(Bystander.READY);
    return jvm;
  }

  private Census censusAfter(int last, String kind) throws Exception {
    long begun = System.nanoTime();
    while (pods < last) {
      replacePod(++pods);
      lookAtPage();
      awaitJoinInHistory(pods - HISTORY_LAG);
      if (pods % PODS_PER_FAULT == 1) {
        failAWrite();
      }
    }
    long seconds = Duration.ofNanos(System.nanoTime() - begun).toSeconds();
    awaitEverybodyUpToDate();
    int removedJobs = resetRemovedJobs();
    Census census = count();
    Map<String, Long> totals = new TreeMap<>();
    census
        .objects()
        .forEach((role, all) -> all.values().forEach(n -> totals.merge(role, n, Long::sum)));
    System.out.printf(
        "%s after %s pods (%s s): %s, without the checkpoints of %s removed jobs; objects %s%n",
        kind, pods, seconds, census.store(), removedJobs, totals);
    return census;
  }

  /** A rolling deployment: the new pod joins, the old pod leaves, and the new pod works. */
  private void replacePod(int number) throws Exception {
    AtomicBoolean ran = new AtomicBoolean();
    HaNode next =
        RealStore.node(store.address(), "pod" + number)
            .application("shop", number)
            // Each of these would take longer than all the rest of a pod's life.
            .companion(Companion.OFF)
            .warmup(false)
            .resource(Resource.whileOpen("ledger", activation -> () -> {}).build())
            .resource(Resource.whileOpen("task" + number, activation -> () -> {}).build())
            .resource(
                Job.fixedRate("job" + number, Duration.ofDays(1), run -> ran.set(true)).build())
            .join();
    AutoCloseable former = pod;
    pod = next;
    for (BystanderJvm bystander : bystanders) {
      bystander.tellOfPod(number);
    }
    former.close();
    SOON.alias("the work of pod" + number)
        .until(() -> next.isActive("ledger") && next.isActive("task" + number) && ran.get());
  }

  /** Does what the page's script does: it follows the events, and asks for the jobs. */
  private void lookAtPage() {
    if (viewing.isDone()) {
      viewing =
          browser
              .sendAsync(get("events"), BodyHandlers.ofLines())
              .thenAcceptAsync(events -> events.body().forEach(this::show));
    }
    if (pods % 10 == 0) {
      var _ = browser.sendAsync(get("jobs"), BodyHandlers.discarding());
    }
  }

  private void show(String event) {
    if (event.contains("\"nodes\"")) {
      shownOnPage = event;
    }
  }

  private HttpRequest get(String path) {
    return HttpRequest.newBuilder(page.resolve(path)).timeout(Duration.ofSeconds(30)).build();
  }

  /** Loses the DC's next write of the history, or its answer. Then all connections break. */
  private void failAWrite() {
    if (pods / PODS_PER_FAULT % 2 == 0) {
      nodesLink.loseRequestsFrom(store.writeOfHistory());
    } else {
      nodesLink.loseAnswersFrom(store.writeOfHistory());
    }
    SOON.alias("a write of the history").until(nodesLink::isBroken);
    nodesLink.heal();
    readersLink.cut();
  }

  private void awaitJoinInHistory(int number) {
    SOON.alias("the join of pod" + number + " in the history")
        .until(() -> {
          for (ClusterHistory.Event event : history()) {
            if (event.text().startsWith(event.node() + " is online")) {
              joinsInHistory.add(event.node());
            }
          }
          return number < 1 || joinsInHistory.contains("pod" + number);
        });
  }

  private List<ClusterHistory.Event> history() {
    return admin.view().history().events();
  }

  /** A bystander that had stopped working would keep nothing new, either. */
  private void awaitEverybodyUpToDate() {
    Instant now = Instant.now();
    for (int number = pods - HISTORY_LAG; number <= pods; number++) {
      awaitJoinInHistory(number);
    }
    SOON.untilAsserted(() -> {
      assertThat(history())
          .as("a new failure of the flapping service")
          .anyMatch(event -> event.kind().equals("failure") && event.at().isAfter(now));
      assertThat(bystanders.get(0).output()).contains("chore ran");
      assertThat(bystanders.get(1).output()).contains("pod" + pods);
      lookAtPage();
      assertThat(shownOnPage).contains("\"pod" + pods + "\"");
    });
  }

  /** The cluster keeps the checkpoints of removed jobs until it has 5,000, or they are reset. */
  private int resetRemovedJobs() {
    SOON.untilAsserted(() -> assertThat(admin.status().resources()).hasSize(5));
    List<Transaction.Step> removed =
        admin.store().readCheckpoints().stream()
            .filter(saved -> !Set.of("job" + pods, "chore" + pods).contains(saved.key().node()))
            .<Transaction.Step>map(saved -> new Transaction.Delete(saved.key(), saved.version()))
            .toList();
    // The verb takes one job at a time, and reads the checkpoints of all.
    for (List<Transaction.Step> some : Lists.partition(removed, 50)) {
      assertThat(admin.write(new Transaction(some))).isEqualTo(WriteResult.WRITTEN);
    }
    return removed.size();
  }

  private Census count() throws Exception {
    // The DC deletes a lease 10 to 20 s after its end.
    SOON.during(Duration.ofSeconds(3))
        .pollInterval(Duration.ofMillis(250))
        .untilAsserted(() -> {
          assertThat(admin.status().nodes()).hasSize(2);
          assertThat(admin.documents())
              .filteredOn(stored -> stored.key().kind() == Kind.LEASE)
              .hasSizeLessThanOrEqualTo(LEASES);
        });
    assertThat(browser.send(get("jobs"), BodyHandlers.ofString()).body()).contains("job" + pods);
    for (BystanderJvm bystander : bystanders) {
      bystander.prepareCount(pods);
    }
    Census lowest = new Census(new TreeMap<>(), new TreeMap<>());
    for (int sample = 0; sample < SAMPLES; sample++) {
      lowest.store().merge("documents", (long) admin.documents().size(), Math::min);
      store.count().forEach((what, count) -> lowest.store().merge(what, count, Math::min));
      for (BystanderJvm bystander : bystanders) {
        lowest.objects().merge(bystander.role, bystander.objects(), ManyNamesTest::lowest);
      }
    }
    return lowest;
  }

  private static Map<String, Long> lowest(Map<String, Long> some, Map<String, Long> others) {
    Map<String, Long> lowest = new TreeMap<>(some);
    lowest.replaceAll((type, count) -> Math.min(count, others.getOrDefault(type, 0L)));
    return lowest;
  }

  private <T extends AutoCloseable> T keep(T closeable) {
    open.push(closeable);
    return closeable;
  }
}
