package io.pacekeeper.core.document;

/**
 * The last term in which a node was elected DC. It is written in the transaction that raises the
 * term, and every write of the DC compares it as well as the term. So if the term's document is
 * deleted, the term is still known, and its DC can write nothing more. Each decision and each use
 * of a {@link PlanDocument} raises its version.
 *
 * @param term the term; only grows
 * @param incarnation the incarnation that was elected. After an election that found no term, the
 *     documents of all nodes name the new DC
 */
public record ElectedDocument(long term, String incarnation) implements Document {
  public ElectedDocument {
    TermDocument.requireTerm(term);
  }
}
