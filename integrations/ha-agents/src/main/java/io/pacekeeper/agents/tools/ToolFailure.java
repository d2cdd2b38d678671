package io.pacekeeper.agents.tools;

/** The end of a call with one of Pacemaker's exit statuses. */
final class ToolFailure extends Exception {
  static final int ERROR = 1;
  static final int UNSUPPORTED = 3;
  static final int USAGE = 64;
  static final int NOT_CONNECTED = 102;
  static final int NO_SUCH_OBJECT = 105;

  /** Never reaches an agent: the tool asks again, or ends as not connected if it may not wait. */
  static final int UNANSWERED = 69;

  private static final long serialVersionUID = 1;

  final int status;

  /** Whether the call has failed only because the store is away. */
  final boolean outage;

  /** Creates a failure. The text for an unsupported call continues the name of the tool. */
  ToolFailure(int status, String text) {
    this(status, text, false);
  }

  private ToolFailure(int status, String text, boolean outage) {
    super(text);
    this.status = status;
    this.outage = outage;
  }

  static ToolFailure outage(String text) {
    return new ToolFailure(NOT_CONNECTED, text, true);
  }
}
