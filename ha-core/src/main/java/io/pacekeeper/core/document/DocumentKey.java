package io.pacekeeper.core.document;

import java.util.List;

/**
 * The name of a document in the store, such as {@code leases/node1}.
 *
 * <p>See {@code docs/design/core.md#a-few-documents-for-each-node}.
 *
 * @param kind the kind of document
 * @param node the node that the document belongs to; empty if the cluster has only {@linkplain
 *     Kind#isSingle one document} of this kind
 */
public record DocumentKey(Kind kind, String node) implements Comparable<DocumentKey> {

  /** The kinds of documents, in the order in which they are listed. */
  public enum Kind {
    /**
     * {@code config}: the cluster's options, resources and constraints. Written by the DC,
     * administrators, external agents, and the node that creates the cluster.
     */
    CONFIG,
    /** {@code dc/term}: which node is DC, and in which term. Candidates and the DC write it. */
    TERM,
    /** {@code elected/<node>}: the last term in which a node was elected DC. */
    ELECTED,
    /**
     * {@code nodes/<node>}: a node's standby, maintenance and attributes. Written by administrators
     * and external agents.
     */
    NODE,
    /**
     * {@code members/<node>}: says that the node is a member, and gives its host, its process id
     * and the resources that it has code for. Written by the node, and deleted when the node's
     * session with the store ends.
     */
    MEMBER,
    /**
     * {@code leases/<node>}: the lease that a node needs in order to run resources. Written by the
     * node, and by whoever ends the lease.
     */
    LEASE,
    /**
     * {@code orders/<node>}: the actions that a node has to carry out. Written by the DC. When a
     * node is lost, whoever ends its lease may write the orders that the DC has prepared in a
     * {@link #PLAN}.
     */
    ORDERS,
    /** {@code reports/<node>}: the state of a node's resources, as the node reports it. */
    REPORT,
    /**
     * {@code fencing/<node>}: the state of a node's fencing. Written by whoever ends the node's
     * lease, waits for it to expire, or calls a fencing device. It contains:
     *
     * <ul>
     *   <li>the request to fence the node;
     *   <li>a {@link PendingDeviceCall} while a device is being called;
     *   <li>the last 20 failed attempts and confirmed deaths;
     *   <li>how long other nodes have waited for the lease to expire.
     * </ul>
     */
    FENCING,
    /** Which identities may do what. */
    ACCESS,
    /** What operators want temporarily. */
    DIRECTIVES,
    /** The history of the cluster. */
    HISTORY,
    /** A JVM that waits to take part; deleted when its session ends. */
    HOST,
    /** Requests of administrators to a node. */
    REQUESTS,
    /** The answers of a node. */
    ANSWERS,
    /**
     * {@code plans/<node>}: the orders for the other nodes if this node is lost. Written in advance
     * by the DC.
     */
    PLAN,
    /**
     * {@code declared/<node>}: the resources, fencing devices and properties that the node's
     * application has last declared. Written by the node.
     */
    DECLARED,
    /** What a resource or numbered instance has saved. Its name takes the place of the node. */
    CHECKPOINTS;

    /** What is deleted when a node is removed or forgotten. Its lease and terms go later. */
    public static final List<Kind> TRACES =
        List.of(NODE, ORDERS, REPORT, FENCING, REQUESTS, ANSWERS, PLAN, DECLARED);

    /** Returns whether there is one such document in the cluster, not one for each node. */
    public boolean isSingle() {
      return this == CONFIG
          || this == TERM
          || this == ACCESS
          || this == DIRECTIVES
          || this == HISTORY;
    }

    /** Returns whether the document is deleted when the session that wrote it ends. */
    public boolean isEphemeral() {
      return this == MEMBER || this == HOST;
    }
  }

  /** The cluster's configuration. */
  public static final DocumentKey CONFIG = new DocumentKey(Kind.CONFIG, "");

  /** The DC's term. */
  public static final DocumentKey TERM = new DocumentKey(Kind.TERM, "");

  /** Which identities may do what. */
  public static final DocumentKey ACCESS = new DocumentKey(Kind.ACCESS, "");

  /** What operators want temporarily. */
  public static final DocumentKey DIRECTIVES = new DocumentKey(Kind.DIRECTIVES, "");

  /** The history of the cluster. */
  public static final DocumentKey HISTORY = new DocumentKey(Kind.HISTORY, "");

  public static DocumentKey elected(String node) {
    return new DocumentKey(Kind.ELECTED, node);
  }

  public static DocumentKey node(String node) {
    return new DocumentKey(Kind.NODE, node);
  }

  public static DocumentKey member(String node) {
    return new DocumentKey(Kind.MEMBER, node);
  }

  public static DocumentKey lease(String node) {
    return new DocumentKey(Kind.LEASE, node);
  }

  public static DocumentKey orders(String node) {
    return new DocumentKey(Kind.ORDERS, node);
  }

  public static DocumentKey report(String node) {
    return new DocumentKey(Kind.REPORT, node);
  }

  public static DocumentKey fencing(String node) {
    return new DocumentKey(Kind.FENCING, node);
  }

  public static DocumentKey host(String node) {
    return new DocumentKey(Kind.HOST, node);
  }

  public static DocumentKey requests(String node) {
    return new DocumentKey(Kind.REQUESTS, node);
  }

  public static DocumentKey answers(String node) {
    return new DocumentKey(Kind.ANSWERS, node);
  }

  public static DocumentKey plan(String node) {
    return new DocumentKey(Kind.PLAN, node);
  }

  public static DocumentKey declared(String node) {
    return new DocumentKey(Kind.DECLARED, node);
  }

  public static DocumentKey checkpoints(String instance) {
    return new DocumentKey(Kind.CHECKPOINTS, instance);
  }

  @Override
  public int compareTo(DocumentKey other) {
    return kind == other.kind ? node.compareTo(other.node) : kind.compareTo(other.kind);
  }

  /** Returns the path below the cluster's root, as it is in ZooKeeper: {@code leases/node1}. */
  public String path() {
    return switch (kind) {
      case CONFIG -> "config";
      case TERM -> "dc/term";
      case ELECTED -> "elected/" + node;
      case NODE -> "nodes/" + node;
      case MEMBER -> "members/" + node;
      case LEASE -> "leases/" + node;
      case ORDERS -> "orders/" + node;
      case REPORT -> "reports/" + node;
      case FENCING -> "fencing/" + node;
      case ACCESS -> "access";
      case DIRECTIVES -> "directives";
      case HISTORY -> "history";
      case HOST -> "hosts/" + node;
      case REQUESTS -> "requests/" + node;
      case ANSWERS -> "answers/" + node;
      case PLAN -> "plans/" + node;
      case DECLARED -> "declared/" + node;
      case CHECKPOINTS -> "checkpoints/" + node;
    };
  }

  @Override
  public String toString() {
    return path();
  }
}
