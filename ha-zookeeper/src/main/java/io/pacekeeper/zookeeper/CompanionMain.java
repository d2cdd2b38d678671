package io.pacekeeper.zookeeper;

import io.pacekeeper.runtime.companion.CompanionProgram;
import io.pacekeeper.store.companion.CompanionClassPath;
import io.pacekeeper.zookeeper.companion.CompanionSettings;
import io.pacekeeper.zookeeper.companion.ZooKeeperDeathReporter;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The main class of the companion process for clusters in ZooKeeper. */
final class CompanionMain {
  private static final String TRUST_STORE = "javax.net.ssl.trustStore";

  private static final List<String> CLIENT =
      List.of("org.apache.zookeeper.ZooKeeper", "org.apache.zookeeper.data.Stat");

  /** A class of each jar that ZooKeeper's client loads, though it may not use it. */
  private static final List<String> NETTY =
      List.of(
          "io.netty.handler.ssl.SslContext",
          "io.netty.buffer.ByteBuf",
          "io.netty.util.ReferenceCounted",
          "io.netty.channel.Channel",
          "io.netty.handler.codec.ByteToMessageDecoder",
          "io.netty.handler.codec.DecoderException",
          "io.netty.resolver.AddressResolver",
          "io.netty.channel.unix.UnixChannel",
          "io.netty.channel.epoll.Epoll");

  private CompanionMain() {}

  static List<String> classPath() {
    return CompanionClassPath.locate(CompanionMain.class, CLIENT, NETTY);
  }

  /** Runs the companion. It takes no arguments and reads its settings from standard input. */
  public static void main(String[] args) {
    CompanionProgram.run(map -> {
      CompanionSettings settings = CompanionSettings.of(map);
      Set<String> own = System.getProperties().stringPropertyNames();
      if (!namesTls(
          Stream.concat(own.stream(), settings.options().properties().keySet().stream()))) {
        // ZooKeeper's client would load Java's trust store and keep it in memory, even without
        // TLS.
        System.setProperty(TRUST_STORE, "NONE");
      }
      return new ZooKeeperDeathReporter(settings);
    });
  }

  /** Returns whether any of these properties is about TLS. */
  static boolean namesTls(Stream<String> properties) {
    return properties.anyMatch(name ->
        name.equals("zookeeper.client.secure")
            || name.startsWith("zookeeper.ssl.")
            || name.startsWith("javax.net.ssl."));
  }
}
