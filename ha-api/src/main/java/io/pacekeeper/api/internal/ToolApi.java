package io.pacekeeper.api.internal;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks types that are not part of the API. They are public only for the modules of Pacekeeper, and
 * the Javadoc leaves them out. Do not use them in new code. An annotated package covers all of its
 * types, but not the packages below it.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.PACKAGE})
public @interface ToolApi {}
