/**
 * The benchmarks, one package for each subject. They compare decisions with those of {@code
 * crm_simulate}, and failover times with those of other libraries that elect a leader. Begin at
 * {@code figures.Figures}, which runs a part of each.
 */
@NullMarked
package io.pacekeeper.benchmarks;

import org.jspecify.annotations.NullMarked;
