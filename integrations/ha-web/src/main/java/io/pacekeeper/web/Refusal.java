package io.pacekeeper.web;

/** A request that is not carried out. Its message comes from {@code texts.json}. */
final class Refusal extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final int status;

  Refusal(int status, String text, String... values) {
    super(PageFiles.text(text, values), null, false, false);
    this.status = status;
  }

  int status() {
    return status;
  }
}
