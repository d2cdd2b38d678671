package io.pacekeeper.core.document;

import io.pacekeeper.core.document.ConfigDocument.Application;

/**
 * What a node has declared last. It outlives the node's JVM, so that a node that is down still
 * counts. It says nothing of the node itself, so nodes of one release store the same bytes.
 *
 * @param application the name of its application
 * @param declarations the version, and everything that the node's code declares
 */
public record DeclaredDocument(String application, Application declarations) implements Document {}
