package io.pacekeeper.core.document;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.ResourceDefinition;

/**
 * What the code of a resource is written for: to run once, as a clone, as a promotable clone, or as
 * one of so many numbered instances.
 *
 * @param cloned whether it has several instances
 * @param promotable whether instances are promoted
 * @param numbers the declared {@code max} of numbered instances, or {@link #UNNUMBERED}
 * @param external whether an external agent runs it, and not Java code
 */
public record ResourceKind(boolean cloned, boolean promotable, int numbers, boolean external) {
  /** Stands for the number of what is not globally unique. */
  public static final int UNNUMBERED = -1;

  /** Java code that is active at most once. */
  public static final ResourceKind SINGLE = new ResourceKind(false, false, UNNUMBERED, false);

  public static ResourceKind of(ResourceDefinition definition) {
    ClonePolicy cloning = definition.cloning();
    return new ResourceKind(
        cloning != null,
        definition.isPromotable(),
        cloning != null && cloning.globallyUnique() ? cloning.max() : UNNUMBERED,
        definition.agent() != null);
  }

  /** Returns whether both have numbered instances, but not equally many. */
  public boolean renumbers(ResourceKind other) {
    return numbers != other.numbers && numbers != UNNUMBERED && other.numbers != UNNUMBERED;
  }

  /** Returns the same with the number of another kind, if both are numbered. */
  public ResourceKind withNumbersOf(ResourceKind other) {
    return renumbers(other) ? new ResourceKind(cloned, promotable, other.numbers, external) : this;
  }
}
