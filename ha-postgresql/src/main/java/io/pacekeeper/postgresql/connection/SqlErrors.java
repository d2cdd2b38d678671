package io.pacekeeper.postgresql.connection;

import com.google.common.base.Throwables;
import io.pacekeeper.api.internal.UserText;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Objects;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/** Classifies and describes the errors of the server, the driver and the schema's functions. */
public final class SqlErrors {
  public static final String DENIED = "PK403";
  public static final String NOT_FOUND = "PK404";
  public static final String OUTDATED_TOKEN = "PK409";
  public static final String NO_SESSION = "PK410";
  public static final String TOO_OLD = "PK426";
  public static final String CHECKPOINTS_LOCKED = "PK503";
  public static final String NO_PRIVILEGE = "42501";
  public static final String READ_ONLY = "25006";
  public static final String LOCK_TIMEOUT = "55P03";
  public static final String CANCELLED = "57014";
  public static final String UNKNOWN_STEP = "20000";

  /** The server takes no connections. One that still serves others is shutting down. */
  public static final String SHUTTING_DOWN = "57P03";

  private SqlErrors() {}

  /** Returns whether the state of an error begins with one of these codes or classes. */
  public static boolean is(SQLException e, String... states) {
    String state = e.getSQLState();
    return state != null && Arrays.stream(states).anyMatch(state::startsWith);
  }

  public static boolean isFromServer(SQLException e) {
    return e instanceof PSQLException own && own.getServerErrorMessage() != null;
  }

  public static boolean isSchemaMissing(SQLException e) {
    return is(e, "3F000", "42883");
  }

  /** Returns whether the server has rolled the request back, and would do that again. */
  public static boolean isRefusal(SQLException e) {
    return is(e, DENIED, OUTDATED_TOKEN, NO_PRIVILEGE, "22", "54");
  }

  /**
   * Returns whether the server has rolled the request back for the moment: for a lock, a cancel, a
   * deadlock, or a lack of space or memory. The connection is sound.
   */
  public static boolean isSetback(SQLException e) {
    return is(e, LOCK_TIMEOUT, CANCELLED, "40", "53");
  }

  /** Returns whether the login is wrong, or has no role. */
  public static boolean isLoginRefused(SQLException e) {
    // PgBouncer has one state for all its errors.
    return is(e, "28", "08004", DENIED, NO_PRIVILEGE)
        || (is(e, "08P01") && describe(e).matches(".*(authentication failed|no such user).*"));
  }

  /** Returns whether no connection can succeed until somebody changes a setting. */
  public static boolean needsRepair(SQLException e) {
    return isLoginRefused(e) || is(e, "3D000", NOT_FOUND, TOO_OLD);
  }

  /** Returns one clause without the statement, whose documents may hold secrets. */
  public static String describe(SQLException e) {
    if (is(e, LOCK_TIMEOUT)) {
      return "an earlier write does not end: check its disk, its synchronous replica, and locks in the schema pacekeeper";
    } else if (e.getCause() instanceof SocketTimeoutException) {
      return "it does not answer";
    } else if (is(e, CHECKPOINTS_LOCKED)) {
      return "maintenance such as REINDEX has locked the checkpoints, and may be waiting for a long transaction: find it in pg_stat_activity, and cancel it or wait";
    } else if (e.getCause() instanceof UnknownHostException) {
      return "the name of its host does not resolve";
    }
    ServerErrorMessage server = e instanceof PSQLException own ? own.getServerErrorMessage() : null;
    String text = String.valueOf(server == null ? e.getMessage() : server.getMessage());
    return clause(text) + rootCause(e);
  }

  /**
   * Returns the root cause's message, for appending to a vague message of the driver such as "could
   * not be instantiated". Returns an empty string for an exception that is not the driver's own,
   * because its cause may quote a secret.
   */
  @SuppressWarnings("ReferenceEquality") // It must be the same object.
  private static String rootCause(SQLException e) {
    Throwable root = Throwables.getRootCause(e);
    if (!(e instanceof PSQLException) || root instanceof ConnectException) {
      return "";
    }
    String text = clause(Objects.requireNonNullElse(root.getMessage(), root.toString()));
    return root == e || clause(String.valueOf(e.getMessage())).contains(text)
        ? ""
        : ": " + UserText.withoutPassword(text);
  }

  private static String clause(String text) {
    return UserText.line(text).replaceFirst("\\.$", "");
  }
}
