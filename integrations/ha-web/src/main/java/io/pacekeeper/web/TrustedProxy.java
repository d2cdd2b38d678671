package io.pacekeeper.web;

import com.google.common.net.InetAddresses;
import com.google.common.primitives.Ints;
import java.math.BigInteger;
import java.net.InetAddress;

/** The addresses of proxies that the user trusts: those that share their first bits with one. */
record TrustedProxy(InetAddress network, int bits) {
  /** Reads an address such as {@code 10.0.0.7}, or a network such as {@code 10.0.0.0/24}. */
  static TrustedProxy parse(String text) {
    String[] parts = text.split("/", 2);
    if (InetAddresses.isInetAddress(parts[0])) {
      InetAddress network = InetAddresses.forString(parts[0]);
      Integer bits = parts.length == 1 ? Integer.valueOf(length(network)) : Ints.tryParse(parts[1]);
      if (bits != null && bits == 0) {
        throw new IllegalArgumentException(
            text + " would trust every client: name only the addresses of your proxies");
      }
      if (bits != null && bits > 0 && bits <= length(network)) {
        return new TrustedProxy(network, bits);
      }
    }
    throw new IllegalArgumentException(
        "'" + text + "' is not the address of a proxy: write it like 10.0.0.7 or 10.0.0.0/24");
  }

  boolean has(InetAddress address) {
    return length(address) == length(network) && prefix(address).equals(prefix(network));
  }

  private BigInteger prefix(InetAddress address) {
    return new BigInteger(1, address.getAddress()).shiftRight(length(address) - bits);
  }

  private static int length(InetAddress address) {
    return address.getAddress().length * Byte.SIZE;
  }
}
