/**
 * The input of the policy engine: the configuration of a cluster and the reports of its nodes, as
 * values that are independent of any file format. Begin at {@link
 * io.pacekeeper.core.policy.model.PolicyInput}. Sets of attributes are not merged and keep their
 * order, because rules and the time decide which set wins. Values that only a later stage can
 * validate are kept as text.
 */
@NullMarked
package io.pacekeeper.core.policy.model;

import org.jspecify.annotations.NullMarked;
