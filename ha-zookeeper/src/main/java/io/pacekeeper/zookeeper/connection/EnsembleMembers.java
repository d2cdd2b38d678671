package io.pacekeeper.zookeeper.connection;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The hosts of an ensemble's servers, as ZooKeeper lists them in {@code /zookeeper/config}. A
 * standalone server lists none.
 */
public record EnsembleMembers(List<String> hosts) {
  /** A server may have several addresses, as in {@code server.1=a:2888:3888|[::1]:2888:3888}. */
  private static final Pattern HOST =
      Pattern.compile("(?m)(?:^server\\.\\d+=|\\|)(\\[[^]]+]|[^:]+):");

  public static EnsembleMembers parse(String config) {
    return new EnsembleMembers(HOST.matcher(config).results().map(host -> host.group(1)).toList());
  }

  /** Returns whether all hosts resolve only to loopback addresses. May block on DNS lookups. */
  public boolean areOnLoopback() {
    return hosts.stream()
        .allMatch(host -> Addresses.areLoopback(InetSocketAddress.createUnresolved(host, 0)));
  }
}
