package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.node.NodeConfirmations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The group of a, b and c is starting on n1: the start of a is running, and the others wait for it.
 * Only n1 has their code, and its lease lasts 8 s.
 */
class ForbiddenOperationsTest {
  private static final ChangeNote NOTE = new ChangeNote("ann", "test", Instant.EPOCH);
  private static final List<Claim> CLAIM = List.of(new Claim("ann", "", Instant.EPOCH, null));
  private static final DirectivesDocument NOTHING = DirectivesDocument.EMPTY;

  private final TinyCluster cluster = new TinyCluster();
  private final List<String> calls = new ArrayList<>();
  private Node dc;
  private Node node;

  /** The commands that forbid the start of b on n1. */
  enum Command {
    STANDBY(test -> test.settings(NodeDocument.EMPTY.withStandby(CLAIM, NOTE))),
    NODE_MAINTENANCE(test -> test.settings(NodeDocument.EMPTY.withMaintenance(CLAIM, NOTE))),
    MAINTENANCE(test -> test.direct(NOTHING.withMaintenance(CLAIM, NOTE))),
    RESOURCE_MAINTENANCE(test -> test.direct(NOTHING.withResourceMaintenance("b", CLAIM, NOTE))),
    DISABLE(test -> test.direct(NOTHING.withStopped("b", CLAIM, NOTE))),
    BAN_OF_THE_GROUP(test -> test.ban("a")),
    UNMANAGE(test -> test.unmanage("b")),
    REVOKE(test -> test.ticket(TicketStatus.REVOKED));

    @SuppressWarnings("ImmutableEnumChecker")
    final Consumer<ForbiddenOperationsTest> write;

    Command(Consumer<ForbiddenOperationsTest> write) {
      this.write = write;
    }
  }

  @BeforeEach
  void startTheGroup() {
    dc = cluster.join("dc");
    ticket(TicketStatus.GRANTED);
    pass(2_000);
    node =
        cluster.add(
            "n1",
            definition(member("a", 1)),
            definition(member("b", 2).ticket("site", LossPolicy.FREEZE)),
            definition(member("c", 3)));
    node.holdsOperations = true;
    node.service =
        call -> {
          calls.add(call.operation().name().toLowerCase(Locale.ROOT) + " " + call.resource());
          return null;
        };
    node.connect();
    pass(500);
    assertThat(node.held).extracting(Effect.RunOperation::resource).containsExactly("a");
  }

  @ParameterizedTest
  @EnumSource
  void aStartThatWaitsOnItsNodeIsDroppedWithoutTheHelpOfTheDc(Command command) {
    dc.paused = true;
    command.write.accept(this);
    NodeConfirmations waiting = confirmations();
    assertThat(open(waiting)).containsExactly("n1");

    pass(0);
    assertThat(open(waiting)).isEmpty();
    letOperationsRun();

    assertThat(calls).containsExactly("start a");
    assertThat(report().resources()).containsOnlyKeys("a");
  }

  @Test
  void whatWasDroppedStartsWhenItIsAllowedAgain() {
    direct(NOTHING.withMaintenance(CLAIM, NOTE));
    pass(0);
    letOperationsRun();

    direct(NOTHING);
    pass(100);

    assertThat(calls).containsExactly("start a", "start b", "start c");
  }

  @Test
  void aStopThatWaitsIsDroppedInMaintenanceAndSoIsWhatWaitsForIt() {
    letOperationsRun();
    calls.clear();
    node.holdsOperations = true;
    direct(NOTHING.withStopped("a", CLAIM, NOTE));
    pass(100);
    dc.paused = true;

    direct(NOTHING.withStopped("a", CLAIM, NOTE).withResourceMaintenance("b", CLAIM, NOTE));
    pass(0);
    letOperationsRun();

    assertThat(calls).containsExactly("stop c");
    assertThat(report().resources().values())
        .extracting(state -> state.phase().name())
        .containsExactly("STARTED", "STARTED");
  }

  @Test
  void aStopThatHasInterruptedAStartIsCarriedOutBeforeTheNodeConfirms() {
    direct(NOTHING.withStopped("a", CLAIM, NOTE));
    pass(100);
    direct(NOTHING.withStopped("a", CLAIM, NOTE).withMaintenance(CLAIM, NOTE));
    NodeConfirmations waiting = confirmations();
    pass(500);
    assertThat(open(waiting)).containsExactly("n1");

    letOperationsRun();

    assertThat(calls).containsExactly("start a", "stop a");
    assertThat(open(waiting)).isEmpty();
  }

  @Test
  void aNodeDoesNotConfirmWhileAnOperationWaitsForItsThread() {
    node.heldHaveBegun = false;
    direct(NOTHING.withMaintenance(CLAIM, NOTE));
    NodeConfirmations waiting = confirmations();
    pass(500);
    assertThat(open(waiting)).containsExactly("n1");

    node.tell(new Input.OperationBegun(node.held.get(0).id()));
    pass(0);

    assertThat(open(waiting)).isEmpty();
  }

  @Test
  void aNodeThatDoesNotConfirmIsWaitedForAsLongAsItRenewsItsLease() {
    node.heldHaveBegun = false;
    direct(NOTHING.withMaintenance(CLAIM, NOTE));
    NodeConfirmations waiting = confirmations();

    for (int second = 0; second < 15; second++) {
      assertThat(open(waiting)).contains("n1");
      pass(1_000);
    }
  }

  @Test
  void aSilentNodeIsWaitedForUntilItsLeaseHasRunOutEvenIfNobodyRevokesIt() {
    dc.paused = true;
    node.kill();
    settings(NodeDocument.EMPTY.withStandby(CLAIM, NOTE));
    NodeConfirmations waiting = confirmations();
    assertThat(open(waiting)).containsExactly("n1");

    pass(8_700);
    assertThat(open(waiting)).containsExactly("n1");
    pass(200);

    assertThat(open(waiting)).isEmpty();
  }

  @Test
  void aNodeReadsTheDocumentsBeforeItUsesALeaseThatHadRunOut() {
    TinyCluster alone = new TinyCluster();
    Node only = alone.add("n1", definition(Resource.whileRunning("a", () -> {})));
    only.service =
        call -> {
          if (call.operation() == Operation.START) {
            calls.add("start");
            only.tell(new Input.ServiceFailed("a", call.token(), "it ends at once"));
          }
          return null;
        };
    only.connect();
    alone.pass(Duration.ofSeconds(10));
    // Its next start is ordered and delayed. It misses the command, which waits out its lease.
    only.paused = true;
    only.interest = null;
    alone.write(DocumentKey.DIRECTIVES, NOTHING.withMaintenance(CLAIM, NOTE));
    alone.pass(Duration.ofSeconds(9));
    assertThat(calls).isNotEmpty();
    calls.clear();

    only.paused = false;
    alone.pass(Duration.ofSeconds(5));

    assertThat(only.halted).isNull();
    assertThat(calls).isEmpty();
  }

  @Test
  void aNodeOnWhichNothingIsForbiddenWritesNoConfirmation() {
    letOperationsRun();
    pass(3_000);
    ReportDocument before = report();

    cluster.write(DocumentKey.CONFIG, config().with(NOTE));
    pass(100);

    assertThat(report()).isEqualTo(before);
    assertThat(open(confirmations())).isEmpty();
  }

  @Test
  void aDcThatHasMissedAProhibitionIsAnsweredEverMoreSlowly() {
    dc.interest = null;
    ban("b");
    dc.interest = new Effect.Interest("dc", true);
    pass(0);
    letOperationsRun();
    int before = cluster.orders().size();

    pass(10_000);

    assertThat(calls).containsExactly("start a");
    assertThat(cluster.orders().size() - before).isBetween(1, 15);
  }

  private static Resource.Builder member(String id, int position) {
    return Resource.whileRunning(id, () -> {}).group("g", position);
  }

  private static ResourceDefinition definition(Resource.Builder builder) {
    return builder.build().definition();
  }

  private void pass(long millis) {
    cluster.pass(Duration.ofMillis(millis));
  }

  private void letOperationsRun() {
    node.holdsOperations = false;
    node.held.forEach(node::finish);
    node.held.clear();
    pass(100);
  }

  private NodeConfirmations confirmations() {
    return new NodeConfirmations(cluster.store.values(), "n1"::equals);
  }

  private SortedSet<String> open(NodeConfirmations waiting) {
    waiting.update(cluster.store.values(), cluster.nanos, cluster.nanos, cluster.now().wall());
    return waiting.open();
  }

  private ReportDocument report() {
    return cluster.read(DocumentKey.report("n1"), ReportDocument.class);
  }

  private ConfigDocument config() {
    return cluster.read(DocumentKey.CONFIG, ConfigDocument.class);
  }

  private void settings(NodeDocument settings) {
    cluster.write(DocumentKey.node("n1"), settings);
  }

  private void direct(DirectivesDocument directives) {
    cluster.write(DocumentKey.DIRECTIVES, directives);
  }

  private void ban(String id) {
    LocationConstraint never = LocationConstraint.onNode("n1", -Score.INFINITY);
    direct(NOTHING.withLocations(List.of(new ResourceLocation("ban", id, never, null)), NOTE));
  }

  private void unmanage(String id) {
    cluster.write(
        DocumentKey.CONFIG,
        config()
            .withOverrides(
                new TreeMap<>(Map.of(id, new TreeMap<>(Map.of("is-managed", "false"))))));
  }

  private void ticket(TicketStatus status) {
    cluster.write(DocumentKey.CONFIG, config().withTicket("site", status));
  }
}
