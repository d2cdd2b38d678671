package io.pacekeeper.simulator.costs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * In a repository with two releases, a commit between them and a commit after them. As text, the
 * newer release sorts before the older. It needs git.
 */
@Tag("slow")
class BaselineTest {
  private static final String TRADES =
      """
      [unreleased]
      idle: cut
      [0.10.0]
      idle: crash
      [0.9.0]
      idle: outage
      """;

  @TempDir Path root;
  private Git git;
  private Changelog changelog;

  @BeforeEach
  void commitFourTimes() throws Exception {
    git = new Git(root);
    git("init");
    for (int i = 0; i < 4; i++) {
      git("commit", "--allow-empty", "--no-gpg-sign", "--no-verify", "-m", "change");
    }
    changelog =
        new Changelog(
            """
            | unreleased | the newest | 12 |
            | 0.10.0 | `%s` | 12 |
            | 0.9.0 | `%s` | 12 |
            | 0.8.0 | `0123abcd` | 12 |
            """
                .formatted(git.commit("HEAD~1").orElseThrow(), git.commit("HEAD~3").orElseThrow()));
  }

  @Test
  void theDefaultIsTheNewestRelease() throws Exception {
    assertThat(Baseline.find(null, changelog, git))
        .isEqualTo(new Baseline("0.10.0", git.commit("HEAD~1").orElseThrow()));
  }

  @Test
  void onlyTheTradesOfNewerSectionsCount() throws Exception {
    assertThat(tradesSince("HEAD")).containsExactly("idle: cut");
    assertThat(tradesSince("0.10.0")).containsExactly("idle: cut");
    assertThat(tradesSince("HEAD~2")).containsExactly("idle: cut", "idle: crash");
    assertThat(tradesSince("0.9.0")).containsExactly("idle: cut", "idle: crash");
  }

  @Test
  void anUnknownBuildIsRefusedWithItsRemedy() {
    assertThatThrownBy(() -> tradesSince("3.0.0"))
        .hasMessageContaining("neither a release nor a commit");
    assertThatThrownBy(() -> tradesSince("0.8.0")).hasMessageContaining("git fetch --unshallow");
  }

  private List<String> tradesSince(String name) throws Exception {
    return Baseline.find(name, changelog, git).tradesSince(TRADES, changelog, git).kinds().stream()
        .map(Kind::toString)
        .toList();
  }

  private void git(String... words) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of("git", "-c", "user.name=test", "-c", "user.email=test@example.org"));
    command.addAll(List.of(words));
    Process process =
        new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }
}
