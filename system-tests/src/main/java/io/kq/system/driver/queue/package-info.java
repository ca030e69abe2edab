/**
 * Share groups that consume the topics of a transactional workload, and record into its history.
 * Entry type: {@link io.kq.system.driver.queue.QueueWorkload}. Each worker has a thread. May call
 * the client, {@code driver}, {@code driver.transaction} and {@code history}.
 */
@NullMarked
package io.kq.system.driver.queue;

import org.jspecify.annotations.NullMarked;
