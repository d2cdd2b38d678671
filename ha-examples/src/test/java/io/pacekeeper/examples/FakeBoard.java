package io.pacekeeper.examples;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Base64;

/** The management board of one host. The host is off only at the second look after a request. */
final class FakeBoard implements AutoCloseable {
  static final String LOGIN = "admin:secret";

  // HPE's iLO ends its addresses with a slash.
  private static final String SYSTEM = "/redfish/v1/Systems/1/";
  private static final String RESET = SYSTEM + "Actions/ComputerSystem.Reset/";

  private final HttpServer server;
  private String power = "On";
  private String target = RESET;
  private int looks;
  private int cuts;
  private String error = "";
  private boolean stuck;
  private boolean silent;
  private int redirect;
  private String location = "";
  private int requests;

  FakeBoard() {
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

  synchronized int timesSwitchedOff() {
    return cuts;
  }

  /** From now on the board refuses each action with this body. */
  synchronized void refuse(String body) {
    error = body;
  }

  /** The host begins to lose its power, as after a request. */
  synchronized void beginPoweringOff() {
    power = "PoweringOff";
    looks = 0;
  }

  /** From now on the board accepts requests, but the host never loses its power. */
  synchronized void jam() {
    stuck = true;
  }

  /** From now on the board gives this address for its action. */
  synchronized void announce(String address) {
    target = address;
  }

  /** From now on the board redirects each address that lacks its last slash. */
  synchronized void redirect(int status) {
    redirect = status;
  }

  /** From now on the board redirects each request to this address. */
  synchronized void redirectTo(String address) {
    location = address;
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
    String login = "Basic " + Base64.getEncoder().encodeToString(LOGIN.getBytes(UTF_8));
    String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    if (!login.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
      exchange.sendResponseHeaders(401, -1);
    } else if (!location.isEmpty()) {
      exchange.getResponseHeaders().add("Location", location);
      exchange.sendResponseHeaders(307, -1);
    } else if (redirect != 0 && !request.endsWith("/")) {
      exchange.getResponseHeaders().add("Location", exchange.getRequestURI() + "/");
      exchange.sendResponseHeaders(redirect, -1);
    } else if (request.equals("GET " + SYSTEM)) {
      tellPower(exchange);
    } else if (!request.equals("POST " + RESET)) {
      exchange.sendResponseHeaders(404, -1);
    } else if (!error.isEmpty()) {
      exchange.sendResponseHeaders(400, 0);
      exchange.getResponseBody().write(error.getBytes(UTF_8));
    } else if (isOff() && body.contains("\"On\"")) {
      power = "On";
      exchange.sendResponseHeaders(204, -1);
    } else if (isOff() || !body.contains("\"ForceOff\"")) {
      exchange.sendResponseHeaders(409, -1);
    } else {
      beginPoweringOff();
      exchange.sendResponseHeaders(204, -1);
    }
    exchange.close();
  }

  private void tellPower(HttpExchange exchange) throws IOException {
    if (power.equals("PoweringOff") && !stuck && ++looks > 1) {
      power = "Off";
      cuts++;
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
