package io.pacekeeper.core.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.ResourceLocation;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class MovesTest {
  private static List<ResourceLocation> after(ResourceLocation... commands) {
    DirectivesDocument directives = DirectivesDocument.EMPTY;
    for (ResourceLocation command : commands) {
      directives =
          Moves.with(directives, command, new ChangeNote("ann", "pk", Instant.EPOCH, null, null));
    }
    return directives.locations();
  }

  private static ResourceLocation ban(String resource, String node) {
    return new ResourceLocation(
        Moves.banId(resource, node),
        resource,
        LocationConstraint.onNode(node, -Score.INFINITY),
        null);
  }

  private static ResourceLocation move(String resource, String node) {
    return new ResourceLocation(
        Moves.moveId(resource), resource, LocationConstraint.onNode(node, Score.INFINITY), null);
  }

  @Test
  void aBanDoesNotLiftAnotherWhoseNamesJoinToTheSameId() {
    ResourceLocation first = ban("sign", "on-prem");
    ResourceLocation second = ban("sign-on", "prem");

    assertThat(after(first, second, first)).containsExactly(second, first);
  }

  @Test
  void aMoveReplacesTheFormerMoveOfItsResource() {
    assertThat(after(move("db", "n1"), move("db", "n2"))).containsExactly(move("db", "n2"));
  }
}
