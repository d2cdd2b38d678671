package io.pacekeeper.examples.kubernetes;

import io.pacekeeper.api.Explanation.NodeCase;
import io.pacekeeper.api.HaNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * A label on the pod in which a service is active, {@code ledger=active}, so that a Service of
 * Kubernetes can select that pod. The nodes of the cluster are named like their pods. Copy this
 * class to your application, and call {@link #follow} once.
 */
public final class PodLabel {
  private static final URI SERVER = URI.create("https://kubernetes.default.svc");
  private static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final HaNode node;
  private final String service;
  private final URI server;
  private final Path account;
  private final HttpClient client;

  /** Unknown at first: the pod of a container that crashed still has its label. */
  private @Nullable Boolean labelled;

  PodLabel(HaNode node, String service, URI server, Path account)
      throws IOException, GeneralSecurityException {
    this.node = node;
    this.service = service;
    this.server = server;
    this.account = account;
    client =
        HttpClient.newBuilder()
            .connectTimeout(TIMEOUT)
            .sslContext(trust(account.resolve("ca.crt")))
            .build();
  }

  /** Keeps the label up to date until the JVM ends. */
  public static void follow(HaNode node, String service)
      throws IOException, GeneralSecurityException {
    PodLabel label = new PodLabel(node, service, SERVER, ACCOUNT);
    Thread.ofPlatform().name("pod-label").daemon().start(label::run);
  }

  private void run() {
    try {
      for (int round = 0; ; round++) {
        try {
          if (round % 120 == 0) {
            labelled = null; // Somebody else may have changed it.
          }
          update();
        } catch (IOException | RuntimeException e) {
          System.err.println("the label of the pod is not up to date: " + e);
        }
        Thread.sleep(500);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Changes labels if the service has become active or inactive on this node. */
  void update() throws IOException, InterruptedException {
    boolean active = node.isActive(service);
    if (labelled != null && labelled == active) {
      return;
    }
    label(node.name(), active ? "\"active\"" : "null");
    if (active) {
      // A pod on a lost host cannot take its own label back.
      for (NodeCase other : node.explain(service).nodes()) {
        if (!other.node().equals(node.name()) && node.isActive(service)) {
          label(other.node(), "null");
        }
      }
    }
    labelled = active;
  }

  private void label(String pod, String value) throws IOException, InterruptedException {
    String namespace = Files.readString(account.resolve("namespace")).strip();
    HttpRequest request =
        HttpRequest.newBuilder(server.resolve("/api/v1/namespaces/" + namespace + "/pods/" + pod))
            .timeout(TIMEOUT)
            // Kubernetes replaces the token from time to time.
            .header("Authorization", "Bearer " + Files.readString(account.resolve("token")).strip())
            .header("Content-Type", "application/merge-patch+json")
            .method(
                "PATCH",
                BodyPublishers.ofString(
                    "{\"metadata\":{\"labels\":{\"" + service + "\":" + value + "}}}"))
            .build();
    HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
    boolean gone = response.statusCode() == HttpURLConnection.HTTP_NOT_FOUND;
    if (response.statusCode() != HttpURLConnection.HTTP_OK && !gone) {
      throw new IOException(
          "Kubernetes refused to label " + pod + ": " + response.statusCode() + response.body());
    }
  }

  private static SSLContext trust(Path authorities) throws IOException, GeneralSecurityException {
    KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
    trusted.load(null, null);
    try (InputStream file = Files.newInputStream(authorities)) {
      for (Certificate one : CertificateFactory.getInstance("X.509").generateCertificates(file)) {
        trusted.setCertificateEntry("kubernetes" + trusted.size(), one);
      }
    }
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }
}
