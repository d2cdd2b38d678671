package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.release;
import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.api.internal.JobHost.TurnedOff;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.Deployments.Release;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.DocumentKey;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The DC notes in the checkpoints of a job when all nodes had it turned off. */
class TurnedOffJobsTest {
  private static final Release WITH_JOB = release(service("job", Resource.Builder::job));
  private static final Release WITH_PAUSED_JOB =
      release(service("job", it -> it.job().targetRole(TargetRole.STOPPED)));

  private final Deployments shop = new Deployments();

  @BeforeEach
  void start() {
    shop.start(WITH_JOB, "a", "b");
    store("job", "run");
  }

  private void store(String job, String ledger) {
    Map<String, String> status = Map.of("job.schedule", "every 1h", "offset", "7");
    shop.cluster.write(
        DocumentKey.checkpoints(job),
        new CheckpointsDocument(
            1, status, Instant.EPOCH, null, 0, List.of(ledger), List.of(), null));
  }

  private CheckpointsDocument stored(String job) {
    return shop.cluster.read(DocumentKey.checkpoints(job), CheckpointsDocument.class);
  }

  private @Nullable TurnedOff note() {
    return Iterables.getOnlyElement(stored("job").turnedOff(), null);
  }

  private Instant now() {
    return shop.cluster.now().wall();
  }

  private void turnOff(String node) {
    shop.roll(release(), node);
    shop.cluster.node(node).tell(new Input.JobTurnedOff("job"));
    shop.pass(1);
  }

  @Test
  void itIsOffFromTheLastNodeThatTurnsItOffUntilTheFirstDeclaresIt() {
    CheckpointsDocument before = stored("job");
    turnOff("a");
    assertThat(note()).isNull();

    Instant lastRestart = now();
    turnOff("b");
    Instant from = note().from();
    assertThat(from).isBetween(lastRestart, now());
    assertThat(stored("job")).isEqualTo(before.withTurnedOff(List.of(new TurnedOff(from, null))));

    shop.pass(60);
    Instant firstRestart = now();
    shop.roll(WITH_PAUSED_JOB, "a");
    assertThat(note().from()).isEqualTo(from);
    assertThat(note().until()).isBetween(firstRestart, now());
  }

  @Test
  void itIsNotOffWhileANodeThatDeclaredItIsDownAndStillListed() {
    turnOff("a");
    shop.crash("b");
    shop.pass(120);
    assertThat(note()).isNull();

    shop.delete("b");

    assertThat(note()).isNotNull();
  }

  @Test
  void aJobThatAReleaseRemovesIsNotOff() {
    shop.roll(release(), "a", "b");
    shop.pass(60);

    assertThat(shop.inForce()).isEmpty();
    assertThat(note()).isNull();
  }

  @Test
  void neitherTimeNorAnotherDcWritesTheNoteAgain() {
    turnOff("a");
    turnOff("b");
    int version = shop.cluster.store.get(DocumentKey.checkpoints("job")).version();

    shop.crash(shop.cluster.term().node());
    shop.pass(60);

    assertThat(shop.cluster.store.get(DocumentKey.checkpoints("job")).version()).isEqualTo(version);
  }

  @Test
  void aNewDcEndsTheNoteOfAPausedJobThatTheFormerHasLeftOpen() {
    shop.roll(WITH_PAUSED_JOB, "a", "b");
    shop.cluster.write(
        DocumentKey.checkpoints("job"),
        stored("job").withTurnedOff(List.of(new TurnedOff(now(), null))));

    shop.leave(shop.cluster.term().node());
    shop.pass(2);

    assertThat(note().until()).isNotNull();
  }

  @Test
  void moreJobsThanFitOneTransactionAllGetTheirNote() {
    for (int i = 0; i < 120; i++) {
      store("job" + i, "x".repeat(10_000));
    }
    for (int i = 0; i < 120; i++) {
      shop.cluster.node("a").tell(new Input.JobTurnedOff("job" + i));
    }
    shop.pass(1);

    for (int i = 0; i < 120; i++) {
      assertThat(stored("job" + i).turnedOff()).isNotEmpty();
    }
  }

  @Test
  void aPausedJobThatIsTurnedOffTwiceIsNotOffInBetween() {
    for (int time = 0; time < 2; time++) {
      turnOff("a");
      turnOff("b");
      shop.roll(WITH_PAUSED_JOB, "a", "b");
      shop.pass(60);
    }

    List<TurnedOff> notes = stored("job").turnedOff();
    assertThat(notes).hasSize(2);
    assertThat(notes.get(0).until().plusSeconds(60)).isBefore(notes.get(1).from());
  }
}
