package io.pacekeeper.core.promise;

/**
 * What one node sends to another directly. It may be lost, delayed or doubled, but not forged.
 *
 * @param from the incarnation that sends it
 * @param to the incarnation that it is for
 * @param round the number of a request, which its answer repeats
 */
public record PeerMessage(Kind kind, String from, String to, long round) {
  /** What a message says. */
  public enum Kind {
    /** Asks for a promise. */
    ASK,
    /** Asks for a promise, and says that the sender's renewals fail. */
    ASK_WITHOUT_STORE,
    /** Promises not to revoke the lease before it would end if it had been renewed just now. */
    PROMISE,
    /** Asks whether the peer could be a witness. */
    PROBE,
    /** Says that it could. */
    ECHO
  }

  /** Returns the answer to this request. */
  public PeerMessage answer() {
    return new PeerMessage(kind == Kind.PROBE ? Kind.ECHO : Kind.PROMISE, to, from, round);
  }
}
