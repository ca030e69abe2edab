/**
 * What a transactional history says about each producer instance, transaction and record. Entry
 * type: {@link io.kq.system.check.ledger.transaction.TransactionHistory}. Single thread. May call
 * {@code history}.
 */
@NullMarked
package io.kq.system.check.ledger.transaction;

import org.jspecify.annotations.NullMarked;
