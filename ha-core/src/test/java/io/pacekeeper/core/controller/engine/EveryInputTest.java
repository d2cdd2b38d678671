package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.PeerEndpoint;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.fencing.FencingCall;
import io.pacekeeper.core.promise.PeerMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * An input that makes the controller throw would halt a node. The compiler checks that each input
 * has a case, but not that the controller's parts take those that are left to them.
 */
class EveryInputTest {
  private static final List<Input> SAMPLES =
      List.of(
          new Input.Connected(1),
          new Input.Disconnected(),
          new Input.NotAdmitted("wrong password"),
          new Input.LeaseAsked(1),
          new Input.ReadDone(999, List.of()),
          new Input.ReadFailed(999, "not connected"),
          new Input.Changed(new Stored(DocumentKey.HISTORY, 0, 1, 0, 1, null, "no JSON")),
          new Input.Removed(DocumentKey.HISTORY),
          new Input.Committed(999, List.of()),
          new Input.Conflicted(999, DocumentKey.TERM),
          new Input.Refused(999, "too large"),
          new Input.Uncertain(999),
          new Input.OperationReturned(999, null),
          new Input.OperationRefused(999),
          new Input.OperationExits(999),
          new Input.OperationBegun(999),
          new Input.ThreadsAnswered(999),
          new Input.Paused(Duration.ofSeconds(3)),
          new Input.Fenced(
              new FencingCall(
                  999,
                  "pdu",
                  FencingAction.OFF,
                  "n2",
                  "life1",
                  "2",
                  Duration.ofSeconds(1),
                  List.of("pdu")),
              FencingResult.failed("no power")),
          new Input.Proved("request", false, "no secret"),
          new Input.DeviceChanged("pdu", "no power"),
          new Input.DeviceUnreliable("pdu", "it only writes a file"),
          new Input.ServiceFailed("ledger", 1, "no disk"),
          new Input.ServiceReleased("ledger", 1),
          new Input.ServicePublished(
              "ledger", 1, /* ofPromotion= */ false, ImmutableSortedMap.of()),
          new Input.CheckpointsWanted("ledger"),
          new Input.Save(1, "ledger", 1, Map.of(), /* ledger= */ null, Duration.ZERO),
          new Input.JobWarns("ledger", 1, "it keeps failing"),
          new Input.JobHasOpenTimes("ledger", 1, 1),
          new Input.JobFailed("ledger", 1, Instant.EPOCH, "it broke", false),
          new Input.PermitAsked("ledger", 1, null),
          new Input.PermitReturned("ledger", 1),
          new Input.JobAsksForRestart("ledger", 1),
          new Input.StopAwaitsRun("ledger", 1, Instant.EPOCH),
          new Input.Standalone(),
          new Input.PromotionScoreSet("ledger", 1, 5),
          new Input.ResourceAdded(ResourceDefinition.ofDefaults("mail")),
          new Input.JobTurnedOff("report"),
          new Input.ResourceRemoved("mail"),
          new Input.EligibilityChanged(null),
          new Input.CompanionChanged(""),
          new Input.PauseCoverChanged(""),
          new Input.ProcessesEnded(Set.of("earlier")),
          new Input.LeaveRequested("the application ends"),
          new Input.Measured(1, 2),
          new Input.AttributeSet("zone", "west"),
          new Input.LocationsWanted(),
          new Input.Decided(new Effect.Decide(null, Instant.EPOCH, false), null, new Error()),
          new Input.PeerPortOpened(new PeerEndpoint("n1:7400", "key", Duration.ofMinutes(1))),
          new Input.FromPeer(new PeerMessage(PeerMessage.Kind.ASK, "other", "life1", 1)),
          new Input.Tick());

  private final MemoryCluster cluster = new MemoryCluster((node, step) -> step.get());
  private final Controller controller =
      new SoloNode(ResourceDefinition.ofDefaults("ledger")).controller;

  @Test
  void everyKindOfInputHasASample() {
    assertThat(kindsOf(Input.class))
        .as("add a sample here")
        .containsExactlyInAnyOrderElementsOf(
            SAMPLES.stream().<Class<?>>map(Input::getClass).toList());
  }

  @Test
  void aNodeThatHasNotJoinedTakesEveryInput() {
    takesEveryInputTwice();
  }

  @Test
  void theDcTakesEveryInput() {
    cluster.add("n1", controller);
    cluster.pass(Duration.ofSeconds(3), () -> true);
    assertThat(cluster.documents())
        .extracting(Stored::document)
        .hasAtLeastOneElementOfType(TermDocument.class);

    takesEveryInputTwice();
  }

  /** The second time, the node is leaving already and has heard everything before. */
  private void takesEveryInputTwice() {
    List<Input> twice = Collections.nCopies(2, SAMPLES).stream().flatMap(List::stream).toList();
    assertThatNoException().isThrownBy(() -> controller.step(twice, cluster.now()));
  }

  private static Stream<Class<?>> kindsOf(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(EveryInputTest::kindsOf)
        : Stream.of(type);
  }
}
