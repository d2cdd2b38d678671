/**
 * Reads and writes Pacemaker's cluster information base (CIB) in XML. {@link
 * io.pacekeeper.pacemaker.CibReader} turns it into the input of the policy engine, and {@link
 * io.pacekeeper.pacemaker.CibWriter} does the reverse.
 */
@NullMarked
package io.pacekeeper.pacemaker;

import org.jspecify.annotations.NullMarked;
