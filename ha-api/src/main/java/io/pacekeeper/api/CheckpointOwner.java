package io.pacekeeper.api;

/** Checks that only one activation at a time would own the checkpoints of a resource. */
final class CheckpointOwner {
  private CheckpointOwner() {}

  static void require(ResourceDefinition definition) {
    if (definition.handling().agent() != null) {
      throw refusal(definition, "an external agent runs it: leave them out");
    }
    ClonePolicy clone = definition.cloning();
    if (clone == null || clone.globallyUnique()) {
      return;
    }
    PromotionPolicy promotion = clone.promotion();
    if (promotion == null) {
      throw refusal(
          definition, "its instances have no fencing token: make the clone globally unique");
    }
    if (promotion.max() > 1) {
      throw refusal(
          definition,
          "several instances are promoted: promote one, or make the clone globally unique");
    }
  }

  private static IllegalArgumentException refusal(ResourceDefinition definition, String why) {
    return new IllegalArgumentException(
        "resource " + definition.id() + " cannot have checkpoints, because " + why);
  }
}
