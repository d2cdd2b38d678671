package io.pacekeeper.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A start is spent on loading classes. Their number does not depend on the machine's speed.
 *
 * <p>No existing tool could generate the classes of lambdas at build time: ProGuard and Retrolambda
 * replace lambdas only when they translate for Java 7 or older, and R8 is made for Android. A step
 * of our own was not worth its code: it saved about half a second, which exceeded 30% only in a
 * start from a class archive, and few applications have one.
 */
@Tag("slow")
class ClassesAtStartTest {
  /**
   * The count varies by 1% with the threads. Lower this when a change saves classes; never raise
   * it.
   */
  private static final int MAX_CLASSES = 2320;

  @Test
  void aNodeLoadsNoMoreClassesBeforeItsFirstServiceThanItDid(@TempDir Path folder)
      throws Exception {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      server.start();
      List<String> command =
          ChildJvm.command(
              List.of("-Xlog:class+load:file=classes.txt:none:filecount=0"),
              FirstService.class.getName(),
              server.connectString());

      ChildJvm.Ended ended =
          ChildJvm.run(
              folder.resolve("output"), new ProcessBuilder(command).directory(folder.toFile()));

      assertThat(ended.status()).as(ended.output()).isZero();
    }
    // The JDK's own classes differ between its versions, and the application chooses Logback.
    long classes =
        Files.readAllLines(folder.resolve("classes.txt")).stream()
            .filter(line ->
                !line.matches("(ch\\.qos|java|javax|jdk|sun|com\\.sun|org\\.(xml|w3c))\\..*"))
            .count();
    assertThat(classes).isBetween(MAX_CLASSES * 9L / 10, (long) MAX_CLASSES);
  }

  /** Founds a cluster, and halts when its service starts. */
  static final class FirstService {
    private FirstService() {}

    public static void main(String[] args) throws InterruptedException {
      ZooKeeperNode.builder(args[0])
          .cluster("shop")
          .node("node1")
          .warmup(false) // Its thread would race with the start.
          .resource(
              Resource.whileOpen(
                      "ledger",
                      activation -> {
                        Runtime.getRuntime().halt(0);
                        return () -> {};
                      })
                  .build())
          .join();
      new CountDownLatch(1).await();
    }
  }
}
