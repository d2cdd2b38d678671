package io.pacekeeper.api.internal;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.pacekeeper.api.AgentDefinition;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentSecretsTest {
  private static void check(String name, String value) {
    AgentSecrets.requireNone(
        new AgentDefinition("ocf:heartbeat:docker", new TreeMap<>(Map.of(name, value))));
  }

  @ParameterizedTest
  @CsvSource({
    "password, two words",
    "url, postgres://ann:secret@db/shop",
    "conninfo, host=db password = secret",
    "run_opts, -p 80:80 -e MYSQL_ROOT_PASSWORD=secret"
  })
  void aPasswordIsRefused(String name, String value) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> check(name, value))
        .withMessageContaining("secretFile(\"" + name);
  }

  @ParameterizedTest
  @CsvSource({
    "image, registry.example.com:5000/app@sha256:0123abcd",
    "run_opts, -p 80:80 -e MAIL=ops@example.com",
    "run_opts, -e MYSQL_ALLOW_EMPTY_PASSWORD=yes -e PWD=/app",
    "socket, unix:@abstract",
    "password@file, /run/secrets/db"
  })
  void whatOnlyResemblesAPasswordIsAccepted(String name, String value) {
    assertThatNoException().isThrownBy(() -> check(name, value));
  }
}
