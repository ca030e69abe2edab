/**
 * A transactional workload that records its history: producers that commit, abort, time out and are
 * fenced, a consume-transform-produce group, and read_committed consumers. Entry type: {@link
 * io.kq.system.driver.transaction.TransactionWorkload}. Each client has a thread. May call the
 * client, {@code driver} and {@code history}.
 */
@NullMarked
package io.kq.system.driver.transaction;

import org.jspecify.annotations.NullMarked;
