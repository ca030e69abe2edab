/**
 * A share group's dead letters as operators see them: {@link io.kq.protocol.share.DeadLetterQueue}
 * and its immutable values. May import {@code protocol} and {@code protocol.record}.
 */
@NullMarked
package io.kq.protocol.share;

import org.jspecify.annotations.NullMarked;
