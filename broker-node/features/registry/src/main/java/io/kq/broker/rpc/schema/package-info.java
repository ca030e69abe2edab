/**
 * The schema registry over gRPC: {@code kq.v1.SchemaService}, and forwarding to that service at the
 * registry's leader. Any thread; never blocks. Imports {@code broker.request.schema}.
 */
@NullMarked
package io.kq.broker.rpc.schema;

import org.jspecify.annotations.NullMarked;
