package io.pacekeeper.simulator.release;

/** What the code of a service was written for, apart from the number of its instances. */
record Kind(boolean cloned, boolean promotable, boolean numbered) {
  static final Kind SINGLE = new Kind(false, false, false);
  static final Kind CLONE = new Kind(true, false, false);

  /** Reads a value of {@link Option#KIND}. */
  static Kind of(String value) {
    return new Kind(!value.isEmpty(), value.contains("promotable"), value.contains("numbered"));
  }

  @Override
  public String toString() {
    String clone = promotable ? "promotable clone" : "clone";
    return !cloned ? "singleton" : numbered ? "numbered " + clone : clone;
  }
}
