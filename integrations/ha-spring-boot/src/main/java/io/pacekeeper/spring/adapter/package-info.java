/**
 * Runs what an application has already as resources: beans with a life cycle, message listeners,
 * and roles of Spring Integration. A class that names one of these libraries is loaded only with
 * it.
 */
@NullMarked
@ToolApi
package io.pacekeeper.spring.adapter;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
