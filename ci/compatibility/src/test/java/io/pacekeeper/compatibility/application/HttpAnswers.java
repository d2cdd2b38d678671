package io.pacekeeper.compatibility.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Sends requests to this machine, and notes what a client relies on in each answer: the status, the
 * media type, and the name and type of each JSON field that has a value.
 */
final class HttpAnswers {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient client =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .cookieHandler(new CookieManager())
          .build();
  private final SortedSet<String> lines = new TreeSet<>();
  private final String origin;

  HttpAnswers(int port) {
    origin = "http://127.0.0.1:" + port;
  }

  SortedSet<String> lines() {
    return lines;
  }

  JsonNode ask(String method, String path) throws IOException, InterruptedException {
    return ask(method, path, Map.of());
  }

  /** Gets JSON, and notes nothing. */
  JsonNode peek(String path) throws IOException, InterruptedException {
    SortedSet<String> before = new TreeSet<>(lines);
    JsonNode answer = ask("GET", path);
    lines.retainAll(before);
    return answer;
  }

  /** Gets JSON, and notes only these fields, because the others come and go. */
  void askOnlyFor(String path, String... fields) throws IOException, InterruptedException {
    SortedSet<String> before = new TreeSet<>(lines);
    ask("GET", path);
    lines.removeIf(line -> !before.contains(line) && Stream.of(fields).noneMatch(line::contains));
  }

  /** Returns the JSON of the answer, which is a missing node if it has none. */
  JsonNode ask(String method, String path, Map<String, String> body)
      throws IOException, InterruptedException {
    String verb = body.containsKey("verb") ? " " + body.get("verb") : "";
    return ask(method + " " + path + verb, method, path, body);
  }

  /** Does the same, and notes the answer under this name of the route. */
  JsonNode ask(String route, String method, String path, Map<String, String> body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(origin + path))
            .timeout(Duration.ofMinutes(1))
            .header("Origin", origin)
            .header("Content-Type", "application/json")
            .method(
                method,
                body.isEmpty()
                    ? HttpRequest.BodyPublishers.noBody()
                    : HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)))
            .build();
    HttpResponse<InputStream> answer =
        client.send(request, HttpResponse.BodyHandlers.ofInputStream());
    String type = answer.headers().firstValue("Content-Type").orElse("").replaceFirst(";.*", "");
    lines.add((route + ": " + answer.statusCode() + " " + type).strip());
    // Only JSON is read, because a stream of events has no end.
    try (InputStream content = answer.body()) {
      JsonNode json = type.endsWith("json") ? JSON.readTree(content) : JSON.missingNode();
      noteFields(route + ": ", json);
      return json;
    }
  }

  private void noteFields(String path, JsonNode value) {
    if (value.isObject()) {
      value
          .properties()
          .forEach(field -> noteFields(path + "." + field.getKey(), field.getValue()));
    } else if (value.isArray()) {
      lines.add(path + " array");
      value.forEach(element -> noteFields(path + "[]", element));
    } else if (!value.isNull() && !value.isMissingNode()) {
      lines.add(path + " " + value.getNodeType().name().toLowerCase(Locale.ROOT));
    }
  }
}
