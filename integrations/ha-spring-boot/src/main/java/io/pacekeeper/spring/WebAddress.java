package io.pacekeeper.spring;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Builds the URL at which other nodes reach this application. It reads properties rather than
 * asking the web server, whose classes differ between Spring Boot 3 and 4.
 *
 * <p>The URL is published as the node attribute {@code web-address}. That is a fallback for the
 * attribute {@code address}, which the application may set. A separate attribute is needed because
 * the port is known only after the web server has started, and a write to {@code address} at that
 * time could overwrite the application's value.
 *
 * <p>The scheme is {@code https} if {@code server.ssl} is enabled. The host is the first of these:
 *
 * <ul>
 *   <li>{@code server.address}, if it is set and is not a wildcard.
 *   <li>The IP address of the machine's host name, if it is not a loopback address.
 *   <li>The host name itself.
 * </ul>
 */
final class WebAddress {
  private WebAddress() {}

  /** Returns nothing if no web server has started, or if the host's name does not resolve. */
  static Optional<String> of(Environment environment) {
    int port = environment.getProperty("local.server.port", Integer.class, -1);
    if (port <= 0) {
      return Optional.empty();
    }
    Binder settings = Binder.get(environment);
    boolean secure =
        settings.bind("server.ssl", Bindable.mapOf(String.class, Object.class)).isBound()
            && settings.bind("server.ssl.enabled", Boolean.class).orElse(true);
    try {
      String host = host(environment.getProperty("server.address", ""));
      return Optional.of((secure ? "https://" : "http://") + host + ":" + port);
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }

  private static String host(String bound) throws UnknownHostException {
    if (!bound.isBlank()) {
      InetAddress only = InetAddress.getByName(bound.strip());
      if (!only.isAnyLocalAddress()) {
        return literal(only);
      }
    }
    return forOthers(InetAddress.getLocalHost());
  }

  /** The name of a pod does not resolve elsewhere, and Debian gives its own name 127.0.1.1. */
  static String forOthers(InetAddress own) {
    return own.isLoopbackAddress() ? own.getHostName() : literal(own);
  }

  private static String literal(InetAddress address) {
    String text = address.getHostAddress();
    return text.contains(":") ? "[" + text + "]" : text;
  }
}
