package io.pacekeeper.cli.cluster;

import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.document.Transfer;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.backup.Backup;
import io.pacekeeper.store.backup.BackupFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk cluster backup}: saves the whole cluster to a file. */
@Command(
    name = "backup",
    description =
        "Saves the cluster to a file, with its checkpoints and the records of its jobs. The cluster may be running.")
final class ClusterBackup implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @ParentCommand private ClusterCommand parent;

  @Parameters(paramLabel = "FILE", description = "The file. Only its owner can read it.")
  private Path file;

  @Option(names = "--force", description = "Replaces the file once the new backup is complete.")
  private boolean force;

  @Option(
      names = "--moved",
      description = "Saves what a move has left in the old store, if all later copies are lost.")
  private boolean moved;

  @Override
  public Integer call() {
    if (file.toString().equals("-")) {
      throw new HaException("a backup cannot go to the standard output: name a file");
    }
    // After a disaster, the file may be all that is left of the cluster.
    if (!force && Files.isRegularFile(file) && file.toFile().length() > 0) {
      throw new HaException(
          "nothing was saved: %s exists; choose another name, or use --force".formatted(file));
    }
    try (ClusterClient client = parent.connect()) {
      Backup backup = Backup.take(client, Instant.now());
      Transfer transfer = backup.config().transfer();
      if (transfer != null && transfer.stage() == Transfer.Stage.MOVED) {
        // A nightly script with the old address would succeed for ever.
        if (!moved) {
          throw new HaException(
              "nothing was saved, because " + transfer.describe() + ", or --moved if it is lost");
        }
      } else if (moved) {
        throw new HaException("nothing was saved: the cluster has not moved, so leave out --moved");
      }
      BackupFile.write(file, backup);
      spec.commandLine()
          .getOut()
          .println(
              "Cluster %s has been saved to %s. Services, shards and jobs with checkpoints: %s."
                  .formatted(backup.cluster(), file, backup.checkpoints()));
      RoleAdvice.lines(backup, Map.of()).forEach(spec.commandLine().getOut()::println);
    }
    return ExitStatus.DONE;
  }
}
