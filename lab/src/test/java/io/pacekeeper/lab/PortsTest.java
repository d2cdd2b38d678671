package io.pacekeeper.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.programs.Ports;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The ports of test servers, which nobody else may take while a server is down. */
class PortsTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  @Test
  void aPortStaysReservedAfterItsServerHasStopped() throws IOException {
    int port = Ports.reserve();
    new ServerSocket(port, 1, LOOPBACK).close();

    // This is how another JVM would try to reserve it.
    assertThatThrownBy(() -> new DatagramSocket(port, LOOPBACK).close())
        .isInstanceOf(BindException.class);
  }

  @Test
  void portsAreDistinctAndLieBelowTheUsualEphemeralRange() {
    assertThat(Stream.generate(Ports::reserve).limit(50))
        .doesNotHaveDuplicates()
        .allMatch(port -> port < 32_768);
  }
}
