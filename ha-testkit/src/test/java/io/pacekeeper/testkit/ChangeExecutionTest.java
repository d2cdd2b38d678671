package io.pacekeeper.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.core.admin.AddClaim;
import io.pacekeeper.core.admin.Claimable;
import io.pacekeeper.core.admin.EndClaims;
import io.pacekeeper.core.admin.Goal;
import io.pacekeeper.core.admin.Plan;
import io.pacekeeper.core.admin.Requester;
import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.runtime.Clock;
import io.pacekeeper.runtime.admin.ChangeExecution;
import io.pacekeeper.runtime.admin.StoreConnection;
import io.pacekeeper.runtime.admin.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A change on a store whose answers are lost, and that others write to meanwhile. */
class ChangeExecutionTest {
  private static final DocumentKey NODE = DocumentKey.node("n1");
  private static final Verb STANDBY =
      new AddClaim(Claimable.STANDBY, List.of("n1"), null, "", null);

  private final InMemoryStore store = InMemoryStore.create(Duration.ofSeconds(10));
  private final InMemoryLayer layer = store.newLayer();
  private final AtomicInteger commits = new AtomicInteger();

  @BeforeEach
  void storeNode() {
    store.write(NODE, NodeDocument.EMPTY);
  }

  @AfterEach
  void close() {
    layer.close();
    store.close();
  }

  /** Runs a change, and lets something happen before each commit and to each answer. */
  private Change.Outcome run(Runnable beforeCommit, UnaryOperator<Input.FromLayer> answers) {
    return run(STANDBY, beforeCommit, answers);
  }

  private Change.Outcome run(
      Verb verb, Runnable beforeCommit, UnaryOperator<Input.FromLayer> answers) {
    StoreConnection connection =
        new StoreConnection(
            effect -> {
              if (effect instanceof Effect.Commit) {
                commits.incrementAndGet();
                beforeCommit.run();
              }
              layer.execute(effect);
            },
            layer.stack(),
            "the store",
            () -> null,
            Duration.ofSeconds(30),
            Waiting.inRealTime(Clock.system()::now));
    layer.start(input -> connection.accept(answers.apply(input)));
    connection.awaitConnected();
    Requester ann = new Requester("ann", "a test", null, "id", ZoneOffset.UTC, null);
    return new ChangeExecution(connection, ann, null, message -> {}).run(verb);
  }

  private NodeDocument node() {
    return Objects.requireNonNull(Objects.requireNonNull(store.read(NODE)).as(NodeDocument.class));
  }

  private void bobWrites() {
    Claim claim = new Claim("bob", "", Instant.EPOCH, null);
    store.write(
        NODE,
        NodeDocument.EMPTY.withStandby(List.of(claim), new ChangeNote("bob", "pk", Instant.EPOCH)));
  }

  @Test
  void aWriteWhoseAnswerIsLostCountsOnceAndIsReportedAsAChange() {
    Change.Outcome outcome =
        run(
            () -> {},
            input ->
                input instanceof Input.Committed done
                    ? new Input.Uncertain(done.request())
                    : input);

    assertThat(outcome.changed()).isTrue();
    assertThat(outcome.messages()).containsExactly("n1 is now in standby");
    assertThat(node().changes()).hasSize(1);
  }

  @Test
  void aStepWhoseAnswerIsLostUnderAnotherWriteIsUndoneBeforeItIsPlannedAgain() {
    Verb end = new EndClaims(Claimable.STANDBY, List.of("n1"), null, false);
    Verb temporary =
        (view, by) -> {
          Plan plan = STANDBY.plan(view, by);
          // As a move that finds its resource there already, and so has nothing to take back.
          return plan.writes().isEmpty()
              ? plan
              : new Plan(plan.writes(), List.of(), null, null, end, new Plan.Undo(end, "", ""));
        };

    run(
        temporary,
        () -> {},
        input -> {
          if (commits.get() > 1 || !(input instanceof Input.Committed done)) {
            return input;
          }
          NodeDocument written =
              Objects.requireNonNull(done.written().get(0).as(NodeDocument.class));
          Document other =
              written.withMaintenance(List.of(), new ChangeNote("bob", "pk", Instant.EPOCH));
          layer.execute(
              new Effect.Commit(
                  -1, Transaction.of(Transaction.write(NODE, done.written().get(0), other))));
          return new Input.Uncertain(done.request());
        });

    assertThat(node().changes()).extracting(ChangeNote::by).contains("bob");
    assertThat(node().standby()).isEmpty();
  }

  @Test
  void anInterruptedStepIsUndoneAndItsThreadStaysInterrupted() {
    Verb end = new EndClaims(Claimable.STANDBY, List.of("n1"), null, false);
    Goal never =
        new Goal(
            Duration.ofSeconds(30),
            view -> Map.of(),
            view -> {
              Thread.currentThread().interrupt();
              return false;
            },
            view -> "late");
    Verb temporary =
        (view, by) ->
            new Plan(
                STANDBY.plan(view, by).writes(),
                List.of(),
                null,
                never,
                end,
                new Plan.Undo(end, "it was withdrawn", "it stays"));

    assertThatThrownBy(() -> run(temporary, () -> {}, input -> input))
        .hasMessage("interrupted: it was withdrawn");

    assertThat(Thread.interrupted()).isTrue();
    assertThat(commits).as("the step, its undoing and the outcome").hasValue(3);
    assertThat(node().standby()).isEmpty();
  }

  @Test
  void aStepThatCannotBeUndoneSaysWhatStays() {
    Verb refused =
        (view, by) -> {
          throw new HaException("the store is away");
        };
    Verb temporary =
        (view, by) ->
            new Plan(
                STANDBY.plan(view, by).writes(),
                List.of(),
                null,
                null,
                refused,
                new Plan.Undo(refused, "it was withdrawn", "it stays"));

    assertThatThrownBy(() -> run(temporary, () -> {}, input -> input))
        .hasMessage("the store is away; it stays");

    assertThat(node().standby()).extracting(Claim::owner).containsExactly("ann");
  }

  @Test
  void theOutcomeIsUnknownIfTheStoreIsLostAfterTheWrite() {
    UnaryOperator<Input.FromLayer> lostAfterCommit =
        input ->
            commits.get() > 0 && input instanceof Input.ReadDone done
                ? new Input.ReadFailed(done.request(), "the store is away")
                : input;

    assertThatThrownBy(() -> run(() -> {}, lostAfterCommit))
        .hasMessageStartingWith("the outcome is unknown: ");
  }

  @Test
  void whatAnotherHasWrittenMeanwhileIsKept() {
    run(
        () -> {
          if (commits.get() == 1) {
            bobWrites();
          }
        },
        input -> input);

    assertThat(node().standby()).extracting(Claim::owner).containsExactly("ann", "bob");
  }

  @Test
  void itGivesUpIfOthersNeverStopWriting() {
    assertThatThrownBy(() -> run(this::bobWrites, input -> input))
        .hasMessageContaining("in 100 attempts");

    assertThat(node().standby()).extracting(Claim::owner).containsExactly("bob");
  }
}
