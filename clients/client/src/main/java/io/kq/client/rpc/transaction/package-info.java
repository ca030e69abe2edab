/**
 * Calls about transactions: {@link io.kq.client.rpc.transaction.CoordinatorCalls} for producers,
 * {@link io.kq.client.rpc.transaction.TransactionCalls} for operators. Wire messages end here.
 */
@NullMarked
package io.kq.client.rpc.transaction;

import org.jspecify.annotations.NullMarked;
