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
 * Hands the companion a certificate that only its node can read. With {@code
 * sslfactoryarg=classpath:database.pem} or {@code sys:database.pem}, the driver looks on the class
 * path or among the system properties, and the companion has neither of the application. So it gets
 * the text of the certificate, which the driver takes as well.
 */
final class CompanionCertificate {
  private static final String ARGUMENT = "sslfactoryarg";
  private static final String CLASS_PATH = "classpath:";
  private static final String SYSTEM_PROPERTY = "sys:";

  /** The driver asks this loader, too, because the node's threads inherit it. */
  private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();

  /** The argument that was read last, and its text. The node asks often, and must not wait. */
  private volatile Map.Entry<String, String> last = Map.entry("", "");

  /** Returns the properties of the driver, with the certificate in place of its name. */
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

  /** Encodes the certificate anew, because the driver takes no text with DER or a comment first. */
  private String read(String argument) {
    try (InputStream in = open(argument)) {
      if (in == null) {
        return argument;
      }
      byte[] bytes = CertificateFactory.getInstance("X.509").generateCertificate(in).getEncoded();
      return "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
          .formatted(Base64.getMimeEncoder().encodeToString(bytes));
    } catch (IOException | CertificateException e) {
      return argument; // The node cannot connect either, and says why.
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
