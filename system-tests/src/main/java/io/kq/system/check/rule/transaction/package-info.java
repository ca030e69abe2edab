/**
 * The invariants of transactions, T1 to T7, over a history. Entry type: {@link
 * io.kq.system.check.rule.transaction.TransactionRules}. Single thread. May call {@code
 * check.rule}, {@code check.ledger} and {@code history}.
 */
@NullMarked
package io.kq.system.check.rule.transaction;

import org.jspecify.annotations.NullMarked;
