package io.pacekeeper.lab.application;

/**
 * What the application has seen, besides the starts and stops of its services.
 *
 * @param nanos when, on the host's monotonic clock
 * @param value see the kind. Due times are milliseconds of the wall clock
 */
public record Fact(
    long nanos, String node, Kind kind, String subject, long token, long value, String text) {
  /** What a fact says about its subject. */
  public enum Kind {
    /** A service's start is about to return. */
    READY,
    /** A shard starts with the value as its checkpoint. The text is the number of shards. */
    FOUND,
    /** A shard's save is confirmed. The saved value is the moment at which the save began. */
    SAVED,
    /** A job's run begins. The value is its due time, and the text its attempt. */
    BEGAN,
    /** That run returns. */
    RETURNED,
    /** That run throws. */
    THREW,
    /**
     * A job is done with the due times before the value. The text has {@code first,last,count} of
     * each range that is skipped, dropped or open.
     */
    ACCOUNT,
    /** Comes before an account. The value counts the due times that are skipped or dropped. */
    ABANDONED,
    /** The lab is about to clean a resource up, which drops a job's open due times. */
    CLEANUP,
    /**
     * Comes before the account of a job with exactlyOnce. The text has the due times of its rows.
     */
    ROWS,
    /**
     * A method has told the status. The value counts the missing instances and nodes, and the text
     * begins with the health.
     */
    STATUS,
    /** The node stops its services, because its lease is ending. */
    LEASE_ENDING,
    /** A node is confirmed dead, or has lost its lease. The text is its incarnation. */
    FENCED,
    /** The device is called for a node. */
    DEVICE_CALLED,
    /** The device kills a node. */
    SWITCHED_OFF,
    /** The value is the number of {@code threads}, or the bytes of the live {@code heap}. */
    MEASURED
  }

  public static Fact parse(String line) {
    String[] words = line.split(" ", 7);
    return new Fact(
        Long.parseLong(words[0]),
        words[1],
        Kind.valueOf(words[2]),
        words[3],
        Long.parseLong(words[4]),
        Long.parseLong(words[5]),
        words.length > 6 ? words[6] : "");
  }

  @Override
  public String toString() {
    return "%s %s %s %s %s %s %s".formatted(nanos, node, kind, subject, token, value, text);
  }
}
