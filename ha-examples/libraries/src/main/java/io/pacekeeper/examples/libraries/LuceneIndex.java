package io.pacekeeper.examples.libraries;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Scanner;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a Lucene index on a disk that the nodes share, on one node at a time. The application's
 * threads add the documents. Never interrupt them, because an interrupt can close the writer.
 */
@HaResource("index")
public class LuceneIndex {
  private static final Logger LOG = LoggerFactory.getLogger(LuceneIndex.class);

  private final Directory directory;
  private @Nullable Activation activation;
  private volatile @Nullable IndexWriter writer;

  /** The caller closes the directory, after the node. */
  public LuceneIndex(Directory directory) {
    this.directory = directory;
  }

  @Start
  public synchronized void start(Activation activation) throws IOException {
    this.activation = activation;
    // By default close() waits for all merges, which can take minutes.
    writer = new IndexWriter(directory, new IndexWriterConfig().setCommitOnClose(false));
  }

  /** Returns false if the index is not active here. */
  public synchronized boolean add(Iterable<? extends IndexableField> document) throws IOException {
    if (writer == null || activation == null || !activation.isValid()) {
      return false;
    }
    writer.addDocument(document);
    return true;
  }

  @Monitor(interval = "2s")
  public boolean isOpen() {
    IndexWriter current = writer;
    return current != null && current.isOpen(); // The writer closes itself after a failed write.
  }

  @Stop
  public synchronized void stop() throws IOException {
    try (IndexWriter closing = writer) {
      try {
        commit();
      } catch (IOException | IllegalStateException e) {
        LOG.error("the documents since the last commit are lost", e); // A halt would not save them.
      }
      writer = null;
    }
  }

  /** Makes the added documents survive a crash. */
  public synchronized void commit() throws IOException {
    if (writer != null) {
      writer.commit();
    }
  }

  /**
   * Adds each line of the standard input. Arguments: ZooKeeper servers, node name and the index's
   * folder: {@code localhost:2181 node1 index}.
   */
  public static void main(String[] args) throws IOException {
    var builder = ZooKeeperNode.builder(args[0]).cluster("shop").node(args[1]);
    try (Directory directory = FSDirectory.open(Path.of(args[2]))) {
      var index = new LuceneIndex(directory);
      try (var node = builder.resource(index).join()) {
        for (var lines = new Scanner(System.in, UTF_8); lines.hasNextLine(); ) {
          var text = new TextField("text", lines.nextLine(), Field.Store.YES);
          System.out.println(index.add(List.of(text)) ? "added" : "the index is not active here");
          index.commit();
        }
        node.whenClosed().toCompletableFuture().join();
      }
    }
  }
}
