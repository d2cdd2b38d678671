package io.pacekeeper.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.cli.PkCall;
import java.util.Map;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(30)
class WebCommandTest {
  @ParameterizedTest
  @CsvSource({
    "--trusted-proxy 127.0.0.1, a trusted proxy but no host",
    "--trusted-proxy proxy.example --host shop.example, is not the address of a proxy",
    "--listen 192.0.2.1 --host shop.example, add --key-store or --trusted-proxy"
  })
  void aWrongUseOfProxiesIsNamed(String options, String message) {
    PkCall call =
        PkCall.pk(
            Map.of("PACEKEEPER_ZOOKEEPER", "127.0.0.1:1"),
            ("web --port 0 " + options).split(" ", -1));

    assertThat(call.err()).contains(message).hasLineCount(1);
  }
}
