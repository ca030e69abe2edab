/**
 * Reads and redrives dead letters through the public services, with the caller's own permissions.
 * The Java client and the console share {@link io.kq.protocol.rpc.share.DeadLetterTopic}. Blocking,
 * on the caller's thread. May import the rest of {@code protocol}.
 */
@NullMarked
package io.kq.protocol.rpc.share;

import org.jspecify.annotations.NullMarked;
