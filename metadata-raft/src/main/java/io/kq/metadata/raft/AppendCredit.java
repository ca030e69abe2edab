package io.kq.metadata.raft;

import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;

/**
 * Asks the transport for a stream's appends several at a time. gRPC would ask after each one, which
 * wakes the network thread. Its callbacks are serial, so one thread at a time.
 */
final class AppendCredit<Q, R> extends SimpleForwardingServerCall<Q, R> {

    /** As many as a leader sends without a reply, which a follower must hold anyway. */
    static final int BATCH = RaftSettings.APPENDS_IN_FLIGHT_MAX;

    /** Asked of the transport, and not yet by the handler. */
    private int ahead;

    AppendCredit(ServerCall<Q, R> call) {
        super(call);
    }

    @Override
    public void request(int count) {
        if (count > ahead) {
            int more = Math.max(BATCH, count - ahead);
            ahead += more;
            super.request(more);
        }
        ahead -= count;
    }
}
