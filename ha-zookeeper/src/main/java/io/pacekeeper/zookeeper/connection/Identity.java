package io.pacekeeper.zookeeper.connection;

import io.pacekeeper.store.Credentials;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/**
 * The identity of a ZooKeeper client.
 *
 * @param scheme how it authenticates: {@code digest} by a password, {@code x509} by a certificate,
 *     {@code sasl} by a login
 * @param id a user and the password's hash, the subject of a certificate, or the name of a login
 */
public record Identity(String scheme, String id) {
  public static final String DIGEST = "digest";

  /** The supported schemes. Others, such as the IP address, do not prove an identity. */
  private static final List<String> SCHEMES = List.of(DIGEST, "x509", "sasl");

  public Identity {
    if (!SCHEMES.contains(scheme)) {
      throw new IllegalArgumentException(
          "an identity begins with digest:, x509: or sasl:, but the scheme is '" + scheme + "'");
    }
    if (id.isBlank() || (scheme.equals(DIGEST) && !id.matches("[^:]+:[^:]+"))) {
      throw new IllegalArgumentException(
          scheme.equals(DIGEST)
              ? "write the identity of a password as digest:user:hash"
              : "an identity looks like x509:CN=anna or sasl:anna, but nothing follows '"
                  + scheme
                  + ":'");
    }
  }

  /**
   * Parses an identity in the form of the access document.
   *
   * @throws IllegalArgumentException if the text is malformed
   */
  public static Identity parse(String text) {
    int colon = text.indexOf(':');
    if (colon < 0) {
      throw new IllegalArgumentException(
          "an identity looks like x509:CN=anna or sasl:anna, but it is '" + text + "'");
    }
    return new Identity(text.substring(0, colon), text.substring(colon + 1));
  }

  public static Identity of(Id id) {
    return new Identity(id.getScheme(), id.getId());
  }

  /** Returns the identity of these credentials, hashed with this JVM's digest algorithm. */
  public static Identity of(Credentials credentials) {
    try {
      return new Identity(
          DIGEST,
          DigestAuthenticationProvider.generateDigest(
              new String(credentials.token(), StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-1", e);
    }
  }

  public Id toId() {
    return new Id(scheme, id);
  }

  /** Returns the identity without the password's hash, such as {@code digest:anna}. */
  public String name() {
    return scheme + ":" + (scheme.equals(DIGEST) ? id.substring(0, id.indexOf(':')) : id);
  }

  /** Returns the identity in the form of the access document. */
  public String text() {
    return scheme + ":" + id;
  }

  /** Leaves out the password's hash. */
  @Override
  public String toString() {
    return name();
  }
}
