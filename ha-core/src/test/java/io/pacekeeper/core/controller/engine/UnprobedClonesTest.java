package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.controller.engine.TinyHosts.Trouble;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What relies on an instance of a clone stays until that is probed. All begins on n1. */
class UnprobedClonesTest {
  private final TinyHosts hosts = new TinyHosts();

  private static Resource.Builder agent(String id) {
    return Resource.of(id, new AgentDefinition("ocf:test:Agent")).stickiness(100);
  }

  private static Resource.Builder promotable(String id) {
    return agent(id).promotable(clone -> {});
  }

  private static Resource.Builder withPrimary(String id) {
    return agent(id).colocate("db", Score.INFINITY, Role.STARTED, Role.PROMOTED);
  }

  private void start(String shape) {
    Resource.Builder db = promotable("db");
    switch (shape) {
      case "address" -> hosts.declare(db, withPrimary("address").afterPromotion("db"));
      case "two" -> hosts.declare(db, withPrimary("address"), withPrimary("web"));
      case "alone" -> hosts.declare(db.avoids("n2"), withPrimary("address"));
      case "chain" ->
          hosts.declare(
              db,
              withPrimary("address"),
              agent("web").colocate("address", Score.INFINITY).after("address"));
      case "elsewhere" -> hosts.declare(db, agent("web").afterPromotion("db").avoids("n1"));
      case "group" ->
          hosts.declare(db, withPrimary("address").group("all", 0), agent("web").group("all", 1));
      case "members" ->
          hosts.declare(
              db.group("all", 0), promotable("proxy").group("all", 1), withPrimary("address"));
      case "role" ->
          hosts.declare(
              db, promotable("proxy").colocate("db", Score.INFINITY, Role.PROMOTED, Role.PROMOTED));
      case "clone", "numbered" ->
          hosts.declare(
              agent("db").cloned(clone -> clone.max(2).globallyUnique(shape.equals("numbered"))),
              agent("web").colocate("db", Score.INFINITY).after("db"));
      case "interleaved" ->
          hosts.declare(
              agent("db").cloned(clone -> {}),
              agent("web").cloned(clone -> clone.interleave(true)).after("db"));
      case "stack" ->
          hosts.declare(
              agent("db").cloned(clone -> {}),
              agent("proxy")
                  .cloned(clone -> clone.interleave(true))
                  .colocate("db", Score.INFINITY)
                  .after("db"),
              agent("web").colocate("proxy", Score.INFINITY).after("proxy"));
      default -> throw new AssertionError(shape);
    }
    hosts.start("n1", "n2");
    hosts.calls.clear();
  }

  private void maintenance(boolean on) {
    hosts.configure(config -> DeclaredProperties.set(config, "maintenance-mode", "" + on));
  }

  private void restartInMaintenance(String slow) {
    maintenance(true);
    hosts.leave("n1");
    Stream.of(slow.split(" ", -1)).forEach(id -> hosts.troubles.put(id + "@n1", Trouble.SLOW));
    hosts.start("n1");
  }

  private void answerProbes() {
    hosts.troubles.clear();
    hosts.pass(2);
  }

  @ParameterizedTest
  @CsvSource({
    "address,db",
    "address,address",
    "alone,db",
    "chain,db address",
    "elsewhere,db",
    "group,db address",
    "members,db",
    "members,proxy",
    "members,db proxy",
    "role,db",
    "clone,db",
    "numbered,db:0",
    "interleaved,db",
    "stack,db proxy"
  })
  @Tag("slow")
  void theEndOfAMaintenanceChangesNothing(String shape, String slow) {
    start(shape);
    Set<String> promoted = Set.copyOf(hosts.promoted);
    restartInMaintenance(slow);

    maintenance(false);
    assertThat(hosts.promoted).isEqualTo(promoted);
    answerProbes();

    assertThat(hosts.calls).isEmpty();
    assertThat(hosts.view().status().problems()).isEmpty();
  }

  @Test
  void aNodeThatReturnsAfterAMaintenanceChangesNothing() {
    start("address");
    maintenance(true);
    hosts.leave("n1");
    maintenance(false);
    hosts.troubles.put("db@n1", Trouble.SLOW);

    hosts.start("n1");
    answerProbes();

    assertThat(hosts.calls).isEmpty();
  }

  @Test
  void aNewNodeKeepsWhatItFindsOnItsHost() {
    hosts.declare(promotable("db"), withPrimary("address"));
    hosts.running.addAll(Set.of("db@n1", "address@n1"));
    hosts.promoted.add("db@n1");
    hosts.troubles.put("db@n1", Trouble.SLOW);

    hosts.start("n1", "n2");
    answerProbes();

    assertThat(hosts.calls).containsExactly("start db@n2");
  }

  @ParameterizedTest
  @CsvSource({"address", "members", "role", "clone"})
  void aNodeThatRestartsWithoutMaintenanceDrawsNothingAway(String shape) {
    start(shape);
    hosts.leave("n1");
    hosts.calls.clear();
    hosts.troubles.put("db@n1", Trouble.SLOW);

    hosts.start("n1");
    answerProbes();

    assertThat(hosts.calls).contains("start db@n1").noneMatch(call -> call.startsWith("stop"));
  }

  @Test
  void nothingStartsOnAGuessAndTheProbeCorrectsIt() {
    start("two");
    hosts.running.removeAll(Set.of("db@n1", "web@n1"));
    restartInMaintenance("db");

    maintenance(false);
    assertThat(hosts.calls).isEmpty();
    hosts.override("db", "constraint.l", "location score=-INFINITY rule #uname eq n1");
    answerProbes();

    assertThat(hosts.running).containsExactly("address@n2", "db@n2", "web@n2");
  }

  @Test
  void aDependentCanBeDisabledMeanwhile() {
    start("address");
    restartInMaintenance("db");
    maintenance(false);
    assertThat(hosts.calls).isEmpty();

    hosts.override("address", "target-role", "Stopped");

    assertThat(hosts.calls).containsExactly("stop address@n1");
  }

  @Test
  void theStatusAdvisesToEndTheMaintenanceOnlyAfterTheProbes() {
    start("two");
    restartInMaintenance("db");
    assertThat(hosts.view().status().toText())
        .contains("Health: degraded", "db is not known to be promoted: wait for the probes on n1")
        .doesNotContain("end the maintenance");

    hosts.running.remove("db@n1");
    answerProbes();

    assertThat(hosts.view().status().toText()).contains("db is not promoted: end the maintenance");
  }
}
