/**
 * Calls about share groups: {@link io.kq.client.rpc.share.MemberCalls} for a consumer, on its loop,
 * and {@link io.kq.client.rpc.share.ShareGroupCalls} for operators, on any thread. Wire messages
 * end here.
 */
@NullMarked
package io.kq.client.rpc.share;

import org.jspecify.annotations.NullMarked;
