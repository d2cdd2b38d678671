package io.pacekeeper.runtime;

import io.pacekeeper.core.cib.NodeHealth;

/** Checks an attribute that the application sets while its node runs. */
final class AttributeCheck {
  private static final int MAX_ATTRIBUTE = 128;

  private AttributeCheck() {}

  static void require(String name, String value) {
    if (name.isBlank() || name.contains(" ") || name.length() > MAX_ATTRIBUTE) {
      throw new IllegalArgumentException(
          "the name of an attribute must have 1 to %s characters and no spaces, but it is '%s'"
              .formatted(MAX_ATTRIBUTE, name));
    }
    if (value.length() > MAX_ATTRIBUTE) {
      throw new IllegalArgumentException(
          "the value of an attribute must have at most %s characters, but that of %s has %s"
              .formatted(MAX_ATTRIBUTE, name, value.length()));
    }
    if (!value.isEmpty()) {
      NodeHealth.requirePossible(name, value);
    }
  }
}
