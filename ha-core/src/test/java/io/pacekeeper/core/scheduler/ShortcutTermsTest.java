package io.pacekeeper.core.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.MigrationPolicy;
import io.pacekeeper.api.MonitorDefinition;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.TicketConstraint;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.ShardPlacement;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.document.ClusterOptions;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Changes one field of the options or of a definition at a time. The fields are found by
 * reflection, so a new one is tried without a change here.
 */
@Tag("slow")
class ShortcutTermsTest {
  private static final int CLUSTERS = Boolean.getBoolean("pacekeeper.thorough") ? 500 : 15;

  /** Values of the fields whose type does not suggest any. */
  private static final Map<String, Object> SAMPLES =
      Map.ofEntries(
          Map.entry("service", "any"),
          Map.entry(
              "monitors",
              List.of(
                  new MonitorDefinition(
                      Duration.ofSeconds(7), Duration.ofSeconds(7), OnFail.BLOCK))),
          Map.entry("locations", List.of(LocationConstraint.onNode("node2", 7))),
          Map.entry("group", new GroupMembership("g", 1)),
          Map.entry("cloning", new ClonePolicy(0, 1, 0, false, false, false, null)),
          Map.entry(
              "colocations",
              List.of(new ColocationConstraint("other", 7, Role.STARTED, Role.STARTED))),
          Map.entry(
              "orders",
              List.of(new OrderConstraint("other", OrderKind.MANDATORY, true, Role.STARTED))),
          Map.entry(
              "tickets", List.of(new TicketConstraint("site", LossPolicy.STOP, Role.STARTED))),
          Map.entry("utilization", new TreeMap<>(Map.of("cpu", 1))),
          Map.entry("migration", new MigrationPolicy(Duration.ofSeconds(7), Duration.ofSeconds(7))),
          Map.entry("agent", new AgentDefinition("ocf:heartbeat:Dummy")));

  /** A record with one field changed, and the path of that field. */
  private record Changed<T>(String field, T value) {}

  @Test
  void whateverFieldIsChangedTheDecisionIsThatOfTheEngine() {
    for (int seed = 0; seed < CLUSTERS; seed++) {
      List<String> lines = RandomCluster.withEverything(seed);
      Cib cib = Scenario.parse(String.join("\n", lines)).cib(Comparator.naturalOrder());
      String cluster = " in seed " + seed + ": " + lines;
      changes(cib.options())
          .forEach(one -> assertSame(cib, one.value(), cib.resources(), one + cluster));
      for (Changed<ResourceDefinition> one : changes(cib.resources().get("r1")).toList()) {
        SortedMap<String, ResourceDefinition> resources = new TreeMap<>(cib.resources());
        resources.put(one.value().id(), one.value());
        assertSame(cib, cib.options(), resources, one + cluster);
      }
    }
  }

  private static void assertSame(
      Cib cib,
      ClusterOptions options,
      SortedMap<String, ResourceDefinition> resources,
      String description) {
    Cib changed =
        new Cib(
            options,
            resources,
            cib.nodes(),
            cib.circles(),
            cib.tickets(),
            Set.of(),
            ShardPlacement.NONE,
            ConstraintGraph.of(resources),
            List.of(),
            /* replicaScores= */ List.of());
    assertThat(Scheduler.schedule(changed, Scenario.NOW))
        .as("%s", description)
        .isEqualTo(Scheduler.inspect(changed, Scenario.NOW).transition());
  }

  /** Returns the valid records that differ from this one in a single field, at any depth. */
  @SuppressWarnings("unchecked") // The constructor is that of the original's class.
  private static <T> Stream<Changed<T>> changes(T original) {
    RecordComponent[] fields = original.getClass().getRecordComponents();
    Class<?>[] types = Stream.of(fields).map(RecordComponent::getType).toArray(Class<?>[]::new);
    List<Changed<T>> changes = new ArrayList<>();
    try {
      Object[] values = new Object[fields.length];
      for (int i = 0; i < fields.length; i++) {
        values[i] = fields[i].getAccessor().invoke(original);
      }
      for (int i = 0; i < fields.length; i++) {
        for (Changed<?> other : others(fields[i], values[i])) {
          Object[] changed = values.clone();
          changed[i] = other.value();
          try {
            T made = (T) original.getClass().getDeclaredConstructor(types).newInstance(changed);
            changes.add(new Changed<>(other.field(), made));
          } catch (InvocationTargetException e) {
            assertThat(e).hasCauseInstanceOf(IllegalArgumentException.class);
          }
        }
      }
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(e.getMessage(), e);
    }
    return changes.stream();
  }

  private static List<? extends Changed<?>> others(RecordComponent field, @Nullable Object value) {
    String name = field.getName();
    List<?> others;
    if (SAMPLES.containsKey(name)) {
      others = List.of(SAMPLES.get(name));
    } else if (value instanceof Record) {
      return changes(value)
          .map(one -> new Changed<>(name + "." + one.field(), one.value()))
          .toList();
    } else if (value instanceof Boolean flag) {
      others = List.of(!flag);
    } else if (value instanceof Integer number) {
      others = List.of(number + 1);
    } else if (value instanceof String text) {
      others = List.of(text + "x");
    } else if (field.getType() == Duration.class) {
      others = List.of(Duration.ofSeconds(77));
    } else if (field.getType().isEnum()) {
      others = List.of(field.getType().getEnumConstants());
    } else {
      throw new AssertionError("add a value for the field " + name + " to SAMPLES");
    }
    return others.stream()
        .filter(other -> !other.equals(value))
        .map(other -> new Changed<>(name, other))
        .toList();
  }
}
