/**
 * The schema registry's operations, for all listeners: they authorize, route to the registry's
 * leader and audit. Start at {@link io.kq.broker.request.schema.SchemaOperations}. Public methods
 * never block; the work runs on threads of this package. Imports {@code broker.schema} and the
 * request layer.
 */
@NullMarked
package io.kq.broker.request.schema;

import org.jspecify.annotations.NullMarked;
