package io.kq.broker.history.rpc;

import io.kq.broker.history.HistoryKeeper;
import io.kq.broker.history.NodeTraffic;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.UnaryCall;
import io.kq.internal.v1.DescribeTrafficRequest;
import io.kq.internal.v1.HistoryServiceGrpc;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Asks nodes what they have moved.
 *
 * @param own what this node has
 */
public record TrafficSurvey(int nodeId, Supplier<NodeTraffic> own, NodeChannels channels)
        implements HistoryKeeper.Survey {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    @Override
    public CompletableFuture<NodeTraffic> ask(int node, boolean totalsOnly) {
        if (node == nodeId) {
            return CompletableFuture.completedFuture(own.get());
        }
        return channels.toNode(node)
                .map(channel ->
                        UnaryCall.ask(
                                        channel,
                                        HistoryServiceGrpc.getDescribeTrafficMethod(),
                                        DescribeTrafficRequest.newBuilder()
                                                .setTotalsOnly(totalsOnly)
                                                .build(),
                                        TIMEOUT)
                                .thenApply(TrafficCodec::parse))
                .orElseGet(() ->
                        CompletableFuture.failedFuture(
                                new RejectedException(
                                        ErrorCode.UNREACHABLE,
                                        "the address of node " + node + " is unknown")));
    }
}
