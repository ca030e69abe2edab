/**
 * The state of a transactional id and the pure rules that change it
 * (docs/internals/transactions.md). Enter at {@link
 * io.kq.metadata.transaction.TransactionProtocol}.
 */
@NullMarked
package io.kq.metadata.transaction;

import org.jspecify.annotations.NullMarked;
