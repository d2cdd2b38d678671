package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.core.admin.Requester;
import io.pacekeeper.jobs.Job;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A change says whether it took effect, where things run now, and what it has cost. */
class ChangeOutcomesTest {
  private static final Duration WAIT = ofMinutes(2);

  @AutoClose private final TestCluster cluster = TestCluster.inMemory(3);
  private final ClusterAdmin admin = cluster.admin();

  /** The operations that throw, such as "start web@node3". */
  private final Set<String> broken = ConcurrentHashMap.newKeySet();

  private final List<Instant> dueTimes = new CopyOnWriteArrayList<>();

  private final class Service implements ResourceAgent {
    private final String node;
    private String name = "";

    Service(String node) {
      this.node = node;
    }

    @Override
    public void start(Activation activation) throws Exception {
      name = activation.resource();
      activation.promotionScore(1);
      if (name.equals("web")) {
        activation.timer().pause(ofSeconds(15));
      }
      check("start " + name + "@" + node);
      check("start " + name + ":" + activation.instance());
    }

    @Override
    public void promote(Activation activation) {}

    @Override
    public void stop() throws IOException {
      check("stop " + name + "@" + node);
    }

    private void check(String operation) throws IOException {
      if (broken.contains(operation)) {
        throw new IOException("the disk is full");
      }
    }
  }

  /** Starts the nodes, each with the services that a function makes of its name. */
  private void start(Function<String, List<Resource.Builder>> services) {
    int[] started = {0};
    cluster.start(
        node -> services.apply("node" + ++started[0]).forEach(one -> node.resource(one.build())));
    cluster.advance(ofSeconds(30));
  }

  private Resource.Builder service(String id, String node) {
    return Resource.of(id, () -> new Service(node)).stickiness(100);
  }

  private List<Resource.Builder> mail(String node) {
    return List.of(service("mail", node).prefers("node1", 20).prefers("node2", 10));
  }

  private List<Resource.Builder> groupAndDependent(String node) {
    return List.of(
        service("disk", node).group("data", 1).prefers("node1", 10),
        service("database", node).group("data", 2),
        service("web", node).colocate("database", Score.INFINITY).after("database"));
  }

  private void startJob(UnaryOperator<Job> settings) {
    Job job =
        Job.fixedRate(
                "billing",
                ofSeconds(1),
                run -> {
                  dueTimes.add(run.dueTime());
                  run.activation().timer().pause(ofMinutes(10));
                })
            .stopTimeout(ofSeconds(5));
    Resource billing = settings.apply(job).build();
    cluster.start(node -> node.resource(billing));
    cluster.await(() -> dueTimes.size() == 1);
    cluster.advance(ofSeconds(1));
  }

  private String lastNote() {
    return String.valueOf(cluster.node("node2").status().lastChange());
  }

  @Test
  void aMoveWaitsForWhatMustRunBesideTheService() {
    start(this::groupAndDependent);

    List<String> messages = admin.move("data", "node3").apply().messages();

    assertThat(messages).containsSubsequence("web: started on node3", "data is on node3");
    assertThat(lastNote()).contains("move of data to node3: done");
  }

  @Test
  void aMoveHasFailedIfWhatMustRunBesideTheServiceCannotStartThere() {
    start(this::groupAndDependent);
    broken.add("start web@node3");

    assertThatThrownBy(admin.move("data", "node3")::apply)
        .hasMessageContainingAll(
            "web could not be started on node3",
            "the disk is full",
            "now on node1: database, disk",
            "interrupted meanwhile: database, disk, web");

    assertThat(cluster.activeOn("database")).containsExactly("node1");
    assertThat(lastNote()).contains("move of data to node3").doesNotContain("done");
  }

  @Test
  void aSwitchoverHasFailedIfWhatMustRunBesideThePrimaryCannotStartThere() {
    start(node ->
        List.of(
            service("database", node).promotable(clone -> {}),
            service("web", node)
                .colocate("database", Score.INFINITY, Role.STARTED, Role.PROMOTED)));
    String to = cluster.awaitPrimary("database").equals("node3") ? "node2" : "node3";
    cluster.awaitActive("web");
    broken.add("start web@" + to);

    assertThatThrownBy(admin.switchover("database", to)::apply)
        .hasMessageContaining("web could not be started on " + to);
  }

  /** The halt waits for another stop, and only then is the failed stop reported in time. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMoveWhoseStopHaltsTheJvmIsDoneAndNamesTheHalt(boolean reported) {
    Duration otherStop = ofSeconds(reported ? 2 : 0);
    start(node ->
        List.of(
            mail(node).get(0),
            Resource.whileOpen("index", activation -> () -> activation.timer().pause(otherStop))
                .colocate("mail", Score.INFINITY)));
    broken.add("stop mail@node1");

    CompletableFuture<Change.Outcome> move =
        admin.move("mail", "node3").applyAsync().toCompletableFuture();
    assertThatThrownBy(() -> cluster.advance(ofSeconds(5))).hasMessageContaining("halted");
    cluster.await(move::isDone);

    assertThat(move.join().messages())
        .contains("mail is on node3")
        .last()
        .asString()
        .startsWith(
            reported
                ? "the JVM of node1 was halted, because the stop of mail failed"
                : "node1 was lost meanwhile");
    assertThat(cluster.activeOn("mail")).containsExactly("node3");
  }

  @Test
  void anEnableIsDoneIfTheStartFailsOnlyOnTheFirstNode() {
    start(this::mail);
    admin.disable("mail").applyAndWait(WAIT);
    broken.add("start mail@node1");

    assertThat(admin.enable("mail").applyAndWait(WAIT).messages())
        .endsWith("mail is started", "now on node2: mail");
  }

  @Test
  void anEnableNamesADependentThatCannotStart() {
    start(node -> List.of(service("database", node), service("mail", node).after("database")));
    admin.disable("database").applyAndWait(WAIT);
    cluster.nodes().forEach(node -> broken.add("start mail@" + node));

    assertThat(admin.enable("database").applyAndWait(WAIT).messages())
        .anyMatch(line -> line.contains("now stopped: mail"));
  }

  @Test
  void anEnableOutlastsTheFirstRetries() {
    start(this::mail);
    admin.disable("mail").applyAndWait(WAIT);
    cluster.nodes().forEach(node -> broken.add("start mail@" + node));

    var outcome = admin.enable("mail").applyAndWaitAsync(WAIT).toCompletableFuture();
    cluster.advance(ofSeconds(3));
    broken.clear();
    cluster.await(outcome::isDone);

    assertThat(outcome).isCompleted();
  }

  @Test
  void aSwitchoverIsNotTakenBackIfWhatRunsBesideThePrimaryIsSlow() {
    start(node ->
        List.of(
            service("database", node).promotable(clone -> {}),
            service("web", node)
                .colocate("database", Score.INFINITY, Role.STARTED, Role.PROMOTED)));
    String to = cluster.awaitPrimary("database").equals("node3") ? "node2" : "node3";
    cluster.awaitActive("web");

    assertThatThrownBy(() -> admin.switchover("database", to).sticky().applyAndWait(ofSeconds(8)))
        .hasMessageContainingAll("web", "the move stays")
        .hasMessageNotContaining("withdrawn");

    cluster.advance(WAIT);
    assertThat(cluster.awaitPrimary("database")).isEqualTo(to);
  }

  @Test
  void aMoveIsNotTakenBackIfWhatRunsBesideItIsSlow() {
    start(this::groupAndDependent);

    assertThatThrownBy(() -> admin.move("data", "node3").applyAndWait(ofSeconds(8)))
        .hasMessageContainingAll("web", "the move stays")
        .hasMessageNotContaining("withdrawn");
  }

  @Test
  void anEnableHasFailedIfTheStartKeepsFailingEverywhere() {
    start(this::mail);
    admin.disable("mail").applyAndWait(WAIT);
    cluster.nodes().forEach(node -> broken.add("start mail@" + node));

    assertThatThrownBy(() -> admin.enable("mail").applyAndWait(WAIT))
        .hasMessageContainingAll("mail is enabled, but cannot run on any node", "the disk is full");
  }

  @Test
  void anEnableHasFailedIfOneShardStartsNowhere() {
    start(node -> List.of(service("tenant", node).shards(3)));
    admin.disable("tenant").applyAndWait(WAIT);
    broken.add("start tenant:1");

    assertThatThrownBy(() -> admin.enable("tenant").applyAndWait(WAIT))
        .hasMessageContaining("tenant:1 is enabled, but cannot run on any node");
  }

  @Test
  void anEnableNamesTheShardsThatStayStopped() {
    Resource tenants = service("tenant", "any").shards(4).utilization("cpu", 1).build();
    cluster.start(node -> node.capacity("cpu", 1).resource(tenants));
    cluster.advance(ofSeconds(30));
    admin.disable("tenant").applyAndWait(WAIT);
    admin.setProperty("placement-strategy", "utilization").applyAndWait(WAIT);

    assertThat(admin.enable("tenant").applyAndWait(WAIT).messages())
        .anySatisfy(line -> assertThat(line).contains("now stopped: tenant:3"));
  }

  @Test
  void anEnableWaitsForAllShardsUnderABatchLimit() {
    start(node -> List.of(service("tenant", node).shards(6)));
    admin.disable("tenant").applyAndWait(WAIT);
    admin.setProperty("batch-limit", "1").applyAndWait(WAIT);

    assertThat(admin.enable("tenant").applyAndWait(WAIT).messages())
        .anySatisfy(line -> assertThat(line).contains("tenant:5"))
        .noneSatisfy(line -> assertThat(line).contains("stopped"));
  }

  @Test
  void aDrainSaysWhereItsServicesRunNow() {
    start(this::mail);
    broken.add("start mail@node2");

    assertThat(admin.standby("node1").applyAndWait(WAIT).messages())
        .endsWith("no resource is active on node1", "now on node3: mail");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDrainAndAPauseWarnOfARunAndSayThatTheyHaveInterruptedIt(boolean drain) {
    startJob(job -> job);
    Change change =
        drain ? admin.standby(cluster.awaitActive("billing")) : admin.disable("billing");

    assertThat(change.preview()).last().asString().contains("job billing is in a run");
    assertThat(change.applyAndWait(WAIT).messages())
        .last()
        .asString()
        .isEqualTo(
            "the run of billing for %s was interrupted, and its due time stays open",
            Requester.time(dueTimes.get(0), ZoneId.systemDefault()));
  }

  @Test
  void anInterruptedRunThatIsRepeatedLeavesNothingOpen() {
    startJob(job -> job.repeatInterrupted(true));

    assertThat(admin.standby(cluster.awaitActive("billing")).applyAndWait(WAIT).messages())
        .last()
        .asString()
        .endsWith("was interrupted");
  }

  @Test
  void aRunThatEndsInTimeOrIsElsewhereCostsNothing() {
    startJob(job -> job.stopTimeout(ofMinutes(11)));
    String idle = cluster.awaitActive("billing").equals("node3") ? "node2" : "node3";

    assertThat(admin.standby(idle).preview()).isEmpty();
    assertThat(admin.disable("billing").applyAndWait(ofMinutes(12)).messages())
        .endsWith("billing is stopped");
  }
}
