package io.pacekeeper.cli.cluster;

import static io.pacekeeper.cli.advice.Advice.advised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.cli.PkCall;
import io.pacekeeper.store.backup.Restoration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows the advice around backups, restores and moves. No checkpoint may be lost. */
@Tag("slow")
class MoveAdviceTest extends BackupFixture {
  private String from() {
    return " --from " + servers() + " --from-chroot " + chroot("");
  }

  private void hasTheCheckpoints(String place) {
    assertThat(pk("checkpoint", "show", "--chroot", chroot(place)).out()).contains("5000");
  }

  @Test
  void aDryRunAgainstTheLiveStoreIsSentToAnotherPlace() {
    succeeds(cluster("", "backup FILE"));

    PkCall refused = cluster("", "restore FILE --dry-run");
    fails(refused, "name an empty one with --store");
    assertThat(refused.err()).contains("--chroot").doesNotContain("destroy");

    succeeds(cluster("new", "restore FILE --dry-run"));
    hasTheCheckpoints("");
  }

  @Test
  void eachStepOfAMoveNamesTheNext() {
    succeeds(cluster("", "backup FILE"));

    PkCall trial = cluster("new", "restore FILE --dry-run" + from());
    PkCall retired = pk(advised("pk cluster retire", trial.out()));
    file = file.resolveSibling("retired.backup");
    succeeds(pk(advised("pk cluster backup", retired.out(), file.toString())));

    succeeds(cluster("new", "restore FILE" + from()));
    hasTheCheckpoints("new");
  }

  @Test
  void aRetirementWithoutANewStoreIsUndone() {
    succeeds(cluster("", "retire"));
    start("node1");
    String status = pk("status").out();

    assertThat(status).contains("if it has none, run pk");
    fails(pk(advised("pk cluster unretire", status)), "use --force");
    succeeds(pk(advised("pk cluster unretire", status, "--force")));

    awaitStarted("ledger", "node1");
    hasTheCheckpoints("");
  }

  @Test
  void anInterruptedRestoreIsRepeated() {
    succeeds(cluster("", "backup FILE"));
    assertThatThrownBy(
            () -> Restoration.run(backupOf(old), interrupted(connect("new")), null, note(0)))
        .hasMessageContaining("did not finish");
    String status = pk("status", "--chroot", chroot("new")).out();

    succeeds(pk(advised("pk cluster restore", status, file.toString(), "--chroot", chroot("new"))));

    hasTheCheckpoints("new");
  }
}
