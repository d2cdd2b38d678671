package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DebuggerWarningTest {
  private static final Duration LEASE = Duration.ofSeconds(20);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-agentlib:jdwp=server=y",
        "-Xrunjdwp:server=y",
        "-agentpath:/jdk/lib/libjdwp.so=server=y"
      })
  void aJvmWithADebugAgentIsToldWhatToSetUntilItHasDoneSo(String agent) {
    assertThat(DebuggerWarning.of(List.of("-Xmx1g", agent), LEASE))
        .contains("breakpoint", "max-lease=30min");
    assertThat(DebuggerWarning.of(List.of(agent), Duration.ofMinutes(30))).isNull();
  }

  @Test
  void otherAgentsGetNoWarning() {
    assertThat(
            DebuggerWarning.of(List.of("-javaagent:jacoco.jar", "-agentpath:/profiler.so"), LEASE))
        .isNull();
  }
}
