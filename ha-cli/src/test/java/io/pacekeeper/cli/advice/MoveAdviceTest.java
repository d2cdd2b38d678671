package io.pacekeeper.cli.advice;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows the advice for a failing service that the cluster does not move by itself. */
class MoveAdviceTest extends AdviceFixture {
  private static final List<String> NODES = List.of("node1", "node2", "node3");
  private static final Map<String, Integer> ENTRIES =
      Map.of("node1", 1000, "node2", 990, "node3", 10);

  private Resource.Builder checked(String id, String node) {
    return Resource.of(
            id,
            () ->
                new ResourceAgent() {
                  @Override
                  public void start(Activation activation) {
                    if (id.equals("db")) {
                      activation.promotionScore(ENTRIES.getOrDefault(node, 0));
                    }
                  }

                  @Override
                  public void promote(Activation activation) {
                    activation.promotionScore(Score.INFINITY);
                  }

                  @Override
                  public void stop() {}

                  @Override
                  public boolean monitor() {
                    return !failing.contains(id + " on " + node);
                  }
                })
        .monitor(ofSeconds(5), ofSeconds(20));
  }

  private Resource.Builder db(String node) {
    return checked("db", node)
        .promotable(clone -> {})
        .monitor(ofSeconds(4), ofSeconds(20), OnFail.RESTART, Role.PROMOTED);
  }

  private static Resource.Builder besideAddress(Resource.Builder db) {
    return db.colocate("address", Score.INFINITY, Role.PROMOTED, Role.STARTED);
  }

  private void startThree(Function<String, List<Resource.Builder>> services) {
    Iterator<String> names = NODES.iterator();
    cluster.start(node -> services.apply(names.next()).forEach(one -> node.resource(one.build())));
    cluster.addNode(
        node -> services.apply(names.next()).forEach(one -> node.resource(one.build())));
    cluster.advance(ofMinutes(2));
  }

  /** Lets a service use up its turns on all nodes, and then cures all but its present node. */
  private String useUpTheTurnsOf(String id) {
    NODES.forEach(node -> failing.add(id + " on " + node));
    cluster.advance(ofMinutes(20));
    String sick = cluster.awaitActive(id);
    failing.retainAll(List.of(id + " on " + sick));
    return sick;
  }

  private void repairAll() {
    failing.clear();
    cluster.advance(ofMinutes(7));
  }

  @ParameterizedTest
  @CsvSource({"false, 0", "false, 20", "true, 0", "true, 20"})
  void theStatusNamesTheMoveOfTheHealthyNeighbour(boolean grouped, int seconds) {
    startThree(node ->
        grouped
            ? List.of(service("ledger").group("g", 1), checked("mailer", node).group("g", 2))
            : List.of(
                service("ledger"),
                checked("mailer", node).colocate("ledger", Score.INFINITY).after("ledger")));
    String sick = useUpTheTurnsOf("mailer");
    cluster.advance(ofSeconds(seconds));

    assertThat(status()).contains("if the cause is only on " + sick);
    follow("pk resource move", status());

    cluster.advance(ofMinutes(1));
    assertThat(cluster.activeOn("mailer")).hasSize(1).doesNotContain(sick);
    repairAll();
  }

  @Test
  void forAFollowerOfThePrimarysAddressItNamesTheMoveOfTheAddress() {
    startThree(node ->
        List.of(
            service("address"),
            besideAddress(db(node)),
            checked("mailer", node).colocate("address", Score.INFINITY)));
    failing.add("mailer on node1");
    cluster.advance(ofMinutes(2));

    follow("pk resource move", status());

    cluster.advance(ofMinutes(1));
    assertThat(cluster.awaitPrimary("db")).as("the best other copy").isEqualTo("node2");
    assertThat(cluster.activeOn("mailer")).containsExactly("node2");
    repairAll();
  }

  @ParameterizedTest
  @CsvSource({"0", "20"})
  void forWhatThePrimaryNeedsItNamesTheMoveOfThatService(int seconds) {
    startThree(node ->
        List.of(checked("address", node), besideAddress(service("db").promotable(clone -> {}))));
    String sick = useUpTheTurnsOf("address");
    cluster.advance(ofSeconds(seconds));

    follow("pk resource move", status());

    cluster.advance(ofMinutes(1));
    assertThat(cluster.activeOn("address")).hasSize(1).doesNotContain(sick);
    repairAll();
  }

  @Test
  void ifTheAddressHasJustFailedBesideTheBestCopyItNamesACleanupAndNoWorseCopy() {
    startThree(node -> List.of(checked("address", node), besideAddress(db(node))));
    failing.addAll(List.of("address on node1", "address on node2"));
    cluster.advance(ofMinutes(2));
    failing.remove("address on node1");

    assertThat(status()).doesNotContain("move address node3");
    follow("pk resource cleanup address", status());

    cluster.advance(ofMinutes(1));
    assertThat(cluster.awaitPrimary("db")).isEqualTo("node1");
    repairAll();
  }

  @Test
  void aMoveThatTakesThePrimaryToAWorseCopyNamesItsRisk() {
    startThree(node ->
        List.of(
            service("address"),
            besideAddress(db(node)),
            checked("mailer", node).colocate("address", Score.INFINITY).avoids("node2")));
    failing.add("mailer on node1");
    cluster.advance(ofMinutes(2));

    assertThat(status())
        .contains(
            "writes that the replica of db on node3 lacks, run pk resource move address node3");
    repairAll();
  }

  @ParameterizedTest
  @CsvSource({"0", "20"})
  void forAServiceThatMustStayApartItNamesAnExchange(int seconds) {
    Iterator<String> names = NODES.iterator();
    cluster.start(node -> {
      String name = names.next();
      node.resource(service("ledger").build());
      node.resource(checked("mailer", name).colocate("ledger", -Score.INFINITY).build());
    });
    String sick = useUpTheTurnsOf("mailer");
    cluster.advance(ofSeconds(seconds));

    follow("pk resource move", status());

    cluster.advance(ofMinutes(1));
    assertThat(cluster.activeOn("mailer")).hasSize(1).doesNotContain(sick);
    assertThat(cluster.activeOn("ledger")).containsExactly(sick);
    repairAll();
  }

  @ParameterizedTest
  @CsvSource({"false, 100", "false, 120", "true, 100", "true, 120"})
  void ifTheBestCopiesStaySickItNamesTheSwitchoverAndItsRisk(boolean withAddress, int seconds) {
    startThree(node ->
        withAddress ? List.of(service("address"), besideAddress(db(node))) : List.of(db(node)));
    failing.addAll(List.of("db on node1", "db on node2"));
    cluster.advance(ofSeconds(seconds));

    assertThat(status()).contains("loss of the writes that the replica on node3 lacks");
    follow("pk resource move", status());

    cluster.advance(ofMinutes(2));
    assertThat(cluster.awaitPrimary("db")).isEqualTo("node3");
    repairAll();
  }
}
