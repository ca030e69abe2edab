/**
 * Brings every transaction to its end: deadlines for those that are open, and markers for those
 * that are decided. Enter at {@link io.kq.metadata.completion.TransactionEnvironment}.
 */
@NullMarked
package io.kq.metadata.completion;

import org.jspecify.annotations.NullMarked;
