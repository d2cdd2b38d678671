package io.pacekeeper.compatibility.signature;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A new release promises no member of an internal type, not even by way of another type. */
class SignatureRecordTest {
  /** Stands for a type that only the record of 0.1.0 made a promise. */
  public interface Internal {
    void needed();

    default void gained() {}
  }

  /** Stands for a type of the API. */
  public interface Offered extends Internal {
    default void own() {}

    default void takes(Internal internal) {}
  }

  @Test
  void onlyOwnMembersAndAbstractMethodsOfOfferedTypesAreRecorded() {
    List<TypeSignature> record =
        SignatureRecord.of(List.of(Offered.class, Internal.class), List.of(Internal.class));

    assertThat(record).extracting(TypeSignature::name).containsExactly(Offered.class.getName());
    assertThat(record.get(0).lines()).containsExactly("abstract void needed()", "void own()");
  }
}
