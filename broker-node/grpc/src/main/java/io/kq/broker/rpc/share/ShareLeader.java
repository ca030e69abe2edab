package io.kq.broker.rpc.share;

import io.kq.broker.request.share.PlainShareFetch.Member;
import io.kq.protocol.TopicIdPartition;
import io.kq.v1.ReceiveResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A node that leads partitions of a queue. The methods may throw a rejection instead of failing
 * their futures. Cancelling a future ends its wait, and gives back what it acquired.
 */
interface ShareLeader {

    /** What a member asks one leader for. */
    record Wanted(Member member, List<TopicIdPartition> partitions, Duration waitMax) {}

    /** The response's error is that of any partition. */
    CompletableFuture<ReceiveResponse> acquire(Wanted wanted, int recordsMax, int bytesMax);

    /** Whether {@link #acquire} would return something. It acquires nothing. */
    CompletableFuture<Boolean> await(Wanted wanted);

    /** Releases all that the member holds there. */
    CompletableFuture<?> release(Member member);
}
