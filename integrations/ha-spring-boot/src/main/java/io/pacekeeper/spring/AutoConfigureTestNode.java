package io.pacekeeper.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/**
 * Runs the services of a {@code @SpringBootTest}, or of a slice such as {@code @WebMvcTest}, in a
 * cluster of one node, with no store to install. Put this annotation on the test class; elsewhere
 * it does not keep the test away from your real cluster. A test slice does not load the
 * application's services, so import those that the test needs.
 *
 * <p>Each application context gets an empty cluster, which is deleted when the context closes. The
 * properties for servers, credentials, the client and the companion are ignored, and so are {@code
 * store}, {@code enabled}, {@code await-setup}, {@code peer-port} and {@code startup-delay}.
 *
 * <p>Spring may cache several contexts, but only the context in use runs its services. When a test
 * returns to a cached context, that context's services start again, so wait for them in each test
 * class. Their new fencing tokens are higher than those of all other contexts.
 *
 * <p>If test classes run in parallel, give each context its own database, because a shared one
 * would accept only the newest token. With {@code TestExecutionListeners}, set {@code mergeMode =
 * MERGE_WITH_DEFAULTS}, or the node of a cached context may not start again.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ImportAutoConfiguration
public @interface AutoConfigureTestNode {}
