package io.pacekeeper.lab.manual;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Base64;

/** The management board of one host. The host is off only at the second look after a request. */
final class RedfishBoard implements AutoCloseable {
  static final String LOGIN = Base64.getEncoder().encodeToString("admin:secret".getBytes(UTF_8));

  private static final String SYSTEM = "/redfish/v1/Systems/1";
  private static final String RESET = SYSTEM + "/Actions/ComputerSystem.Reset";

  private final HttpServer server;
  private String power = "On";
  private int looks;
  private String target = RESET;
  private boolean asked;
  private boolean lags;
  private int redirect;
  private String location = "";
  private int requests;
  private boolean silent;

  RedfishBoard() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::answer);
    server.start();
  }

  String system() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + SYSTEM;
  }

  synchronized boolean isOff() {
    return power.equals("Off");
  }

  /** Nothing switches the host on again. */
  int timesSwitchedOff() {
    return isOff() ? 1 : 0;
  }

  /** The host stays in this state until a request switches it off. */
  synchronized void hangIn(String state) {
    power = state;
  }

  /** The board reports the old state until the host is off. */
  synchronized void lag() {
    lags = true;
  }

  /** From now on the board redirects each address that lacks a slash at its end. */
  synchronized void redirect(int status) {
    redirect = status;
  }

  /** From now on the board redirects each request to this address. */
  synchronized void redirectTo(String address) {
    location = address;
  }

  /** From now on the board gives this address for its action. */
  synchronized void announce(String address) {
    target = address;
  }

  synchronized int requests() {
    return requests;
  }

  synchronized void silence() {
    silent = true;
  }

  private synchronized void answer(HttpExchange exchange) throws IOException {
    requests++;
    if (silent) {
      return;
    }
    String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
    String end = redirect == 0 ? "" : "/";
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    if (!("Basic " + LOGIN).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
      exchange.sendResponseHeaders(401, -1);
    } else if (!location.isEmpty()) {
      exchange.getResponseHeaders().add("Location", location);
      exchange.sendResponseHeaders(307, -1);
    } else if (!request.endsWith(end)) {
      exchange.getResponseHeaders().add("Location", exchange.getRequestURI() + end);
      exchange.sendResponseHeaders(redirect, -1);
    } else if (request.equals("GET " + SYSTEM + end)) {
      tellPower(exchange);
    } else if (!request.equals("POST " + RESET + end)) {
      exchange.sendResponseHeaders(404, -1);
    } else if (asked || !body.contains("\"ForceOff\"")) {
      exchange.sendResponseHeaders(409, -1);
    } else {
      asked = true;
      power = lags ? power : "PoweringOff";
      exchange.sendResponseHeaders(204, -1);
    }
    exchange.close();
  }

  private void tellPower(HttpExchange exchange) throws IOException {
    if (asked && ++looks > 1) {
      power = "Off";
    }
    exchange.sendResponseHeaders(200, 0);
    String system =
        """
        {"PowerState": "%s", "Actions": {"#ComputerSystem.Reset": {"target": "%s"}}}
        """
            .formatted(power, target);
    exchange.getResponseBody().write(system.getBytes(UTF_8));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
