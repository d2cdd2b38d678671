package io.pacekeeper.postgresql.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import io.pacekeeper.store.Credentials;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.postgresql.Driver;

/**
 * A database and the login to it. The URL is kept without its properties, so no message can show a
 * password. The driver itself would log a URL that it cannot parse.
 */
public final class Database {
  private static final String SERVER = "(?:[\\w.-]+|\\[[\\w:.%]+])(?::\\d{1,5})?";
  private static final Pattern FORM =
      Pattern.compile(
          "jdbc:postgresql:(?://(" + SERVER + "(?:," + SERVER + "){0,31})?/)?[^/@;&=:]*");
  private static final int DEFAULT_PORT = 5432;

  private final String url;
  private final List<InetSocketAddress> servers;
  private final Map<String, String> given;
  private final Supplier<Map<String, String>> defaults;

  /** The URL of each server, the last primary first. All copies share it. */
  private final AtomicReference<List<String>> order;

  private volatile Map<String, String> proven = Map.of();

  private Database(
      String url,
      List<InetSocketAddress> servers,
      AtomicReference<List<String>> order,
      Map<String, String> given,
      Supplier<Map<String, String>> defaults) {
    this.url = url;
    this.servers = servers;
    this.order = order;
    this.given = Map.copyOf(given);
    this.defaults = defaults;
  }

  /**
   * Parses a JDBC URL.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public static Database of(String jdbcUrl) {
    String[] parts = jdbcUrl.strip().split("\\?", 2);
    Matcher form = FORM.matcher(parts[0]);
    try {
      if (form.matches() && Driver.parseURL(parts[0], null) != null) {
        Map<String, String> given = parts.length == 1 ? Map.of() : parse(parts[1]);
        return new Database(
            parts[0],
            servers(Objects.requireNonNullElse(form.group(1), "localhost")),
            new AtomicReference<>(urls(parts[0], form)),
            given,
            Map::of);
      }
    } catch (IllegalArgumentException ignored) {
      // Its message may quote a part of the password.
    }
    throw new IllegalArgumentException(
        "the URL of the database is malformed: write jdbc:postgresql://HOST:PORT/DATABASE, with any properties URL-encoded after a ?");
  }

  private static Map<String, String> parse(String query) {
    Map<String, String> given = new HashMap<>();
    for (String pair : Splitter.on('&').omitEmptyStrings().split(query)) {
      String[] parts = pair.split("=", 2);
      given.put(parts[0], parts.length == 1 ? "" : URLDecoder.decode(parts[1], UTF_8));
    }
    return Map.copyOf(given);
  }

  private static List<String> urls(String url, Matcher form) {
    return form.group(1) == null
        ? List.of(url)
        : Splitter.on(',').splitToList(form.group(1)).stream()
            .map(server -> url.substring(0, form.start(1)) + server + url.substring(form.end(1)))
            .toList();
  }

  private static List<InetSocketAddress> servers(String list) {
    List<InetSocketAddress> servers = new ArrayList<>();
    for (String server : Splitter.on(',').split(list)) {
      String host = server.replaceFirst(":\\d+$", "");
      int port =
          host.equals(server)
              ? DEFAULT_PORT
              : Integer.parseInt(server.substring(host.length() + 1));
      servers.add(InetSocketAddress.createUnresolved(host.replaceAll("[\\[\\]]", ""), port));
    }
    return List.copyOf(servers);
  }

  public List<InetSocketAddress> servers() {
    return servers;
  }

  List<String> urlsOfServers() {
    return Objects.requireNonNull(order.get());
  }

  void prefer(String server) {
    order.set(Stream.concat(Stream.of(server), urlsOfServers().stream()).distinct().toList());
  }

  /** Returns a copy in which these properties of the driver replace those of the URL. */
  public Database with(Map<String, String> more) {
    return new Database(url, servers, order, merged(given, more), defaults);
  }

  public Database with(Credentials login) {
    return with(Map.of("user", login.user(), "password", new String(login.password())));
  }

  /** Returns a copy with further properties, which are fetched anew for each connection. */
  public Database withDefaults(Supplier<Map<String, String>> more) {
    return new Database(url, servers, order, given, () -> merged(more.get(), defaults.get()));
  }

  private static Map<String, String> merged(Map<String, String> weak, Map<String, String> strong) {
    Map<String, String> all = new HashMap<>(weak);
    all.putAll(strong);
    return all;
  }

  /** Returns the URL without any property. */
  public String url() {
    return url;
  }

  public Map<String, String> properties() {
    return merged(defaults.get(), given);
  }

  /** Returns those that need not be fetched. */
  public Map<String, String> givenProperties() {
    return given;
  }

  /**
   * The same for a connection. The code of an application supplies them, and may fail. Then the
   * last ones that have worked are tried.
   */
  public Map<String, String> fetchProperties() throws SQLException {
    try {
      return properties();
    } catch (RuntimeException e) {
      Map<String, String> last = proven;
      if (!last.isEmpty()) {
        return last;
      }
      // Its message may quote a secret.
      throw new SQLException("its login cannot be fetched: " + e.getClass().getName(), e);
    }
  }

  /** Returns the properties that have worked last, or nothing. It never waits. */
  public Map<String, String> provenProperties() {
    return proven;
  }

  public void hasAdmitted(SqlConnection connection) {
    proven = connection.properties();
  }

  @Override
  public String toString() {
    return "PostgreSQL at " + url.replaceFirst("^jdbc:postgresql:(//)?", "");
  }
}
