package io.pacekeeper.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UserTextTest {
  private static final String SMILE = Character.toString(0x1F600);

  @ParameterizedTest
  @ValueSource(ints = {0, '\n', '\t', 0x1B, 0x85, 0x9B, 0x2028, 0x2029, 0x202E, 0xD83D, 0xE0041})
  void whatATerminalWouldObeyOrAStoreRefuseBecomesASpace(int codePoint) {
    String text = "_no_disk _ left_".replace("_", Character.toString(codePoint));

    assertThat(UserText.line(text)).isEqualTo("no disk left");
    assertThat(FencingResult.failed(text).detail()).isEqualTo("no disk left");
  }

  @ParameterizedTest
  @CsvSource({
    "passwd, hunter2, ***",
    "hexadecimal_kg, 0a1b, ***",
    "primary_conninfo_opt, keepalives=1 password=hunter2, keepalives=1 password=***",
    "testurl, https://ann:hunter2@web/status, https://ann:***@web/status",
    "testurl, https://web:8443/status?to=ann@web, https://web:8443/status?to=ann@web",
    "unit, systemd:getty@tty1.service, systemd:getty@tty1.service"
  })
  void anAgentIsShownWithoutItsPasswords(String name, String value, String shown) {
    AgentDefinition agent = new AgentDefinition("fence_ipmilan").with(name, value);

    assertThat(agent.masked().parameters()).containsEntry(name, shown);
  }

  @Test
  void lettersAndSymbolsStay() {
    assertThat(UserText.line("Größe " + SMILE, 8)).isEqualTo("Größe " + SMILE);
  }

  @ParameterizedTest
  @ValueSource(ints = {0x200C, 0x200D})
  void joinersStay(int joiner) {
    String text = SMILE + Character.toString(joiner) + SMILE;

    assertThat(UserText.line(text)).isEqualTo(text);
  }

  @Test
  void aCutKeepsTheLimitAndSplitsNoCharacter() {
    assertThat(UserText.line("abcdefgh", 7)).isEqualTo("abcd...");
    assertThat(UserText.line(SMILE.repeat(9), 6)).isEqualTo(SMILE + "...");
  }
}
