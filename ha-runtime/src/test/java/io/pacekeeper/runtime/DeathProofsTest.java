package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.pacekeeper.runtime.companion.LifeSocketTest;
import java.io.IOException;
import java.nio.file.Path;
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

  private DeathProofs joinThreeTimes() {
    DeathProofs proofs = new DeathProofs("node1", folder.toString(), "first");
    proofs.exchange();
    proofs.joinedAgain("second");
    proofs.joinedAgain("third");
    return proofs;
  }

  private Set<String> proved() {
    DeathProofs next = new DeathProofs("node1", folder.toString(), "next");
    Set<String> ended = next.exchange();
    next.close();
    return ended;
  }

  @Test
  void theEndOfAJvmAlsoProvesThatOfItsLastIncarnation() {
    DeathProofs proofs = joinThreeTimes();
    assertThat(proved()).isEmpty();

    proofs.keep();
    proofs.close();

    assertThat(proved()).containsExactlyInAnyOrder("first", "third");
  }

  @Test
  void aNodeWhoseJvmGoesOnLeavesNoProof() {
    joinThreeTimes().close();

    assertThat(proved()).isEmpty();
  }
}
