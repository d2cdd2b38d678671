package io.pacekeeper.core.cib;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.document.Problem;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Which declared orders contradict each other, and what follows from that. */
class StartOrderTest {
  private final SortedMap<String, ResourceDefinition> definitions = new TreeMap<>();

  private static Resource.Builder resource(String id) {
    return Resource.of(
        id,
        () -> {
          throw new IllegalStateException("nothing runs here");
        });
  }

  private void add(Resource.Builder resource) {
    ResourceDefinition definition = resource.build().definition();
    definitions.put(definition.id(), definition);
  }

  private StartOrder order() {
    return StartOrder.of(definitions);
  }

  private void assertNothingIsWrong() {
    assertThat(order()).isEqualTo(new StartOrder(definitions, new TreeMap<>(), List.of()));
  }

  @Test
  void twoThatStartAfterEachOtherAreNamed() {
    add(resource("x").after("y"));
    add(resource("y").after("x"));
    add(resource("z").after("y"));

    assertThat(order().circles()).containsOnlyKeys("x", "y");
    assertThat(order().warnings())
        .extracting(Problem::text)
        .containsExactly(
            "resources start after each other (y after x, x after y), so they are left alone,"
                + " neither started nor stopped: remove one of these constraints");
    assertThat(order().definitions()).isEqualTo(definitions);
  }

  @Test
  void aLongCircleThroughGroupsAndPromotionsIsFound() {
    add(resource("a").group("g", 1));
    add(resource("b").group("g", 2).afterPromotion("p"));
    add(resource("p").promotable(clone -> {}).after("x"));
    add(resource("x").after("g"));
    assertThat(order().circles()).containsOnlyKeys("b", "p", "x");
  }

  @Test
  void aClonedGroupStartsAsAWhole() {
    add(resource("a").group("g", 1).cloned(clone -> {}));
    add(resource("b").group("g", 2).cloned(clone -> {}).after("x").after("a"));
    add(resource("x").after("a"));
    assertThat(order().circles()).containsOnlyKeys("a", "b", "x");
    assertThat(order().warnings())
        .extracting(Problem::text)
        .singleElement()
        .asString()
        .contains("x after group g");
  }

  @Test
  void aMemberMayStartBetweenOthersOfAGroup() {
    add(resource("a").group("g", 1));
    add(resource("b").group("g", 2).after("x").after("a"));
    add(resource("x").after("a"));
    assertNothingIsWrong();
  }

  @Test
  void positionsInAGroupCountMoreThanConstraints() {
    add(resource("a").group("g", 1).after("b"));
    add(resource("b").group("g", 2).after("g").after("x"));
    add(resource("x"));

    StartOrder order = order();
    assertThat(order.circles()).isEmpty();
    assertThat(order.definitions().get("a").constraints().orders()).isEmpty();
    assertThat(order.definitions().get("b").constraints().orders())
        .singleElement()
        .matches(left -> left.first().equals("x"));
    assertThat(order.warnings())
        .extracting(Problem::text)
        .containsExactly(
            "resource a starts after b, which contradicts other constraints or a group (b after a);"
                + " the constraint is ignored: remove it",
            "resource b starts after its own group g; the constraint is ignored: remove it");
  }

  @Test
  void weakOrdersGiveWayToStrongOnes() {
    add(resource("a").after("c", OrderKind.OPTIONAL, true, Role.STARTED));
    add(resource("b").after("a"));
    add(resource("c").after("b").after("a", OrderKind.SERIALIZE, false, Role.STARTED));
    add(resource("d").after("e", OrderKind.SERIALIZE, false, Role.STARTED));
    add(resource("e").after("d"));

    StartOrder order = order();
    assertThat(order.circles()).isEmpty();
    assertThat(order.warnings())
        .extracting(Problem::text)
        .singleElement()
        .asString()
        .contains("a starts after c");
    assertThat(order.definitions().get("a").constraints().orders()).isEmpty();
    assertThat(order.definitions().get("c").constraints().orders()).hasSize(2);
    assertThat(order.definitions().get("d").constraints().orders()).isEmpty();
  }

  @Test
  void whatRemainsIsFreeOfContradictions() {
    Random random = new Random(1);
    for (int round = 0; round < 300; round++) {
      definitions.clear();
      for (int i = 0; i < 8; i++) {
        Resource.Builder resource = resource("r" + i);
        if (random.nextInt(3) == 0) {
          resource.group("g" + random.nextInt(2), random.nextInt(3));
        }
        for (int orders = random.nextInt(3); orders > 0; orders--) {
          int other = random.nextInt(10);
          OrderKind kind = List.of(OrderKind.values()).get(random.nextInt(3));
          if (other != i) {
            String name = other > 7 ? "g" + (other - 8) : "r" + other;
            resource.after(name, kind, false, Role.STARTED);
          }
        }
        add(resource);
      }
      StartOrder order = order();
      StartOrder again = StartOrder.of(order.definitions());
      assertThat(again.definitions()).isEqualTo(order.definitions());
      assertThat(again.circles()).isEqualTo(order.circles());
    }
  }

  @Test
  void thousandsInARowTakeNoTime() {
    for (int i = 0; i < 5000; i++) {
      Resource.Builder resource = resource("r" + i);
      add(i == 0 ? resource.after("r1") : resource.after("r" + (i - 1)));
    }
    assertThat(order().circles()).containsOnlyKeys("r0", "r1");
  }
}
