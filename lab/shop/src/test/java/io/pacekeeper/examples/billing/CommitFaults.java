package io.pacekeeper.examples.billing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.boot.SpringApplication;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/**
 * Signals its own JVM around a commit, once for each file that asks for it, such as {@code
 * KILL-before}.
 */
final class CommitFaults implements TransactionExecutionListener {
  /** While this file exists, every fourth commit or so fails. */
  static final String CONFLICTS = "conflicts";

  private static final Path FOLDER = Path.of(System.getProperty("faults", ""));

  public static void main(String[] arguments) {
    SpringApplication.run(new Class<?>[] {BillingOnce.class, CommitFaults.class}, arguments);
  }

  @Override
  public void beforeCommit(TransactionExecution transaction) {
    if (Files.exists(FOLDER.resolve(CONFLICTS)) && ThreadLocalRandom.current().nextInt(4) == 0) {
      throw new OptimisticLockingFailureException("a user has changed the customer");
    }
    signal("before", "0").ifPresent(kill -> kill.onExit().join());
    signal("during", "0.02");
  }

  @Override
  public void afterCommit(TransactionExecution transaction, Throwable failure) {
    signal("after", "0").ifPresent(kill -> kill.onExit().join());
  }

  private static Optional<Process> signal(String moment, String seconds) {
    long pid = ProcessHandle.current().pid();
    try {
      for (String signal : List.of("KILL", "STOP")) {
        if (Files.deleteIfExists(FOLDER.resolve(signal + "-" + moment))) {
          Files.writeString(FOLDER.resolve("victim"), Long.toString(pid));
          return Optional.of(
              new ProcessBuilder(
                      "sh", "-c", "sleep %s; kill -%s %s".formatted(seconds, signal, pid))
                  .start());
        }
      }
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
