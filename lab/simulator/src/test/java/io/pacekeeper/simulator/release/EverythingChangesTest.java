package io.pacekeeper.simulator.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Rule;
import io.pacekeeper.core.cib.ClusterProperty;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.simulator.cluster.SeededRandom;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whatever can be declared differs between some release of the lives and the next one. */
@Tag("slow")
class EverythingChangesTest {
  private record ReleasePair(Release former, Release next) {}

  private static final List<ReleasePair> DRAWN = draw();

  @Test
  void everyPartOfADefinitionChanges() {
    Set<String> changed = new TreeSet<>();
    for (ReleasePair one : DRAWN) {
      for (Service service : one.next().services().values()) {
        Service former = one.former().services().get(service.id());
        if (former != null) {
          compare("", one.former().definition(former), one.next().definition(service), changed);
        }
      }
    }

    // An external agent has no code for the judges to watch, a new id is a new service, and
    // the lives have no jobs.
    assertThat(Sets.difference(parts("", ResourceDefinition.class), changed))
        .as("what no release changes: add it to Option and Service")
        .containsExactly(
            ".handling.agent.name", ".handling.agent.parameters", ".handling.service", ".id");
  }

  @Test
  void everyClusterPropertyChanges() {
    Set<String> changed = new TreeSet<>();
    for (ReleasePair one : DRAWN) {
      Map<String, String> former = one.former().options().application().properties();
      one.next().options().application().properties().entrySet().stream()
          .filter(set -> !set.getValue().equals(former.get(set.getKey())))
          .filter(set -> !set.getValue().equals(ClusterProperty.of(set.getKey()).defaultValue()))
          .forEach(set -> changed.add(set.getKey()));
    }

    assertThat(Sets.difference(ClusterProperty.byName().keySet(), changed))
        .as("what no release changes: add it to PropertyValues")
        .isEmpty();
  }

  @Test
  void whatANodeDeclaresOfItselfAndItsApplicationChanges() {
    Set<String> changed = new TreeSet<>();
    DRAWN.forEach(one -> compare("", one.former().options(), one.next().options(), changed));

    // The others are settings of one JVM, which no other node has to agree with.
    assertThat(Sets.difference(parts("", NodeOptions.class), changed))
        .as("what no release changes: add it to Release")
        .allMatch(
            part -> part.matches("\\.((lease|timing|joining)\\..*|\\w+Threads|successionPlans)"));
  }

  /** All simulated nodes have the same fencing devices, and only the DC withholds or refuses. */
  @Test
  void theClusterKeepsNothingElseOfAnApplication() {
    assertThat(Stream.of(Application.class.getRecordComponents()).map(RecordComponent::getName))
        .as("what an application declares: let a Release change what is new")
        .containsExactlyInAnyOrder(
            "version", "resources", "properties", "fencing", "withheld", "refused");
  }

  private static List<ReleasePair> draw() {
    List<ReleasePair> drawn = new ArrayList<>();
    for (int seed = 1; seed <= 300; seed++) {
      RandomReleases releases = new RandomReleases(new SeededRandom(seed));
      Release release = releases.first();
      for (int i = 0; i < 20; i++) {
        Release next = releases.after(release);
        drawn.add(new ReleasePair(release, next));
        release = next;
      }
    }
    return drawn;
  }

  /** Returns the paths of all values in a type, through its records and lists. */
  private static Set<String> parts(String path, Type type) {
    if (type instanceof ParameterizedType list && list.getRawType().equals(List.class)) {
      return parts(path, list.getActualTypeArguments()[0]);
    } else if (type instanceof Class<?> known && hasParts(known)) {
      Set<String> parts = new TreeSet<>();
      for (RecordComponent part : known.getRecordComponents()) {
        parts.addAll(parts(path + "." + part.getName(), part.getGenericType()));
      }
      return parts;
    }
    return Set.of(path);
  }

  /** A record that comes or goes does not count, or a constant inside it would seem to change. */
  private static void compare(
      String path, @Nullable Object former, @Nullable Object next, Set<String> changed) {
    if (Objects.equals(former, next)) {
      return;
    } else if (former instanceof List<?> these && next instanceof List<?> those) {
      for (int i = 0; i < Math.min(these.size(), those.size()); i++) {
        compare(path, these.get(i), those.get(i), changed);
      }
    } else if (former instanceof Record one
        && next instanceof Record other
        && hasParts(one.getClass())) {
      for (RecordComponent part : one.getClass().getRecordComponents()) {
        String inner = path + "." + part.getName();
        compare(inner, Outcome.read(part, one), Outcome.read(part, other), changed);
      }
    } else {
      changed.add(path);
    }
  }

  /** A rule is one text to its user. */
  private static boolean hasParts(Class<?> type) {
    return type.isRecord() && !type.equals(Rule.class);
  }
}
