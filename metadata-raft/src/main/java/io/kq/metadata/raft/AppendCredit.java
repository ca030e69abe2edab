package io.kq.metadata.raft;

import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;

/**
 * Requests the messages of an append stream from the gRPC transport several at a time. By default
 * gRPC requests one after each message, which wakes the network thread each time. Not thread-safe;
 * gRPC runs the callbacks of a call serially.
 */
final class AppendCredit<Q, R> extends SimpleForwardingServerCall<Q, R> {

    /**
     * How many messages are requested at once. A leader sends this many without waiting for a
     * reply, so the follower must be able to hold them anyway.
     */
    static final int BATCH = RaftSettings.APPENDS_IN_FLIGHT_MAX;

    /** The messages that were requested from the transport but not yet by the handler. */
    private int prefetched;

    AppendCredit(ServerCall<Q, R> call) {
        super(call);
    }

    @Override
    public void request(int count) {
        if (count > prefetched) {
            int more = Math.max(BATCH, count - prefetched);
            prefetched += more;
            super.request(more);
        }
        prefetched -= count;
    }
}
