/**
 * Transactions for all listeners: authorization, validation, audit and routing to coordinators.
 * Enter at {@link io.kq.broker.request.transaction.TransactionRequests}.
 */
@NullMarked
package io.kq.broker.request.transaction;

import org.jspecify.annotations.NullMarked;
