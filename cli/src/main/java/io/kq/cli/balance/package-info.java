/**
 * {@code kq cluster balance}. Entry type: {@link io.kq.cli.balance.ClusterBalanceCommand}. The
 * command's thread. May call {@code shell}, {@code failure}, {@code partitions} and the client.
 */
@NullMarked
package io.kq.cli.balance;

import org.jspecify.annotations.NullMarked;
