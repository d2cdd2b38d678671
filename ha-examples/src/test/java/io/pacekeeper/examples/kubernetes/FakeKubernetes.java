package io.pacekeeper.examples.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** As much of an API server as patches the labels of pods, and the account that pods have there. */
final class FakeKubernetes implements AutoCloseable {
  private static final Pattern POD = Pattern.compile("/api/v1/namespaces/shop/pods/([^/]+)");
  private static final Pattern PATCH =
      Pattern.compile("\\{\"metadata\":\\{\"labels\":\\{\"([^\"]+)\":(null|\"([^\"]+)\")}}}");
  private static final char[] PASSWORD = "changeit".toCharArray();

  private final HttpsServer server;
  private final Map<String, Map<String, String>> pods = new ConcurrentHashMap<>();

  /** Writes the files of a service account into the folder. */
  FakeKubernetes(Path account) throws Exception {
    Files.writeString(account.resolve("namespace"), "shop");
    Files.writeString(account.resolve("token"), "secret\n");
    Path keys = account.resolve("keys.p12");
    makeCertificate(keys);
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream file = Files.newInputStream(keys)) {
      store.load(file, PASSWORD);
    }
    Files.writeString(
        account.resolve("ca.crt"),
        "-----BEGIN CERTIFICATE-----\n"
            + Base64.getMimeEncoder().encodeToString(store.getCertificate("fake").getEncoded())
            + "\n-----END CERTIFICATE-----\n");
    KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    own.init(store, PASSWORD);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(own.getKeyManagers(), null, null);
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(context));
    server.createContext("/", this::answer);
    server.start();
  }

  private static void makeCertificate(Path keys) throws IOException, InterruptedException {
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    String options =
        " -J-Xmx64m -genkeypair -keyalg EC -alias fake -dname CN=fake -ext san=ip:127.0.0.1"
            + " -storetype PKCS12 -storepass changeit -keystore ";
    Process process =
        new ProcessBuilder((keytool + options + keys).split(" ")).redirectErrorStream(true).start();
    try {
      assertThat(process.waitFor(1, TimeUnit.MINUTES)).as("keytool ends").isTrue();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(process.exitValue()).as(output).isZero();
    } finally {
      process.destroyForcibly();
    }
  }

  URI address() {
    return URI.create("https://127.0.0.1:" + server.getAddress().getPort());
  }

  void add(String pod) {
    pods.put(pod, new ConcurrentHashMap<>());
  }

  /** Returns the pods that have the label {@code ledger=active}. */
  List<String> active() {
    return pods.keySet().stream()
        .filter(pod -> "active".equals(pods.get(pod).get("ledger")))
        .toList();
  }

  private void answer(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(patch(exchange, body), -1);
    exchange.close();
  }

  private int patch(HttpExchange exchange, String body) {
    Matcher path = POD.matcher(exchange.getRequestURI().getPath());
    Matcher patch = PATCH.matcher(body);
    if (!"Bearer secret".equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
      return HttpURLConnection.HTTP_UNAUTHORIZED;
    }
    if (!exchange.getRequestMethod().equals("PATCH")
        || !"application/merge-patch+json"
            .equals(exchange.getRequestHeaders().getFirst("Content-Type"))
        || !patch.matches()) {
      return HttpURLConnection.HTTP_BAD_REQUEST;
    }
    if (!path.matches() || !pods.containsKey(path.group(1))) {
      return HttpURLConnection.HTTP_NOT_FOUND;
    }
    Map<String, String> labels = pods.get(path.group(1));
    if (patch.group(3) == null) {
      labels.remove(patch.group(1));
    } else {
      labels.put(patch.group(1), patch.group(3));
    }
    return HttpURLConnection.HTTP_OK;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
