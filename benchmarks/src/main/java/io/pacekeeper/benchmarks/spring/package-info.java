/** The start and the memory of a Spring Boot web application. Begin at {@code SpringBenchmark}. */
@NullMarked
package io.pacekeeper.benchmarks.spring;

import org.jspecify.annotations.NullMarked;
