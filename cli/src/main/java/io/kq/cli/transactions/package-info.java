/**
 * {@code kq transactions list}, {@code describe} and {@code abort}. {@link
 * io.kq.cli.transactions.TransactionLookup} also serves the doctor.
 */
@NullMarked
package io.kq.cli.transactions;

import org.jspecify.annotations.NullMarked;
