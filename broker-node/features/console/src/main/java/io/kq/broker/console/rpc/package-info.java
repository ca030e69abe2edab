/**
 * The public services as JSON over HTTP, for the console and for scripts. Each request becomes
 * calls of this node's own services, which check, forward and refuse as they do for every client:
 * there are no rules here but those of the translation. Entry type: {@link
 * io.kq.broker.console.rpc.JsonApi}. Blocking, any thread; may call {@code broker.rpc}, {@code
 * broker.history.rpc}, {@code console.filter} and {@code schema}.
 */
@NullMarked
package io.kq.broker.console.rpc;

import org.jspecify.annotations.NullMarked;
