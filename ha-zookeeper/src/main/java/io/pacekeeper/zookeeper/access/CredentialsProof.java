package io.pacekeeper.zookeeper.access;

import io.pacekeeper.store.Credentials;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * The answer to a challenge, which proves that a JVM holds the cluster's credentials without
 * revealing them.
 *
 * <p>With a password, the proof is an HMAC-SHA256 of the challenge and the responder, keyed by user
 * and password. Every role may read the answers, so the HMAC is iterated to make guessing the
 * password slow. Without a password nothing is computed: the proof is that the answer is in a znode
 * that only nodes may write.
 *
 * @param user the user name; empty if there is no password
 * @param digest the computed value; empty if there is no password
 */
public record CredentialsProof(String user, String digest) {
  /** Costs the node and the verifier at most half a second each. */
  private static final int ROUNDS = 200_000;

  private static final int BITS = 256;
  private static final String NO_PASSWORD = "proved by the right to write this";

  /** Computes the proof for the credentials in the options. */
  public static CredentialsProof of(
      ZooKeeperOptions options, String node, String process, String challenge) {
    Credentials credentials = options.credentials();
    if (credentials == null) {
      return new CredentialsProof("", "");
    }
    // Names contain no line feeds, so different inputs give different messages.
    String message = String.join("\n", "pacekeeper", options.cluster(), node, process, challenge);
    char[] secret = new String(credentials.token(), StandardCharsets.UTF_8).toCharArray();
    PBEKeySpec spec =
        new PBEKeySpec(secret, message.getBytes(StandardCharsets.UTF_8), ROUNDS, BITS);
    try {
      byte[] key =
          SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(spec).getEncoded();
      return new CredentialsProof(credentials.user(), HexFormat.of().formatHex(key));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Java comes with HMAC-SHA256", e);
    } finally {
      spec.clearPassword();
    }
  }

  /** Parses the result of {@link #text}. Any other text gives a proof that proves nothing. */
  public static CredentialsProof parse(String text) {
    int space = text.lastIndexOf(' ');
    return text.equals(NO_PASSWORD) || space < 0
        ? new CredentialsProof("", "")
        : new CredentialsProof(text.substring(0, space), text.substring(space + 1));
  }

  public String text() {
    return user.isEmpty() ? NO_PASSWORD : user + " " + digest;
  }

  /** Returns whether both proofs were made with one password. Compares in constant time. */
  public boolean isSame(CredentialsProof other) {
    return MessageDigest.isEqual(
        digest.getBytes(StandardCharsets.UTF_8), other.digest.getBytes(StandardCharsets.UTF_8));
  }
}
