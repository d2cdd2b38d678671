package io.pacekeeper.zookeeper.connection;

import io.pacekeeper.runtime.log.BackgroundLog;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.apache.zookeeper.client.ConnectStringParser;

/**
 * A ZooKeeper connect string, split into its servers and its path. Error messages describe an
 * invalid string without quoting it, because it may be a mistyped database URL with a password.
 *
 * @param servers as {@code host:port,host:port}
 * @param path the path after the servers, such as {@code /prod}, or empty
 */
record ConnectString(String servers, String path) {
  private static final BackgroundLog log = new BackgroundLog(ConnectString.class);
  private static final String FORM = "the ZooKeeper servers are written as host:port,host:port";

  /**
   * Matches an entry of the connect string that could be a server: a host name or an IPv6 address,
   * with an optional port. It does not check that the port is valid.
   */
  private static final Pattern SERVER =
      Pattern.compile("\\s*([^:@=]*(:[^:@=]*)?|\\[?[\\p{XDigit}:.]+(%[\\w.-]+)?]?(:\\d+)?)\\s*");

  /**
   * Finds a URL's query or login in the path of a connect string. ZooKeeper would accept them as
   * part of the path, so a mistyped URL would go unnoticed.
   */
  private static final Pattern PART_OF_A_URL = Pattern.compile("(?i)\\?|password=|@[\\w.-]+:\\d");

  /** Throws an {@link IllegalArgumentException} if the text is malformed. */
  static ConnectString parse(String text) {
    int slash = text.indexOf('/');
    String path = slash < 0 ? "/" : text.substring(slash);
    if (!ZnodePaths.isPath(path) || PART_OF_A_URL.matcher(path).find()) {
      throw refusal(
          text,
          "the ZooKeeper servers may end with one path of names, as in host:port,host:port/prod, but theirs has an empty or invalid name");
    }
    String servers = withoutLogins(text, slash < 0 ? text : text.substring(0, slash));
    requireServers(text, servers);
    return new ConnectString(servers, path.equals("/") ? "" : path);
  }

  /**
   * Removes entries such as {@code user:password@host} from a list of servers, because ZooKeeper's
   * client would write them to its log. Throws if no entry remains, or if a remaining entry could
   * be part of a password.
   */
  private static String withoutLogins(String text, String servers) {
    List<String> entries = List.of(servers.split(",", -1));
    List<String> usable = entries.stream().filter(SERVER.asMatchPredicate()).toList();
    if (usable.size() < entries.size()) {
      // A password with a comma is split across entries, as in "user:ab,cd,ef@host". So an entry
      // without a port, such as "cd", could be part of a password.
      if (usable.isEmpty() || !usable.stream().allMatch(one -> one.contains(":"))) {
        throw refusal(
            text,
            FORM
                + ", but they have an @, a = or a second colon: put commas between the servers, and give a login as credentials");
      }
      log.warn("A ZooKeeper server has an @, a = or a second colon, and is left out: {}", FORM);
    }
    return String.join(",", usable);
  }

  /** Throws if ZooKeeper's client could not parse this list of servers. */
  static void requireServers(String servers) {
    requireServers(servers, servers);
  }

  private static void requireServers(String text, String servers) {
    try {
      if (!servers.isBlank() && !new ConnectStringParser(servers).getServerAddresses().isEmpty()) {
        return;
      }
    } catch (IllegalArgumentException quotesTheText) {
      throw refusal(text, FORM + ", but one has no host, or a port that is no number up to 65535");
    }
    throw refusal(text, FORM + ", but none is given");
  }

  private static IllegalArgumentException refusal(String text, String problem) {
    boolean ofDatabase = text.toLowerCase(Locale.ROOT).matches("(?s).*(jdbc|postgres).*");
    return new IllegalArgumentException(
        ofDatabase
            ? problem + "; for PostgreSQL, write jdbc:postgresql://HOST:PORT/DATABASE"
            : problem);
  }
}
