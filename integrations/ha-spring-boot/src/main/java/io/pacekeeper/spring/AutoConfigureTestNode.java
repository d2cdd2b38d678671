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
 * cluster of one node, with no store to install. Each application context gets an empty cluster,
 * which is deleted when the context closes. If Spring caches several contexts, only the context in
 * use runs its services, which get higher fencing tokens than those of the other contexts. The
 * services of a cached context start again when a test next uses that context, so wait for them in
 * each test class.
 *
 * <p>The node never reaches the application's real cluster: the properties for servers,
 * credentials, the client, the companion and {@code await-setup} are ignored. That holds only if
 * the annotation is on a test class.
 *
 * <p>The properties {@code store}, {@code enabled}, {@code peer-port} and {@code startup-delay} are
 * ignored as well. A test slice does not load the application's services, so import those that the
 * test needs.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ImportAutoConfiguration
public @interface AutoConfigureTestNode {}
