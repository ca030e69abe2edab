/**
 * The memory of the cluster over the wire: what nodes tell each other of their traffic, and what a
 * voter remembers for those that do not. Entry types: {@link
 * io.kq.broker.history.rpc.HistoryService}, {@link io.kq.broker.history.rpc.HistoryReader}. Nothing
 * here blocks.
 */
@NullMarked
package io.kq.broker.history.rpc;

import org.jspecify.annotations.NullMarked;
