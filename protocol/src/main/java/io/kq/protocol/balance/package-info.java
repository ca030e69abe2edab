/**
 * The balancer's commands and status, as nodes and clients share them. Entry type: {@link
 * io.kq.protocol.balance.BalanceStatus}. Immutable values, any thread. May call {@code
 * io.kq.protocol}.
 */
@NullMarked
package io.kq.protocol.balance;

import org.jspecify.annotations.NullMarked;
