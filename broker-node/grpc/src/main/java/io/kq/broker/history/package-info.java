/**
 * What the cluster did in the last hour and the last day, in memory. Entry types: {@link
 * io.kq.broker.history.ClusterHistory}, and {@link io.kq.broker.history.HistoryKeeper} that fills
 * it on each voter. All but the keeper is arithmetic: time is passed in.
 */
@NullMarked
package io.kq.broker.history;

import org.jspecify.annotations.NullMarked;
