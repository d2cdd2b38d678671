package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.api.status.InstanceCount;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.status.ClusterView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A viewer is sent the parts that differ, so a change must not touch more than it has to. */
class ClusterPartsTest {
  private static final Instant AT = Instant.parse("2026-01-02T03:04:05Z");
  private static final ClusterView VIEW = ClusterView.of(List.of(), AT);

  @Test
  void noPartChangesWithTheTimeOfTheStatus() {
    ClusterStatus status = failed("the disk is full");

    assertThat(parts(status.at(AT.plusSeconds(1)))).isEqualTo(parts(status));
  }

  @Test
  void whatIsSaidOfAResourceIsOnlyInItsOwnPart() {
    Map<String, String> parts = parts(failed("the disk is full"));

    assertThat(Maps.filterValues(parts, json -> json.contains("\"ledger\"")))
        .containsOnlyKeys("/ledger");
    assertThat(parts.get("/ledger"))
        .contains("\"targetRole\":\"started\"", "\"wanted\":1", "the disk is full");
  }

  @Test
  void thePageIsNotToldTheSessionOfANode() {
    ClusterView view = VIEW.with(DocumentKey.node("node1"), NodeDocument.EMPTY);

    assertThat(ClusterParts.of("shop", view, view.status()).get("nodes"))
        .contains("node1")
        .doesNotContain("session");
  }

  @Test
  void theBanOfAGroupIsShownWithItsFirstMember() {
    ResourceDefinition ledger =
        Resource.whileOpen("ledger", activation -> () -> {}).group("books", 1).build().definition();
    var shop = new ConfigDocument.Application(1, ImmutableSortedMap.of("ledger", ledger));
    var ban =
        new ResourceLocation(
            "ban", "books", LocationConstraint.onNode("node1", -Score.INFINITY), null);
    var note = new ChangeNote("ann", "pk", AT, null, "ban");
    ClusterView view =
        VIEW.with(
                DocumentKey.CONFIG,
                ConfigDocument.EMPTY.withApplications(ImmutableSortedMap.of("shop", shop)))
            .with(
                DocumentKey.DIRECTIVES, DirectivesDocument.EMPTY.withLocations(List.of(ban), note));

    assertThat(ClusterParts.of("shop", view, view.status()).get("/ledger"))
        .contains("\"ban\":true");
  }

  private static Map<String, String> parts(ClusterStatus status) {
    return ClusterParts.of("shop", VIEW, status);
  }

  private static ClusterStatus failed(String reason) {
    var ledger =
        new ClusterStatus.ResourceStatus(
            "ledger",
            "shop",
            TargetRole.STARTED,
            /* managed= */ true,
            List.of(),
            new TreeMap<>(),
            List.of(),
            List.of(),
            /* idleBecause= */ null);
    var failure =
        new ClusterStatus.FailedOperation("ledger", "node1", Operation.START, reason, AT, 1);
    return new ClusterStatus(
        "memory",
        /* dc= */ null,
        AT,
        /* lastChange= */ null,
        1,
        /* maintenanceMode= */ false,
        List.of(),
        /* stopAllResources= */ false,
        List.of(),
        List.of(ledger),
        List.of(failure),
        List.of(),
        List.of(),
        List.of(new InstanceCount("ledger", false, false, 1, 0, 0, null)),
        List.of());
  }
}
