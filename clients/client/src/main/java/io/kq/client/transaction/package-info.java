/**
 * The state of a transactional producer. {@link io.kq.client.transaction.Transactions} decides what
 * each call and each error leads to, and reaches the coordinator and the producer's batches through
 * ports. May call {@code io.kq.client.batch}, {@code io.kq.client.group} and {@code protocol}.
 */
@NullMarked
package io.kq.client.transaction;

import org.jspecify.annotations.NullMarked;
