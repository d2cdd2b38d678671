package io.pacekeeper.postgresql;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.postgresql.ssl.SingleCertValidatingFactory;

/**
 * Passes the database's TLS certificate to the companion as text. With {@code
 * sslfactoryarg=classpath:database.pem} or {@code sys:database.pem}, the JDBC driver finds the
 * certificate through the application's class path or system properties, which the companion does
 * not have. So this class puts the certificate's PEM text into {@code sslfactoryarg}, which the
 * driver accepts too.
 */
final class CompanionCertificate {
  private static final String ARGUMENT = "sslfactoryarg";
  private static final String CLASS_PATH = "classpath:";
  private static final String SYSTEM_PROPERTY = "sys:";

  /**
   * The loader for a {@code classpath:} certificate. The node's threads inherit it, so the driver
   * searches the same loader.
   */
  private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();

  /**
   * Caches the last {@code sslfactoryarg} and its certificate, because the node calls {@link
   * #inline} often and must not block on a file.
   */
  private volatile Map.Entry<String, String> last = Map.entry("", "");

  /** Returns the driver's properties, with the certificate's text in place of its location. */
  Map<String, String> inline(Map<String, String> properties) {
    String argument = properties.get(ARGUMENT);
    if (argument == null
        || !SingleCertValidatingFactory.class.getName().equals(properties.get("sslfactory"))) {
      return properties;
    }
    Map.Entry<String, String> known = last;
    if (!known.getKey().equals(argument)) {
      known = Map.entry(argument, read(argument));
      last = known;
    }
    Map<String, String> inlined = new HashMap<>(properties);
    inlined.put(ARGUMENT, known.getValue());
    return inlined;
  }

  /**
   * Reads the certificate and encodes it as plain PEM, because the driver accepts inline text only
   * if it begins with the PEM header. The file may be DER, or begin with a comment.
   */
  private String read(String argument) {
    try (InputStream in = open(argument)) {
      if (in == null) {
        return argument;
      }
      byte[] bytes = CertificateFactory.getInstance("X.509").generateCertificate(in).getEncoded();
      return "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
          .formatted(Base64.getMimeEncoder().encodeToString(bytes));
    } catch (IOException | CertificateException e) {
      return argument; // The node's own connection fails too, and reports the cause.
    }
  }

  private @Nullable InputStream open(String argument) {
    if (argument.startsWith(CLASS_PATH)) {
      String name = argument.substring(CLASS_PATH.length());
      return loader == null
          ? SingleCertValidatingFactory.class.getResourceAsStream(name)
          : loader.getResourceAsStream(name);
    } else if (argument.startsWith(SYSTEM_PROPERTY)) {
      String text =
          System.getProperties().getProperty(argument.substring(SYSTEM_PROPERTY.length()));
      return text == null ? null : new ByteArrayInputStream(text.getBytes(UTF_8));
    }
    return null;
  }
}
