package io.pacekeeper.core.cib;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class InstanceLimitTest {
  private final SortedMap<String, ResourceDefinition> definitions = new TreeMap<>();
  private final List<Problem> warnings = new ArrayList<>();

  private void add(String id, int max) {
    ResourceDefinition definition =
        Resource.of(
                id,
                () -> {
                  throw new IllegalStateException("nothing runs here");
                })
            .cloned(clone -> clone.max(max).nodeMax(max).globallyUnique(true))
            .build()
            .definition();
    definitions.put(id, definition);
  }

  private int instances(String id) {
    ClonePolicy cloning = definitions.get(id).cloning();
    return cloning == null ? 0 : cloning.max();
  }

  @Test
  void whatFitsStaysAsItIs() {
    add("a", 4000);
    add("b", 6000);
    SortedMap<String, ResourceDefinition> before = new TreeMap<>(definitions);
    InstanceLimit.apply(definitions, warnings);
    assertThat(definitions).isEqualTo(before);
    assertThat(warnings).isEmpty();
  }

  @Test
  void aFewDigitsTooManyTakeNothingFromOthers() {
    add("a", Integer.MAX_VALUE);
    add("b", 8000);
    add("c", 2_000_000_000);
    InstanceLimit.apply(definitions, warnings);
    assertThat(instances("b")).isEqualTo(8000);
    assertThat(instances("a")).isEqualTo(1000);
    assertThat(instances("c")).isEqualTo(1000);
    assertThat(warnings)
        .extracting(Problem::text)
        .containsExactly(
            "resource c is to have 2000000000 instances, but a cluster has at most 10000 numbered"
                + " ones, so it gets 1000: lower its clone-max",
            "resource a is to have 2147483647 instances, but a cluster has at most 10000 numbered"
                + " ones, so it gets 1000: lower its clone-max");
  }
}
