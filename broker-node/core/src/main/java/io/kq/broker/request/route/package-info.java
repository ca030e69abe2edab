/**
 * Takes a call to the node that has a role: the active controller, a shard's coordinator or the
 * schema registry's leader. Entry type: {@link io.kq.broker.request.route.Router}. Any thread;
 * never blocks. May call {@code broker.request}, {@code protocol} and {@code runtime}.
 */
@NullMarked
package io.kq.broker.request.route;

import org.jspecify.annotations.NullMarked;
