package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.pacekeeper.runtime.companion.LifeSocketTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(value = OS.LINUX, disabledReason = "the proof needs Linux")
class DeathProofsTest {
  @TempDir(factory = LifeSocketTest.OnLocalVolume.class)
  Path folder;

  @BeforeEach
  void requireAVolume() throws IOException {
    assumeThat(LifeSocketTest.isLocal(folder))
        .as("the temporary folder is on a local volume")
        .isTrue();
  }

  private List<String> folders(String... names) throws IOException {
    List<String> paths = new ArrayList<>();
    for (String name : names) {
      paths.add(Files.createDirectories(folder.resolve(name)).toString());
    }
    return paths;
  }

  private DeathProofs joinThreeTimes() throws IOException {
    return joinThreeTimes(folders("a", "b"));
  }

  private static DeathProofs joinThreeTimes(List<String> folders) {
    DeathProofs proofs = new DeathProofs("node1", folders, "first");
    proofs.exchange();
    proofs.joinedAgain("second");
    proofs.joinedAgain("third");
    return proofs;
  }

  private Set<String> proved() throws IOException {
    return provedIn("a", "b");
  }

  private Set<String> provedIn(String... names) throws IOException {
    DeathProofs next = new DeathProofs("node1", folders(names), "next");
    Set<String> ended = next.exchange();
    next.close();
    return ended;
  }

  @Test
  void theEndOfAJvmAlsoProvesThatOfItsLastIncarnation() throws IOException {
    DeathProofs proofs = joinThreeTimes();
    assertThat(proved()).isEmpty();

    proofs.keep();
    proofs.close();

    assertThat(proved()).containsExactlyInAnyOrder("first", "third");
  }

  @Test
  void aNodeWhoseJvmGoesOnLeavesNoProof() throws IOException {
    joinThreeTimes().close();

    assertThat(proved()).isEmpty();
  }

  @Test
  void oneSharedFolderIsEnough() throws IOException {
    DeathProofs proofs = joinThreeTimes();
    proofs.keep();
    proofs.close();

    assertThat(provedIn("a", "c")).containsExactlyInAnyOrder("first", "third");
    assertThat(provedIn("c", "b")).containsExactlyInAnyOrder("first", "third");
    assertThat(provedIn("c")).isEmpty();
  }

  @Test
  void aFolderThatFailsDoesNotCostTheProofInTheOther() throws IOException {
    DeathProofs proofs =
        joinThreeTimes(List.of(folder.resolve("missing").toString(), folders("b").getFirst()));
    assertThat(proved()).isEmpty();

    proofs.keep();
    proofs.close();

    assertThat(proved()).containsExactlyInAnyOrder("first", "third");
  }

  @Test
  void aLivingJvmIsNotProvedDeadIfOneFolderIsMovedOverTheOther() throws IOException {
    DeathProofs proofs = joinThreeTimes();
    Files.move(folder.resolve("b"), folder.resolve("c"));
    Files.move(folder.resolve("a"), folder.resolve("b"));

    assertThat(provedIn("a", "b", "c")).isEmpty();
    proofs.close();
    assertThat(provedIn("a", "b", "c")).isEmpty();
  }
}
