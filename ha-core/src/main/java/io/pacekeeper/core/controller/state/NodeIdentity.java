package io.pacekeeper.core.controller.state;

import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.document.DocumentKey;

/** Who this node is, and how it was set up. None of it changes while its JVM runs. */
public final class NodeIdentity {
  public final ControllerOptions options;
  public final DocumentKey leaseKey;
  public final DocumentKey memberKey;
  public final DocumentKey ordersKey;
  public final DocumentKey reportKey;

  /** The id of this JVM, which stays the same when the node joins again. */
  public final String process;

  public NodeIdentity(ControllerOptions options) {
    this.options = options;
    this.process = options.incarnations().get();
    this.leaseKey = DocumentKey.lease(options.node());
    this.memberKey = DocumentKey.member(options.node());
    this.ordersKey = DocumentKey.orders(options.node());
    this.reportKey = DocumentKey.report(options.node());
  }

  public String node() {
    return options.node();
  }
}
