package io.pacekeeper.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Role;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Numbered instances refuse their predecessors and all earlier kinds, but not each other. */
abstract class NumberedInstancesContract {
  private static final int SINGLE = -1;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private Connection connection;

  abstract Database database();

  @BeforeEach
  void connect() throws SQLException {
    database().prepare(FencedJdbc.ddl());
    connection = database().connect();
  }

  @AfterEach
  void disconnect() throws SQLException {
    threads.shutdownNow();
    connection.close();
  }

  private static FencedJdbc writer(String resource, int instance, int max, long token) {
    return FencedJdbc.of(
        new GrantedActivation(
            resource,
            instance,
            max == SINGLE ? OptionalInt.empty() : OptionalInt.of(max),
            Role.STARTED,
            token));
  }

  private static FencedJdbc job(int instance, int max, long token) {
    return writer("job", instance, max, token);
  }

  private boolean writes(FencedJdbc writer) throws SQLException {
    try {
      writer.run(connection, same -> {});
      return true;
    } catch (StaleTokenException refused) {
      return false;
    }
  }

  @Test
  void aRestartedInstanceRefusesOnlyItsPredecessor() throws SQLException {
    job(0, 4, 1).claim(connection);
    job(1, 4, 1).claim(connection);

    job(1, 4, 2).claim(connection);

    assertThat(writes(job(1, 4, 1))).isFalse();
    assertThat(writes(job(0, 4, 1))).isTrue();
    assertThat(writes(job(2, 4, 1))).as("one that has not written yet").isTrue();
  }

  @Test
  void anEarlierWriterThatKnowsOnlyTheRowOfTheResourceIsRefused() throws SQLException {
    job(0, 4, 1).claim(connection);

    job(1, 4, 3).claim(connection);

    assertThat(writes(FencedJdbc.of("job", 2))).isFalse();
  }

  @Test
  void aPromotableCloneIsAnotherKind() throws SQLException {
    job(0, 4, 1).claim(connection);

    FencedJdbc.of(new GrantedActivation("job", 1, OptionalInt.of(4), Role.UNPROMOTED, 2))
        .claim(connection);

    assertThat(writes(job(0, 4, 1))).isFalse();
  }

  @Test
  void aPromotionRefusesTheFormerOneOfAnotherNumberButNoReplica() throws SQLException {
    FencedJdbc replica = promotable(2, Role.UNPROMOTED, 1);
    FencedJdbc former = promotable(0, Role.PROMOTED, 2);
    former.claim(connection);

    promotable(1, Role.PROMOTED, 3).claim(connection);

    assertThat(writes(former)).isFalse();
    assertThat(writes(replica)).isTrue();
  }

  private static FencedJdbc promotable(int instance, Role role, long token) {
    return FencedJdbc.of(new GrantedActivation("job", instance, OptionalInt.of(4), role, token));
  }

  @Test
  void resourcesWithSimilarNamesAreLeftAlone() throws SQLException {
    job(0, 4, 1).claim(connection);

    writer("j_b", 0, SINGLE, 2).claim(connection);

    assertThat(writes(job(0, 4, 1))).isTrue();
  }

  @Test
  void inAnyOrderAWriteIsRefusedExactlyAfterOneOfASuccessorOrOfALaterKind() throws SQLException {
    record Start(int instance, int max, long token) {}
    for (int seed = 0; seed < 40; seed++) {
      Random random = new Random(seed);
      List<Start> starts = new ArrayList<>();
      int max = 4;
      for (int token = 1; token <= 12; token++) {
        max = random.nextInt(3) > 0 ? max : List.of(SINGLE, 0, 4, 40).get(random.nextInt(4));
        starts.add(new Start(max == SINGLE ? 0 : random.nextInt(3), max, token));
      }
      List<Start> written = new ArrayList<>();
      for (int step = 0; step < 36; step++) {
        Start one = starts.get(Math.max(0, step / 3 - random.nextInt(6)));
        boolean stale =
            written.stream()
                .anyMatch(other ->
                    other.token() > one.token()
                        && (other.max() != one.max() || other.instance() == one.instance()));

        assertThat(writes(writer("job" + seed, one.instance(), one.max(), one.token())))
            .as("%s after %s", one, written)
            .isEqualTo(!stale);
        if (!stale) {
          written.add(one);
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {SINGLE, 8})
  void anOpenTransactionHoldsUpTheClaimOfAnotherKindButOfNoOtherInstance(int max) throws Exception {
    job(0, 4, 1).claim(connection);
    try (Connection open = database().connect();
        Connection next = database().connect()) {
      open.setAutoCommit(false);
      job(0, 4, 1).check(open);
      job(1, 4, 2).claim(connection);
      long session = database().session(next);

      Future<?> claim =
          threads.submit(() -> {
            job(0, max, 3).claim(next);
            return null;
          });

      await().until(() -> database().isWaiting(connection, session));
      assertThat(claim).isNotDone();
      open.commit();
      claim.get(1, TimeUnit.MINUTES);
    }
    assertThat(writes(job(0, 4, 1))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      ints = {Connection.TRANSACTION_READ_COMMITTED, Connection.TRANSACTION_REPEATABLE_READ})
  void instancesThatClaimAtTheSameTimeAllSucceed(int isolation) throws Exception {
    job(0, SINGLE, 1).claim(connection);
    List<FencedJdbc> all = IntStream.range(0, 6).mapToObj(i -> job(i, 6, 2L + i)).toList();
    List<Future<?>> claims = new ArrayList<>();

    for (FencedJdbc one : all) {
      claims.add(
          threads.submit(() -> {
            try (Connection own = database().connect()) {
              own.setTransactionIsolation(isolation);
              one.claim(own);
            }
            return null;
          }));
    }

    for (Future<?> claim : claims) {
      claim.get(1, TimeUnit.MINUTES);
    }
    for (FencedJdbc one : all) {
      assertThat(writes(one)).isTrue();
    }
  }
}
