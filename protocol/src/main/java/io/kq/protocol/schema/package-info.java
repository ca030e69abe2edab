/**
 * The schema registry's values, limits and errors, shared by nodes and clients. Nothing here parses
 * a schema. Immutable; any thread. Imports only {@code io.kq.protocol}.
 */
@NullMarked
package io.kq.protocol.schema;

import org.jspecify.annotations.NullMarked;
