/**
 * Times everything that users call, in clusters of growing size. Begin at {@code
 * FeaturesBenchmark}.
 */
@NullMarked
package io.pacekeeper.benchmarks.features;

import org.jspecify.annotations.NullMarked;
