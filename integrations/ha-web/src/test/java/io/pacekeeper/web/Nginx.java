package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.programs.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A real nginx on loopback, set up as the manual says. It ends TLS on one of its two ports. */
final class Nginx implements AutoCloseable {
  private static final String PROGRAM = "/usr/sbin/nginx";
  private static final String OPENSSL = "/usr/bin/openssl";
  private static final String CONFIGURATION =
      """
      daemon off;
      master_process off;
      pid nginx.pid;
      events {}
      http {
        access_log off;
        client_body_temp_path temp; proxy_temp_path temp; fastcgi_temp_path temp;
        uwsgi_temp_path temp; scgi_temp_path temp;
        server {
          listen 127.0.0.1:%s ssl;
          listen 127.0.0.1:%s;
          ssl_certificate certificate.pem;
          ssl_certificate_key key.pem;
          location / {
            proxy_pass http://127.0.0.1:%s;
            proxy_set_header Host $http_host;
            proxy_set_header X-Forwarded-Host $http_host;
            proxy_set_header X-Forwarded-Proto $scheme;
            proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;
          }
        }
      }
      """;

  final int tlsPort = Ports.reserve();
  final int plainPort = Ports.reserve();
  final SocketFactory tls;
  private final Process process;

  Nginx(Path folder, int pagePort) throws Exception {
    String certify =
        " req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=shop.example"
            + " -keyout key.pem -out certificate.pem";
    assertThat(start(folder, (OPENSSL + certify).split(" ", -1)).waitFor()).isZero();
    tls = trusting(folder.resolve("certificate.pem"));
    Files.writeString(
        folder.resolve("nginx.conf"), CONFIGURATION.formatted(tlsPort, plainPort, pagePort));
    process = start(folder, PROGRAM, "-p", folder.toString(), "-c", "nginx.conf", "-e", "stderr");
    // It writes that file when it has its ports.
    await().until(() -> Files.exists(folder.resolve("nginx.pid")) || !process.isAlive());
    assertThat(process.isAlive()).as(Files.readString(folder.resolve("output"))).isTrue();
  }

  static boolean isInstalled() {
    return Files.isExecutable(Path.of(PROGRAM)) && Files.isExecutable(Path.of(OPENSSL));
  }

  private static Process start(Path folder, String... command) throws IOException {
    return new ProcessBuilder(command)
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("output").toFile())
        .start();
  }

  private static SocketFactory trusting(Path certificate)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    try (InputStream in = Files.newInputStream(certificate)) {
      store.setCertificateEntry(
          "nginx", CertificateFactory.getInstance("X.509").generateCertificate(in));
    }
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context.getSocketFactory();
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().orTimeout(1, TimeUnit.MINUTES).join();
  }
}
