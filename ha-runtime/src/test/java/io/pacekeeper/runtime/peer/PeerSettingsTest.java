package io.pacekeeper.runtime.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PeerSettingsTest {

  private static final Duration LEASE = Duration.ofSeconds(3);
  private static final PeerSettings OFF = PeerSettings.NONE;
  private static final PeerSettings ON = OFF.withPort(0);

  @Test
  void theOtherOptionsNeedAPort() {
    for (PeerSettings alone :
        List.of(OFF.withAddress("a"), OFF.withBindAddress("::"), OFF.withLimit(LEASE))) {
      assertThatThrownBy(() -> alone.checked(LEASE)).hasMessageContaining("without a peer port");
      assertThat(alone.withPort(1).checked(LEASE).isOn()).isTrue();
    }
  }

  @Test
  void theLimitIsBetweenTheLeaseAndADay() {
    assertThatThrownBy(() -> ON.withLimit(LEASE.minusMillis(1)).checked(LEASE))
        .hasMessageContaining("at least the lease");
    assertThatThrownBy(() -> ON.withLimit(Duration.ofHours(25))).hasMessageContaining("24 hours");
  }

  @Test
  void addressesAreChecked() {
    for (String good : List.of("shop_1.example:7", "192.0.2.1:65535", "[2001:db8::1]:7")) {
      assertThat(ON.withAddress(good).announced).hasToString(good);
    }
    assertThat(ON.withAddress("2001:db8::1").announced)
        .isEqualTo(new PeerAddress("2001:db8::1", 0));
    for (String bad :
        List.of(
            "", "7630", ":7", "a:", "a:0", "a:65536", "a b", "udp://a", "0.0.0.0", "[::]:7",
            "[abc]", "1.2.3")) {
      assertThatThrownBy(() -> ON.withAddress(bad)).hasMessageEndingWith("it is '" + bad + "'");
    }
    assertThatThrownBy(() -> ON.withBindAddress("a:7")).hasMessageContaining("without a port");
    assertThatThrownBy(() -> ON.withBindAddress("224.0.0.1")).hasMessageContaining("of this host");
    assertThatThrownBy(() -> ON.withPort(65_536)).hasMessageContaining("0 to 65535");
  }

  @Test
  void theDefaultAddressIsOneThatOthersCanReach() {
    List<InetAddress> own =
        addresses("127.0.0.1", "fe80::1", "2001:db8::1", "192.0.2.1", "192.0.2.2").toList();

    assertThat(OwnAddress.choose(addresses("127.0.1.1", "192.0.2.2"), own)).isEqualTo(own.get(4));
    assertThat(OwnAddress.choose(addresses("127.0.0.1"), own)).isEqualTo(own.get(3));
    assertThat(OwnAddress.choose(addresses(), own.subList(0, 3))).isEqualTo(own.get(2));
    assertThat(OwnAddress.choose(addresses(), own.subList(0, 2)).isLoopbackAddress()).isTrue();
  }

  private static Stream<InetAddress> addresses(String... literals) {
    return Stream.of(literals).map(InetAddresses::forString);
  }
}
