package io.pacekeeper.examples.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;
import org.apache.lucene.store.Lock;
import org.apache.lucene.store.LockObtainFailedException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LuceneIndexTest extends BusyServiceContract {
  private final ManualActivation activation = new ManualActivation();
  @TempDir Path folder;
  private Directory directory;
  private LuceneIndex index;
  private Caller application;

  @BeforeEach
  void createIndex() throws IOException {
    directory = FSDirectory.open(folder);
    index = new LuceneIndex(directory);
  }

  @AfterEach
  void closeIndex() throws Exception {
    // The contract stops the service only after this method, and the work waits for that stop.
    super.breakService();
    if (application != null) {
      application.close();
    }
    index.stop();
    directory.close();
  }

  @Override
  Object service() {
    if (application == null) {
      application = new Caller(() -> index.add(Documents.slow("busy", this::work)));
    }
    return index;
  }

  /** Without its lock, the writer fails at its next write, and closes itself. */
  @Override
  protected void breakService() throws Exception {
    super.breakService();
    Files.delete(folder.resolve(IndexWriter.WRITE_LOCK_NAME));
    assertThatThrownBy(() -> {
      index.add(Documents.of("lost"));
      index.commit();
    });
  }

  @Override
  boolean holdsResources() throws IOException {
    try (Directory other = FSDirectory.open(folder);
        Lock successor = other.obtainLock(IndexWriter.WRITE_LOCK_NAME)) {
      return false;
    } catch (LockObtainFailedException e) {
      return true;
    }
  }

  @Test
  void theStopCommitsWhatWasAddedBeforeIt() throws IOException {
    index.start(activation);
    assertThat(index.add(Documents.of("early"))).isTrue();
    activation.beginStop(Duration.ofSeconds(20));
    assertThat(index.add(Documents.of("late"))).isFalse();

    index.stop();

    assertThat(Documents.committedIn(folder)).containsExactly("early");
  }

  @Test
  void theStopSucceedsAfterAStartThatFoundTheIndexLocked() throws IOException {
    try (Lock other = directory.obtainLock(IndexWriter.WRITE_LOCK_NAME)) {
      assertThatThrownBy(() -> index.start(activation))
          .isInstanceOf(LockObtainFailedException.class);
      index.stop();
    }
  }
}
