package io.pacekeeper.core.scheduler.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AllowedFieldsTest {
  record Limits(int old, int added) {}

  record Options(String old, @Nullable String added, Limits limits) {}

  @Test
  void aFieldThatNobodyHasAllowedMustHaveItsDefault() {
    AllowedFields<Options> terms =
        new AllowedFields<>(new Options("a", null, new Limits(0, 0)), "old", "limits.old");

    assertThat(terms)
        .accepts(new Options("b", null, new Limits(1, 0)))
        .rejects(
            new Options("a", "new", new Limits(0, 0)), new Options("a", null, new Limits(0, 1)));
  }

  @Test
  void aFieldThatDoesNotExistCannotBeAllowed() {
    assertThatThrownBy(() -> new AllowedFields<>(new Limits(0, 0), "gone"))
        .hasMessageContaining("has no field [gone]");
  }
}
