package io.pacekeeper.compatibility.signature;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.compatibility.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Programs that were written against a released version compile and link with this one. */
class SignaturesTest {

  /** Differences that name one of these types are allowed, for the reason beside it. */
  private static final Map<String, String> EXCEPTIONS =
      Map.of(
          "io.pacekeeper.core.policy.working.Parts",
          "the index of a resource's child actions: only the engine can use it");

  @ParameterizedTest
  @EnumSource
  void everySignatureOfTheReleaseIsStillThere(Release release) throws IOException {
    var broken = new ArrayList<String>();
    for (TypeSignature released : SignatureRecord.read(release.lines("signatures.txt"))) {
      try {
        broken.addAll(released.brokenBy(TypeSignature.of(Class.forName(released.name()))));
      } catch (ClassNotFoundException gone) {
        broken.add(released.name() + ": gone");
      }
    }
    broken.removeIf(SignaturesTest::isExcepted);
    assertThat(broken).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void theListForTheNextReleaseHasEveryTypeOfThisOne(Release release) throws Exception {
    var listed = PromisedTypes.listed();
    assertThat(SignatureRecord.read(release.lines("signatures.txt")))
        .extracting(TypeSignature::name)
        .filteredOn(name -> !listed.containsKey(name) && !isExcepted(name))
        .isEmpty();
  }

  @Test
  void theNextReleaseIsRecordedWithoutTheInternalTypes() throws Exception {
    assertThat(ofThisVersion())
        .extracting(TypeSignature::name)
        .contains("io.pacekeeper.api.Activation", "io.pacekeeper.zookeeper.ZooKeeperNode$Builder")
        .doesNotContain(
            "io.pacekeeper.core.document.ReportDocument",
            "io.pacekeeper.core.document.Transaction$Create");
  }

  @Test
  @Tag("slow")
  void everyPublicTypeIsListedOrMarkedAsInternal() throws Exception {
    var listed = PromisedTypes.listed();
    assertThat(PromisedTypes.offeredByTheJavadoc())
        .filteredOn(name -> !listed.containsKey(name))
        .as("add these types to types.txt, or mark them with @ToolApi")
        .isEmpty();
  }

  @Test
  @EnabledIfSystemProperty(named = Release.RECORD, matches = ".+")
  void recordsThisVersion() throws Exception {
    var types = ofThisVersion();
    Files.writeString(Release.recorded("signatures.txt"), SignatureRecord.write(types));
    assertThat(types).isNotEmpty();
  }

  private static List<TypeSignature> ofThisVersion() throws IOException, ClassNotFoundException {
    return SignatureRecord.of(PromisedTypes.listed().values(), PromisedTypes.internal().values());
  }

  private static boolean isExcepted(String text) {
    return EXCEPTIONS.keySet().stream().anyMatch(text::contains);
  }
}
