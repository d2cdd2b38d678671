package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import javax.net.SocketFactory;

/** Sends requests as they are written, with headers that an HTTP client would not allow. */
final class Visitor {
  final Map<String, String> headers = new HashMap<>();
  private final SocketFactory sockets;
  private final int port;
  private InetAddress source = InetAddress.getLoopbackAddress();

  record Answer(int status, String head, String body) {
    String field(String name) {
      try {
        return new ObjectMapper().readTree(body).path(name).asText();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  Visitor(PageServer server) {
    this(server, SocketFactory.getDefault());
  }

  Visitor(PageServer server, SocketFactory sockets) {
    this(server.port(), sockets);
  }

  Visitor(int port, SocketFactory sockets) {
    this.sockets = sockets;
    this.port = port;
    with("Host", "localhost:" + port).with("Origin", "http://localhost:" + port);
  }

  Visitor with(String header, String value) {
    headers.put(header, value);
    return this;
  }

  /** Connects from another address of loopback. */
  Visitor from(String address) {
    source = InetAddresses.forString(address);
    return this;
  }

  Visitor as(String user) throws IOException {
    Answer answer = logIn(user, Shop.password(user));
    assertThat(answer.status()).as(answer.body()).isEqualTo(200);
    return with("Cookie", answer.head().replaceFirst("(?s).*Set-Cookie: ([^;]+).*", "$1"));
  }

  Answer logIn(String user, String password) throws IOException {
    return post("/login", Map.of("user", user, "password", password));
  }

  Answer get(String path) throws IOException {
    return ask("GET " + path, "");
  }

  Answer post(String path, Map<String, String> body) throws IOException {
    return ask("POST " + path, new ObjectMapper().writeValueAsString(body));
  }

  /**
   * Asks for a preview, and confirms it. Returns the refusal of either request, or else the result
   * of the change when it has ended.
   */
  Answer change(String verb, String resource, String node) throws IOException {
    Map<String, String> action =
        new HashMap<>(Map.of("verb", verb, "resource", resource, "node", node));
    Answer preview = post("/preview", action);
    if (preview.status() != 200) {
      return preview;
    }
    action.put("digest", preview.field("digest"));
    Answer begun = post("/begin", action);
    if (begun.status() != 200) {
      return begun;
    }
    String result = "/result?id=" + begun.field("id");
    return await()
        .pollDelay(Duration.ZERO)
        .atMost(Duration.ofSeconds(50))
        .until(() -> get(result), answer -> !answer.field("state").equals("going"));
  }

  Answer ask(String request, String body) throws IOException {
    try (Socket socket = send(request, body)) {
      String[] parts =
          new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
              .split("\r\n\r\n", 2);
      return new Answer(Integer.parseInt(parts[0].split(" ", 3)[1]), parts[0], parts[1]);
    }
  }

  /** Opens the stream of events, and waits until it has begun. */
  Socket watch() throws IOException {
    Socket socket = send("GET /events", "");
    assertThat(socket.getInputStream().readNBytes(12))
        .asString(StandardCharsets.UTF_8)
        .endsWith("200");
    return socket;
  }

  private Socket send(String request, String body) throws IOException {
    Socket socket = sockets.createSocket(InetAddress.getLoopbackAddress(), port, source, 0);
    socket.setSoTimeout(30_000);
    StringBuilder text = new StringBuilder(request + " HTTP/1.0\r\n");
    headers.forEach((name, value) -> text.append(name + ": " + value + "\r\n"));
    text.append("Content-Length: " + body.length() + "\r\n\r\n" + body);
    socket.getOutputStream().write(text.toString().getBytes(StandardCharsets.UTF_8));
    return socket;
  }
}
