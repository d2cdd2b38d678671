/**
 * Code that an application in Kubernetes can copy. {@code PodLabel} labels the pod in which a
 * service is active.
 */
@NullMarked
package io.pacekeeper.examples.kubernetes;

import org.jspecify.annotations.NullMarked;
