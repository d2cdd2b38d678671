/**
 * Gives a Spring Boot application a node, and runs its annotated beans as services and jobs. {@code
 * PacekeeperAutoConfiguration} sets that up. Applications use {@link
 * io.pacekeeper.spring.NodeBuilderCustomizer} for further options, and {@link
 * io.pacekeeper.spring.AutoConfigureTestNode} in tests.
 */
@NullMarked
package io.pacekeeper.spring;

import org.jspecify.annotations.NullMarked;
