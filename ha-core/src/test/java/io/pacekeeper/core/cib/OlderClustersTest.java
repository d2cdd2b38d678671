package io.pacekeeper.core.cib;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.core.document.ConfigDocument;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OlderClustersTest {
  @ParameterizedTest
  @CsvSource({
    "target-role, Stopped, 1",
    "multiple-active, block, 5",
    "constraint.t1, ticket site, 6"
  })
  void anOverrideNeedsNodesThatHeedIt(String name, String value, int needed) {
    ConfigDocument config =
        ConfigDocument.EMPTY.withOverrides(
            ImmutableSortedMap.of("db", ImmutableSortedMap.of(name, value)));

    assertThat(OlderClusters.needs(config)).isEqualTo(needed);
  }
}
