package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.env.MockEnvironment;

class WebAddressTest {
  private final MockEnvironment environment =
      new MockEnvironment()
          .withProperty("local.server.port", "81")
          .withProperty("server.address", "127.0.0.1");

  @ParameterizedTest
  @CsvSource({
    "server.port, 0, http://127.0.0.1:81",
    "server.address, ::1, http://[0:0:0:0:0:0:0:1]:81",
    "server.ssl.bundle, web, https://127.0.0.1:81",
    "server.ssl.enabled, false, http://127.0.0.1:81",
    "local.server.port, -1,"
  })
  void itFollowsTheWebServer(String property, String value, String url) {
    assertThat(WebAddress.of(environment.withProperty(property, value)))
        .isEqualTo(Optional.ofNullable(url));
  }

  @Test
  void aServerOnAllInterfacesHasTheAddressOfItsHost() throws IOException {
    assertThat(WebAddress.of(environment.withProperty("server.address", "0.0.0.0")))
        .isEqualTo(WebAddress.of(environment.withProperty("server.address", "")));
    assertThat(WebAddress.forOthers(InetAddress.getByAddress("pod", new byte[] {10, 0, 0, 5})))
        .isEqualTo("10.0.0.5");
    assertThat(WebAddress.forOthers(InetAddress.getByAddress("host1", new byte[] {127, 0, 1, 1})))
        .isEqualTo("host1");
  }
}
