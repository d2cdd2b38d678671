package io.pacekeeper.runtime.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node starts while its host has only loopback. */
class AnnouncementTest {
  private final List<String> announced = new ArrayList<>();
  private String own = "127.0.0.1";

  private Announcement start() throws SocketException {
    return new Announcement(
        "shop", () -> new PeerAddress(own, 7400), address -> announced.add(address.host()));
  }

  @Test
  void theAddressIsChosenWhenTheStoreIsFirstReached() throws SocketException {
    Announcement announcement = start();
    own = "192.0.2.1";
    announcement.storeReached();
    own = "192.0.2.99";
    announcement.storeReached();

    assertThat(announced).containsExactly("127.0.0.1", "192.0.2.1");
    assertThat(announcement.isProvisional()).isFalse();
  }

  @Test
  void loopbackStaysProvisionalIfTheStoreIsOnTheSameHost() throws SocketException {
    Announcement announcement = start();
    announcement.storeReached();
    assertThat(announcement.isProvisional()).isTrue();

    own = "192.0.2.1";
    announcement.review();

    assertThat(announced).containsExactly("127.0.0.1", "192.0.2.1");
  }
}
