/**
 * What the share groups of a history did with each record. Entry type: {@link
 * io.kq.system.check.ledger.queue.QueueHistory}. Single thread. May call {@code history}.
 */
@NullMarked
package io.kq.system.check.ledger.queue;

import org.jspecify.annotations.NullMarked;
