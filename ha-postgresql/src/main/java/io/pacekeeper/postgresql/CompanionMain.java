package io.pacekeeper.postgresql;

import io.pacekeeper.postgresql.companion.PostgresDeathReporter;
import io.pacekeeper.postgresql.connection.Database;
import io.pacekeeper.postgresql.connection.DriverTimeZone;
import io.pacekeeper.runtime.companion.CompanionLaunch;
import io.pacekeeper.runtime.companion.CompanionProgram;
import io.pacekeeper.runtime.companion.DeathReporter;
import io.pacekeeper.store.companion.CompanionClassPath;
import io.pacekeeper.store.companion.SystemProperties;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The main class of the companion process for clusters in PostgreSQL. */
final class CompanionMain {
  private static final String ADDRESS = "url";
  private static final String CLUSTER = "cluster";
  private static final String NODE = "node";

  /** The properties of the driver that name a class. */
  private static final List<String> PLUGINS =
      List.of(
          "authenticationPluginClassName",
          "socketFactory",
          "sslfactory",
          "sslhostnameverifier",
          "sslpasswordcallback");

  private CompanionMain() {}

  /** Returns how to start a companion that connects as its node does. */
  static CompanionLaunch launch(Database database, String cluster, String node) {
    SortedMap<String, String> settings =
        new TreeMap<>(Map.of(ADDRESS, database.url(), CLUSTER, cluster, NODE, node));
    CompanionCertificate certificate = new CompanionCertificate();
    Map<String, String> properties = certificate.inline(propertiesOf(database));
    settings.putAll(PostgresDeathReporter.settings(properties));
    // The driver looks for certificates and passwords below the home folder.
    SystemProperties.addTo(settings, List.of("org.postgresql.", "user.home", "user.name"));
    List<String> plugins = PLUGINS.stream().map(properties::get).filter(Objects::nonNull).toList();
    return new CompanionLaunch(
        CompanionClassPath.locate(CompanionMain.class, List.of("org.postgresql.Driver"), plugins),
        CompanionMain.class.getName(),
        settings,
        () -> PostgresDeathReporter.settings(certificate.inline(database.provenProperties())));
  }

  private static Map<String, String> propertiesOf(Database database) {
    try {
      return database.fetchProperties();
    } catch (SQLException e) {
      return database.givenProperties(); // The others follow as soon as the node has them.
    }
  }

  /** Runs the companion. It takes no arguments and reads its settings from standard input. */
  public static void main(String[] args) {
    DriverTimeZone.install();
    CompanionProgram.run(CompanionMain::reporter);
  }

  private static DeathReporter reporter(SortedMap<String, String> settings) {
    SystemProperties.setFrom(settings);
    UnaryOperator<String> setting = name -> Objects.requireNonNull(settings.get(name), name);
    DeathReporter reporter =
        new PostgresDeathReporter(
            Database.of(setting.apply(ADDRESS)), setting.apply(CLUSTER), setting.apply(NODE));
    settings.forEach(reporter::set);
    return reporter;
  }
}
