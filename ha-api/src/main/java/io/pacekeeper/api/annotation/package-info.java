/**
 * Annotations that declare a class as a resource. Begin at {@link
 * io.pacekeeper.api.annotation.HaResource}:
 *
 * <pre>{@code
 * @HaResource("ledger")
 * public class Ledger {
 *   @Start
 *   public void open(Activation activation) { ... }
 *
 *   @Monitor(interval = "10s")
 *   public boolean isHealthy() { ... }
 *
 *   @Stop
 *   public void close() { ... }
 * }
 * }</pre>
 *
 * <p>Pass an object of the class to the {@code resource} method of the node's builder. It throws an
 * {@link java.lang.IllegalArgumentException} that names the class and the member if an annotation
 * is wrong.
 *
 * <p>An annotated method returns when its work is done, or returns a {@link
 * java.util.concurrent.CompletionStage} that completes then. It cannot return another kind of
 * future or a reactive type, or be a {@code suspend} function of Kotlin.
 *
 * <p>Annotations are also read from superclasses and interfaces, including generic and default
 * methods. An overriding method without an annotation inherits that of the overridden method. An
 * annotation on a subtype replaces the one on its supertype, and an annotation on a class replaces
 * the one on an interface.
 *
 * <p>The constraints of all interfaces apply together, whereas a class hides its superclass's
 * constraints of the same kind. If a class and an interface name the same node or service in a
 * constraint, the class wins. The node logs a warning for each hidden constraint.
 *
 * <p>These annotations would have no effect as meta-annotations or in a Kotlin companion object, so
 * the node refuses them there.
 */
@NullMarked
package io.pacekeeper.api.annotation;

import org.jspecify.annotations.NullMarked;
