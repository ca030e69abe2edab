package io.kq.broker.rpc.group;

import io.kq.broker.request.group.LogStarts;
import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.UnaryCall;
import io.kq.v1.ListOffsetsRequest;
import io.kq.v1.ListOffsetsResponse;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.OffsetAnswer;
import io.kq.v1.OffsetQuery;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Calls ListOffsets on a leader's node port, which nodes of every version serve. Any thread. */
public final class GrpcLogStarts implements LogStarts {

    /** A member's whole assignment waits for the first attempt. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final int nodeId;
    private final NodeChannels channels;

    /** Asks on behalf of the node with that id. */
    public GrpcLogStarts(int nodeId, NodeChannels channels) {
        this.nodeId = nodeId;
        this.channels = channels;
    }

    @Override
    public CompletableFuture<Map<NamedPartition, Long>> find(
            int leaderId, List<NamedPartition> partitions) {
        return ask(leaderId, partitions, OffsetQuery.newBuilder().setEarliest(true).build());
    }

    /** The same for the high watermarks. */
    public CompletableFuture<Map<NamedPartition, Long>> findEnds(
            int leaderId, List<NamedPartition> partitions) {
        return ask(leaderId, partitions, OffsetQuery.newBuilder().setLatest(true).build());
    }

    private CompletableFuture<Map<NamedPartition, Long>> ask(
            int leaderId, List<NamedPartition> partitions, OffsetQuery position) {
        ListOffsetsRequest.Builder request = ListOffsetsRequest.newBuilder();
        for (NamedPartition partition : partitions) {
            request.addQueries(
                    position.toBuilder()
                            .setTopic(partition.topic())
                            .setPartition(partition.partition()));
        }
        return channels.toNode(leaderId)
                .map(channel ->
                        UnaryCall.forward(
                                        channel,
                                        LogServiceGrpc.getListOffsetsMethod(),
                                        request.build(),
                                        TIMEOUT,
                                        nodeId)
                                .thenApply(GrpcLogStarts::offsets))
                .orElseGet(() -> CompletableFuture.completedFuture(Map.of()));
    }

    private static Map<NamedPartition, Long> offsets(ListOffsetsResponse response) {
        Map<NamedPartition, Long> offsets = new HashMap<>();
        for (OffsetAnswer answer : response.getAnswersList()) {
            if (!answer.hasError()) {
                offsets.put(
                        new NamedPartition(answer.getTopic(), answer.getPartition()),
                        answer.getOffset());
            }
        }
        return offsets;
    }
}
