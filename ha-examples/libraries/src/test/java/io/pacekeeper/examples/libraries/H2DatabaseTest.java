package io.pacekeeper.examples.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicBoolean;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class H2DatabaseTest extends BusyServiceContract {
  private final ManualActivation activation = new ManualActivation();
  @TempDir Path folder;
  private H2Database database;
  private Caller application;

  @BeforeEach
  void createDatabase() {
    database = new H2Database(folder.resolve("orders"));
  }

  @AfterEach
  void endApplication() throws Exception {
    // The contract stops the service only after this method, and the work waits for that stop.
    super.breakService();
    if (application != null) {
      application.close();
    }
  }

  @Override
  Object service() {
    if (application == null) {
      application = new Caller(() -> database.use(connection -> work()));
    }
    return database;
  }

  /** The interrupt closes the file during a write. */
  @Override
  protected void breakService() throws Exception {
    super.breakService();
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> execute("create table orders (id int)"))
        .isInstanceOf(SQLException.class);
    Thread.interrupted();
  }

  @Override
  boolean holdsResources() throws IOException {
    Path file = folder.resolve("orders.mv.db");
    if (!Files.exists(file)) {
      return false;
    }
    try (var successor = FileChannel.open(file, StandardOpenOption.WRITE)) {
      return successor.tryLock() == null;
    } catch (OverlappingFileLockException e) {
      return true;
    }
  }

  @Test
  void theStopSucceedsAfterAStartThatFoundTheFileDamaged() throws Exception {
    Files.writeString(folder.resolve("orders.mv.db"), "no database ".repeat(1_000));

    assertThatThrownBy(() -> database.start(activation)).isInstanceOf(SQLException.class);
    database.stop();
  }

  @Test
  @Tag("slow")
  void aLongStatementEndsWithinTheStopBudget() throws Exception {
    database.start(activation);
    var running = new AtomicBoolean();
    H2Database.Work endless =
        connection -> {
          running.set(true);
          try (Statement statement = connection.createStatement()) {
            statement.execute("select sum(rand()) from system_range(1, 10000000000)");
          }
        };
    application = new Caller(() -> database.use(endless));
    await().untilTrue(running);

    activation.forceStop(database::stop);

    assertThat(holdsResources()).isFalse();
  }

  @Test
  @Tag("slow")
  void eachCommitIsForcedToTheDisk() throws Exception {
    database.start(activation);
    Path events = folder.resolve("events.jfr");
    try (var recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      execute("create table orders (id int)");
      execute("insert into orders values (1)");
      execute("insert into orders values (2)");
      recording.dump(events);
    } finally {
      database.stop();
    }

    assertThat(RecordingFile.readAllEvents(events))
        .filteredOn(force ->
            String.valueOf(force.getString("path")).contains(folder.getFileName().toString()))
        .hasSizeGreaterThanOrEqualTo(3);
  }

  private void execute(String sql) throws SQLException {
    database.use(connection -> {
      try (Statement statement = connection.createStatement()) {
        statement.execute(sql);
      }
    });
  }
}
