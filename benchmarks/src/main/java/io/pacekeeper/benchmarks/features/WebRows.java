package io.pacekeeper.benchmarks.features;

import static io.pacekeeper.benchmarks.features.Rows.expect;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Preconditions;
import io.pacekeeper.benchmarks.failover.Waits;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The routes of the page that {@code pk web} serves, called as a browser calls them. */
final class WebRows {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern ADDRESS = Pattern.compile("http://[\\w.]+:\\d+(?=/)");

  /** How long the page keeps the checkpoints of the jobs. */
  private static final Duration JOBS_CACHE = Duration.ofSeconds(2);

  /** A closed stream counts as a viewer until a heartbeat fails, and the viewers are limited. */
  private static final Duration STREAM_PAUSE = Duration.ofMillis(50);

  private final HttpClient client =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .cookieHandler(new CookieManager())
          .build();
  private final String origin;
  private final Pk pk;
  private final Site site;

  private WebRows(String origin, Pk pk) {
    this.origin = origin;
    this.pk = pk;
    this.site = pk.site();
  }

  static void measure(Pk pk, Rows rows) throws Exception {
    Path log = pk.site().folder.resolve("web.log");
    ProcessBuilder command = pk.command("web --port 0 --allow-changes");
    // Without credentials of its own, pk web asks each viewer to log in, as in production.
    command.environment().remove("PACEKEEPER_CREDENTIALS");
    Process server = command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      Waits.await("pk web to begin", () -> ADDRESS.matcher(Files.readString(log)).find());
      String origin =
          ADDRESS.matcher(Files.readString(log)).results().findFirst().orElseThrow().group();
      new WebRows(origin, pk).measure(rows);
    } finally {
      server.destroyForcibly();
    }
  }

  private void measure(Rows rows) throws Exception {
    String service = site.workload.plain.get(0);
    String job = site.workload.jobs.get(0);
    Rows.Action logIn = () -> post("/login", Map.of("user", site.user, "password", Site.PASSWORD));
    logIn.run();
    rows.reads(
        "page: /logout and /login",
        () -> {
          post("/logout", Map.of());
          logIn.run();
        });
    rows.reads("page: /", () -> expect("<html", get("/")));
    rows.reads("page: /session", () -> expect(site.user, get("/session")));
    rows.pacedReads(
        "page: /events, until the cluster is shown", STREAM_PAUSE, () -> awaitEvent(service));
    rows.pacedReads("page: /jobs", JOBS_CACHE, () -> expect(job, get("/jobs")));
    rows.pacedReads("page: /job", JOBS_CACHE, () -> expect(job, get("/job?id=" + job)));
    rows.reads("page: /explain", () -> expect("chosen", get("/explain?resource=" + service)));
    rows.reads(
        "page: /preview of a standby",
        () -> expect("node1", post("/preview", Map.of("verb", "standby", "node", "node1"))));

    AtomicReference<Map<String, String>> change = new AtomicReference<>();
    rows.changes(
        "page: /begin and /result, a disable",
        () -> change.set(previewed("disable", service)),
        () -> carryOut(requireNonNull(change.get())),
        () -> pk.run("resource enable --everybody " + service, ""));
    rows.changes(
        "page: /begin and /result, a restart",
        () -> change.set(previewed("restart", service)),
        () -> carryOut(requireNonNull(change.get())),
        () -> {});
  }

  private void carryOut(Map<String, String> change) throws Exception {
    String result = "/result?id=" + post("/begin", change).path("id").asText();
    Waits.await("the " + change.get("verb"), () -> !state(result).equals("going"));
    expect("done", state(result));
  }

  private String state(String path) throws Exception {
    return JSON.readTree(get(path)).path("state").asText();
  }

  private Map<String, String> previewed(String verb, String resource) throws Exception {
    Map<String, String> change = new HashMap<>(Map.of("verb", verb, "resource", resource));
    change.put("digest", post("/preview", change).path("digest").asText());
    return change;
  }

  private void awaitEvent(String text) throws Exception {
    try (Stream<String> lines =
        client.send(request("/events").build(), BodyHandlers.ofLines()).body()) {
      // The limit ends a stream of heartbeats.
      Preconditions.checkState(
          lines.limit(20).anyMatch(line -> line.contains(text)), "no event shows %s", text);
    }
  }

  private String get(String path) throws Exception {
    return send(request(path));
  }

  private JsonNode post(String path, Map<String, String> body) throws Exception {
    return JSON.readTree(
        send(request(path).POST(BodyPublishers.ofString(JSON.writeValueAsString(body)))));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(origin + path))
        .header("Origin", origin)
        .timeout(Duration.ofMinutes(1));
  }

  private String send(HttpRequest.Builder request) throws Exception {
    HttpResponse<String> response = client.send(request.build(), BodyHandlers.ofString());
    Preconditions.checkState(response.statusCode() == 200, "%s: %s", response, response.body());
    return response.body();
  }
}
