/**
 * Evidence of which service ran where and when. The services record it themselves, with one clock
 * for all processes of a host; fault tests check it afterwards. Begin at {@code EvidenceCheck}.
 */
@NullMarked
package io.pacekeeper.lab.evidence;

import org.jspecify.annotations.NullMarked;
