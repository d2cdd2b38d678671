package io.pacekeeper.lab.manual;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.AlertScript;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.core.cib.ClusterProperty;
import io.pacekeeper.core.controller.ApplicationVersion;
import io.pacekeeper.jdbc.FencedJdbc;
import io.pacekeeper.jdbc.FencedUpdate;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.runtime.peer.PeerSettings;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The tables of docs/configuration.md have exactly the options and the defaults of the code. */
class ConfigurationPageTest {
  private static final Path PAGE = Path.of("../docs/configuration.md");
  private static final Path ANNOTATIONS =
      Path.of("../ha-api/src/main/java/io/pacekeeper/api/annotation");

  /** The files in that folder that have no row: constraints.md describes the constraints. */
  private static final Set<String> WITHOUT_A_ROW =
      Set.of("HaResource", "Location", "Colocate", "StartAfter", "Ticket", "package-info");

  /** The fields that do not have the name of their option. */
  private static final Map<String, String> FIELDS =
      Map.of(
          "lease", "length",
          "awaitSetup", "awaitsSetup",
          "hostAgents", "everything",
          "only", "kinds");

  /** The options whose default depends on the user, a system property or other options. */
  private static final Set<String> VARYING = Set.of("agentFolder", "sessionTimeout", "warmup");

  /** The default of an option that has no value. The page says it in words, such as "none". */
  private static final String NO_VALUE = "";

  private static final Pattern ROW =
      Pattern.compile("\\| `([@\\w.-]+)(?:\\((.*?)\\))?` \\| (.*?) \\|.*");
  private static final Pattern VALUE = Pattern.compile("[`\\d-].*|true|false");

  @Test
  void aNodeHasTheOptionsOfBothStoresAndEachStoreItsOwn() throws Exception {
    Map<String, String> zooKeeper = nodeOptions(ZooKeeperNode.builder("localhost:1"));
    Map<String, String> postgres =
        nodeOptions(PostgresNode.builder("jdbc:postgresql://localhost:1/shop"));
    Map<String, String> both = new TreeMap<>(zooKeeper);
    both.entrySet().retainAll(postgres.entrySet());
    zooKeeper.keySet().removeAll(both.keySet());
    postgres.keySet().removeAll(both.keySet());

    assertTables(both, "A node");
    assertTables(zooKeeper, "Only on ZooKeeper");
    assertTables(postgres, "Only on PostgreSQL");
  }

  @Test
  void aResourceHasTheElementsOfItsAnnotation() throws IOException {
    assertTables(elements("", HaResource.class), "A resource");
  }

  @Test
  void operationsAndInstancesHaveTheElementsOfTheirAnnotations() throws Exception {
    Map<String, String> code = new TreeMap<>();
    try (Stream<Path> files = Files.list(ANNOTATIONS)) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString().replace(".java", "");
        if (!WITHOUT_A_ROW.contains(name)) {
          Class<?> annotation = Class.forName(HaResource.class.getPackageName() + "." + name);
          code.putAll(elements("@" + name + ".", annotation));
        }
      }
    }

    assertTables(code, "Operations and instances");
  }

  @Test
  void theClusterHasItsProperties() throws IOException {
    Map<String, String> code = new TreeMap<>();
    ClusterProperty.byName().forEach((name, property) -> code.put(name, property.defaultValue()));

    assertTables(code, "The cluster", "Capacity and health");
  }

  @Test
  void devicesAndAlertsHaveTheOptionsOfTheirBuilders() throws Exception {
    assertTables(options(FencingDeviceDefinition.builder("device")), "Fencing devices");
    assertTables(options(AlertScript.of(PAGE.toAbsolutePath().toString())), "Alerts");
  }

  @Test
  void fencedJdbcHasTheOptionsOfItsBuilder() throws Exception {
    Map<String, String> code = options(FencedJdbc.builder("ledger", 1));
    code.replace("queryTimeout", text(FencedJdbc.Builder.DEFAULT_QUERY_TIMEOUT));
    code.replace("claimTimeout", text(FencedJdbc.Builder.DEFAULT_CLAIM_TIMEOUT));
    code.put("FencedUpdate.tokenColumn", FencedUpdate.DEFAULT_TOKEN_COLUMN);

    assertTables(code, "`FencedJdbc.builder(activation)`");
  }

  /** Compares the rows under these headings with the default of each option in the code. */
  private static void assertTables(Map<String, String> code, String... headings)
      throws IOException {
    Map<String, String> missing = new TreeMap<>(code);
    List<String> corrections = new ArrayList<>();
    for (Row row : rows(List.of(headings))) {
      String value = missing.remove(row.option());
      if (value == null) {
        corrections.add(
            "remove `%s`: the code lacks it, or it is there twice".formatted(row.option()));
      } else if (!value.equals(NO_VALUE)) {
        if (!plain(row.byDefault()).equals(plain(value))) {
          corrections.add("write %s as the default of `%s`".formatted(value, row.option()));
        }
      } else if (VALUE.matcher(row.byDefault()).matches() && !VARYING.contains(row.option())) {
        corrections.add(
            "write none as the default of `%s`, or name its field in FIELDS of this test"
                .formatted(row.option()));
      }
    }
    missing.forEach((option, value) -> corrections.add(addition(option, value)));

    assertThat(corrections).as("corrections of %s under %s", PAGE, List.of(headings)).isEmpty();
  }

  private static String addition(String option, String value) {
    return option.startsWith("@")
        ? "add the element %s to the row of its annotation, with the default %s"
            .formatted(option, value)
        : "add the row: | `%s` | %s | ... |"
            .formatted(option, value.equals(NO_VALUE) ? "none" : value);
  }

  private record Row(String option, String byDefault) {}

  /** Returns the rows under these headings; for an annotation, one for each of its elements. */
  private static List<Row> rows(List<String> headings) throws IOException {
    List<Row> rows = new ArrayList<>();
    boolean inside = false;
    for (String line : Files.readAllLines(PAGE)) {
      if (line.startsWith("#")) {
        inside = headings.contains(line.replaceFirst("#+ ", ""));
      } else if (inside && line.startsWith("| `")) {
        Matcher row = ROW.matcher(line);
        assertThat(row.matches())
            .as("begin this row with | `option` | default |: %s", line)
            .isTrue();
        // A remark in parentheses may follow a default.
        String byDefault = row.group(3).replaceAll(" \\(.*?\\)", "");
        if (row.group(1).startsWith("@")) {
          assertThat(row.group(2)).as("list the elements in parentheses: %s", line).isNotNull();
          String[] elements = row.group(2).split(", ", -1);
          String[] defaults = byDefault.split(", ", -1);
          assertThat(defaults)
              .as("write a default for each element: %s", line)
              .hasSameSizeAs(elements);
          for (int i = 0; i < elements.length; i++) {
            rows.add(new Row(row.group(1) + "." + elements[i], defaults[i]));
          }
        } else {
          rows.add(new Row(row.group(1), byDefault));
        }
      }
    }
    return rows;
  }

  private static Map<String, String> elements(String prefix, Class<?> annotation) {
    Map<String, String> defaults = new TreeMap<>();
    for (Method element : annotation.getDeclaredMethods()) {
      Object value = element.getDefaultValue();
      defaults.put(prefix + element.getName(), value == null ? "required" : text(value));
    }
    return defaults;
  }

  private static Map<String, String> nodeOptions(NodeBuilder<?> builder)
      throws IllegalAccessException {
    Map<String, String> options = options(builder);
    options.replace("outageLimit", text(PeerSettings.NONE.limit()));
    return options;
  }

  /** Returns the methods of a new builder that can be chained, with the values of their fields. */
  private static Map<String, String> options(Object builder) throws IllegalAccessException {
    Map<String, String> defaults = new TreeMap<>();
    for (Method method : builder.getClass().getMethods()) {
      if (method.getReturnType().isInstance(builder) && !Modifier.isStatic(method.getModifiers())) {
        String name = method.getName();
        defaults.put(name, text(field(builder, FIELDS.getOrDefault(name, name))));
      }
    }
    return defaults;
  }

  /** Returns the nearest field of this name in a builder, or in the settings that it holds. */
  private static @Nullable Object field(Object builder, String name) throws IllegalAccessException {
    Queue<Object> holders = new ArrayDeque<>(List.of(builder));
    while (!holders.isEmpty()) {
      Object holder = holders.remove();
      for (Class<?> type = holder.getClass(); isOurs(type); type = type.getSuperclass()) {
        for (Field field : type.getDeclaredFields()) {
          if (!Modifier.isStatic(field.getModifiers())) {
            field.setAccessible(true);
            Object value = field.get(holder);
            if (field.getName().equals(name)) {
              return value;
            } else if (value != null) {
              holders.add(value);
            }
          }
        }
      }
    }
    return null;
  }

  private static boolean isOurs(Class<?> type) {
    return type.getName().startsWith("io.pacekeeper.");
  }

  private static String text(@Nullable Object value) {
    if (value instanceof Duration duration) {
      return Durations.format(duration);
    } else if (value instanceof ApplicationVersion application) {
      return application.name() + ", " + application.version();
    } else if (value instanceof Collection<?> values) {
      return values.stream().map(String::valueOf).collect(joining(", "));
    } else if (value instanceof Map<?, ?> map) {
      return text(map.entrySet());
    }
    return value == null ? NO_VALUE : value.toString();
  }

  private static String plain(String value) {
    return value.replaceAll("[` ]", "");
  }
}
