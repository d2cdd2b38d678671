package io.pacekeeper.zookeeper.store;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.internal.StoreUnreachableException;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.AccessDocument.Role;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.store.Credentials;
import io.pacekeeper.zookeeper.access.AccessLists;
import io.pacekeeper.zookeeper.access.AccessTracker;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import java.util.List;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.OpResult;
import org.jspecify.annotations.Nullable;

/** Translates ZooKeeper's error codes into answers and messages. */
public final class ZooKeeperErrors {
  private final ZooKeeperOptions options;
  private final AccessTracker access;
  private final boolean ofNode;

  public ZooKeeperErrors(ZooKeeperOptions options, AccessTracker access, boolean ofNode) {
    this.ofNode = ofNode;
    this.options = options;
    this.access = access;
  }

  /** Returns whether the code means that the connection or the session was lost. */
  static boolean isLossOfConnection(Code code) {
    return switch (code) {
      case CONNECTIONLOSS, OPERATIONTIMEOUT, SESSIONEXPIRED, SESSIONMOVED, AUTHFAILED -> true;
      default -> false;
    };
  }

  /**
   * Returns the answer to a commit that did not report success. The answer is uncertain unless the
   * code proves that nothing was written.
   */
  Input.FromLayer answer(
      long request, MultiRequest multiRequest, Code code, List<OpResult> results) {
    int failed = failedOperation(results);
    DocumentKey key = failed < 0 ? null : multiRequest.key(failed);
    return switch (code) {
      case BADVERSION, NONODE, NODEEXISTS, NOTEMPTY ->
          new Input.Conflicted(request, key == null ? multiRequest.key(0) : key);
      case NOAUTH ->
          new Input.Refused(
              request, access.lists().areForOthers() ? describe(code) : roleMissing(key));
      case INVALIDACL,
          NOCHILDRENFOREPHEMERALS,
          BADARGUMENTS,
          MARSHALLINGERROR,
          UNIMPLEMENTED,
          QUOTAEXCEEDED ->
          new Input.Refused(
              request,
              "ZooKeeper refused to write "
                  + (key == null ? multiRequest.key(0) : key)
                  + ": "
                  + code);
      default -> new Input.Uncertain(request);
    };
  }

  /**
   * Returns whether the code means that ZooKeeper is out of reach, and has not refused anything.
   */
  static boolean isOutage(Code code) {
    return isLossOfConnection(code) && code != Code.AUTHFAILED;
  }

  /** Returns the exception for a request that has failed with this code. */
  HaException failure(Code code) {
    return StoreUnreachableException.orRefusal(isOutage(code), describe(code));
  }

  /** Returns what a code means, as one sentence. */
  public String describe(Code code) {
    if (code == Code.NOAUTH) {
      return "permission denied for " + options.describe() + ": " + whyDenied();
    } else if (code == Code.SESSIONCLOSEDREQUIRESASLAUTH) {
      return "the ZooKeeper servers at "
          + options.connectString()
          + " require authentication: give credentials, a certificate or a login that they"
          + " accept";
    } else if (code == Code.AUTHFAILED) {
      return loginRefused();
    }
    return isLossOfConnection(code)
        ? "the connection to ZooKeeper was lost (" + code + ")"
        : "ZooKeeper answered " + code;
  }

  String describe(ContainerZnodes.Outcome outcome) {
    return outcome.reason() == null ? describe(outcome.code()) : outcome.reason();
  }

  /** Returns the message for a znode that is missing, and that this client may not create. */
  static String mayNotCreate(ZooKeeperOptions options, String path) {
    Credentials credentials = options.credentials();
    String who =
        credentials != null
            ? "the user " + credentials.user()
            : options.hasLogin() ? "this certificate or login" : "a client without credentials";
    String root = options.paths().root();
    return "permission denied to create %s in ZooKeeper at %s as %s: give credentials that may, or ask the ensemble's owner for all rights on %s"
        .formatted(
            path,
            options.connectString(),
            who,
            path.startsWith(root + "/") ? root : "a new znode " + path);
  }

  /** Returns the message for a refused login. */
  String loginRefused() {
    return "ZooKeeper at "
        + options.connectString()
        + " refused the login: check the name and its password or ticket (the log has details)";
  }

  /** Returns whether a client whose login has failed has got this error for lack of the login. */
  public boolean needsLogin(Code code) {
    // If there are credentials, only they give a role.
    return code == Code.SESSIONCLOSEDREQUIRESASLAUTH
        || (code == Code.NOAUTH && options.credentials() == null);
  }

  /** Returns the message for a login that has failed before ZooKeeper was asked. */
  public String loginFailed() {
    return "the SASL login for ZooKeeper at %s has failed: check that the ticket server answers, and the keytab or ticket that the JAAS file names"
        .formatted(options.connectString());
  }

  private String whyDenied() {
    if (options.credentials() != null) {
      return "the credentials have no role in it: check the user and the password";
    }
    return options.hasLogin()
        ? "it is protected, and this certificate or login has no role in it"
        : "it is protected, and no credentials were given";
  }

  /** Returns the message for a client that may read the cluster but not write a document. */
  private String roleMissing(@Nullable DocumentKey key) {
    Role role = key == null ? Role.ADMIN : AccessLists.writers(key.kind());
    return "permission denied to write "
        + (key == null ? "documents" : key.path())
        + " of "
        + options.describe()
        + ": this needs the role "
        + AccessLists.word(ofNode ? Role.NODE : role);
  }

  private static int failedOperation(List<OpResult> results) {
    for (int i = 0; i < results.size(); i++) {
      if (results.get(i) instanceof OpResult.ErrorResult error) {
        Code code = Code.get(error.getErr());
        if (code != Code.OK && code != Code.RUNTIMEINCONSISTENCY) {
          return i;
        }
      }
    }
    return -1;
  }
}
