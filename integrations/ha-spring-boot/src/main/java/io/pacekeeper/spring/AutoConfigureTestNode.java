package io.pacekeeper.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs the services of a {@code @SpringBootTest} in a cluster of one node, without a ZooKeeper to
 * install. Each application context gets an empty cluster, which is deleted when it closes.
 *
 * <p>The node never reaches the application's real cluster: the properties for servers,
 * credentials, the client, the companion and {@code await-setup} do not count. The annotation has
 * no effect outside of a test class.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface AutoConfigureTestNode {}
