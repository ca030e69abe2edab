/**
 * Both ends of the calls between nodes for share state, dead letters and backlogs. Entry types:
 * {@link io.kq.broker.rpc.sharestate.ShareStateService} and {@link
 * io.kq.broker.rpc.sharestate.GrpcShareNode}. Any thread; never blocks. Imports {@code
 * broker.request.share}, {@code broker.share} and {@code broker.rpc}.
 */
@NullMarked
package io.kq.broker.rpc.sharestate;

import org.jspecify.annotations.NullMarked;
