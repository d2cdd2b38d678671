package io.pacekeeper.lab.curator;

import static java.time.Duration.ofMinutes;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.programs.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;

/** An instance of an application that elects a leader. Each method is a row of the page. */
interface Candidate extends AutoCloseable {
  /** The releases of the application, in the order of the migration. */
  enum Release {
    CURATOR,
    BOTH,
    PACEKEEPER;

    Candidate start(String servers, String name, Path folder) throws Exception {
      Work work = new Work(folder, name);
      return this == CURATOR
          ? new WithCurator(servers, name, work)
          : new WithPacekeeper(servers, name, work, this == BOTH);
    }

    ChildJvm startJvm(String servers, String name, Path folder) throws IOException {
      ChildJvm jvm =
          ChildJvm.start(
              Files.createTempFile(folder, name, ".log"),
              Candidate.class,
              name(),
              servers,
              name,
              folder.toString());
      await().atMost(ofMinutes(2)).until(() -> jvm.output().contains("it is ready"));
      return jvm;
    }
  }

  /** Takes part until its input ends. */
  static void main(String[] args) throws Exception {
    try (Candidate candidate = Release.valueOf(args[0]).start(args[1], args[2], Path.of(args[3]))) {
      candidate.pollWhileSelected(() -> {
        System.out.println("it polls");
        new CountDownLatch(1).await();
      });
      System.out.println("it is ready");
      System.in.readAllBytes();
    }
  }

  static CuratorFramework newClient(String servers) {
    CuratorFramework client =
        CuratorFrameworkFactory.newClient(servers, 6_000, 6_000, new RetryOneTime(100));
    client.start();
    return client;
  }

  /** The work of a second election, which leads while it runs. */
  interface Poller {
    void poll() throws InterruptedException;
  }

  boolean leads();

  boolean awaitLead(int seconds) throws InterruptedException;

  /** Returns the leader's name, or an empty text. */
  String leader() throws Exception;

  List<String> participants() throws Exception;

  void withdraw() throws IOException;

  void stand() throws Exception;

  void pollWhileSelected(Poller poller);

  @Override
  void close() throws IOException;
}
