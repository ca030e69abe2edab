/**
 * The balancer's planner: from an image and the brokers' disk use to moves with reasons. Entry
 * types: {@link io.kq.metadata.balance.BalancePlanner}, {@link
 * io.kq.metadata.balance.MoveSchedule}. Pure: the same input gives the same plan, and time is
 * passed in. May call {@code image}, {@code record}, {@code placement}.
 */
@NullMarked
package io.kq.metadata.balance;

import org.jspecify.annotations.NullMarked;
