/**
 * Transactions over gRPC: {@link io.kq.broker.rpc.transaction.TransactionService} for clients, and
 * the calls between the nodes' coordinators.
 */
@NullMarked
package io.kq.broker.rpc.transaction;

import org.jspecify.annotations.NullMarked;
