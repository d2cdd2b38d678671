package io.pacekeeper.runtime.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import javax.crypto.KeyAgreement;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The key pair of one run of a node. Its private half never leaves the JVM. */
final class PeerKeys {
  private static final String CURVE = "X25519";
  private static final String MAC = "HmacSHA256";

  private final String cluster;
  private final KeyPair pair;

  PeerKeys(String cluster) throws GeneralSecurityException {
    this.cluster = cluster;
    this.pair = KeyPairGenerator.getInstance(CURVE).generateKeyPair();
  }

  String publicKey() {
    return Base64.getEncoder().encodeToString(pair.getPublic().getEncoded());
  }

  /** Returns the secret that only this node and the owner of that public key can compute. */
  byte[] agree(String publicKey) throws GeneralSecurityException {
    X509EncodedKeySpec encoded = new X509EncodedKeySpec(Base64.getDecoder().decode(publicKey));
    KeyAgreement agreement = KeyAgreement.getInstance(CURVE);
    agreement.init(pair.getPrivate());
    agreement.doPhase(KeyFactory.getInstance(CURVE).generatePublic(encoded), true);
    return agreement.generateSecret();
  }

  /** Returns the seal of the messages from one incarnation to another, in this cluster. */
  PacketSeal seal(byte[] secret, String from, String to) throws GeneralSecurityException {
    // HKDF with one block of output for each purpose.
    Mac expansion = mac(mac("pacekeeper peers".getBytes(UTF_8)).doFinal(secret));
    long link = ByteBuffer.wrap(derive(expansion, "link", from, to)).getLong();
    return new PacketSeal(from, to, link, mac(derive(expansion, "key", from, to)));
  }

  private byte[] derive(Mac expansion, String purpose, String from, String to) {
    for (String part : List.of(purpose, cluster, from, to)) {
      byte[] bytes = part.getBytes(UTF_8);
      expansion.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
      expansion.update(bytes);
    }
    return expansion.doFinal(new byte[] {1});
  }

  private static Mac mac(byte[] key) throws GeneralSecurityException {
    Mac mac = Mac.getInstance(MAC);
    mac.init(new SecretKeySpec(key, MAC));
    return mac;
  }
}
