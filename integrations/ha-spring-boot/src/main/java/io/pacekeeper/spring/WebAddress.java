package io.pacekeeper.spring;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * The URL at which other nodes reach this application. It comes from properties, because the types
 * of the web server differ between Spring Boot 3 and 4.
 *
 * <p>The URL is published as the node attribute {@code web-address}, which is used if the attribute
 * {@code address} is unset. The starter never sets {@code address} itself, because the port is
 * known only after the web server has started, and a write at that time could replace a value that
 * the application has set.
 *
 * <p>The scheme is {@code https} if {@code server.ssl} is enabled. The host is
 * {@code server.address}. If that property is unset or a wildcard, the machine's host name is
 * resolved to an IP address. If the result is a loopback address, the host name is used instead.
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
