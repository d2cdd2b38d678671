package io.pacekeeper.jdbc;

import java.sql.SQLNonTransientException;

/**
 * The database refused a write, because a newer activation of the resource has written. The
 * transaction changed nothing. Do not retry: the resource is or was active elsewhere.
 */
public class StaleTokenException extends SQLNonTransientException {
  private final String resource;
  private final long token;
  private final long newerToken;

  StaleTokenException(String resource, long token, long newerToken, String place) {
    super(
        "%s may not write with token %s: token %s is in %s; if that is from another cluster or from before a restore, run pk token raise --above %3$s"
            .formatted(resource, token, newerToken, place));
    this.resource = resource;
    this.token = token;
    this.newerToken = newerToken;
  }

  /** Returns the name of the resource. */
  public String resource() {
    return resource;
  }

  /** Returns the token of the refused activation. */
  public long fencingToken() {
    return token;
  }

  /** Returns the token of the newer activation. */
  public long newerToken() {
    return newerToken;
  }
}
