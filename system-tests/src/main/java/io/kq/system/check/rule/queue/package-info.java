/**
 * The invariants of queues, Q1 to Q4, over a history. Entry type: {@link
 * io.kq.system.check.rule.queue.QueueRules}. Single thread. May call {@code check.rule}, {@code
 * check.ledger} and {@code history}.
 */
@NullMarked
package io.kq.system.check.rule.queue;

import org.jspecify.annotations.NullMarked;
