package io.kq.broker.rpc.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kq.broker.backup.CutSource.RecordKey;
import io.kq.broker.backup.RunningCluster;
import io.kq.broker.backup.RunningCluster.FirstKey;
import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.UnaryCall;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.v1.FetchData;
import io.kq.v1.FetchOnceRequest;
import io.kq.v1.FetchOnceResponse;
import io.kq.v1.FetchSubscription;
import io.kq.v1.IsolationLevel;
import io.kq.v1.LogServiceGrpc;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Calls FetchOnce on a leader's node port, on behalf of the node {@code nodeId}. Any thread. */
public record GrpcRecordKeys(int nodeId, NodeChannels channels)
        implements RunningCluster.RecordKeys {

    private static final Duration TIMEOUT = Duration.ofSeconds(6);
    private static final int WAIT_MILLIS = 2_000;

    @Override
    public CompletableFuture<FirstKey> read(int leaderId, TopicPartition partition, long offset) {
        FetchOnceRequest request =
                FetchOnceRequest.newBuilder()
                        .setMaxWaitMs(WAIT_MILLIS)
                        .addSubscriptions(
                                FetchSubscription.newBuilder()
                                        .setTopic(partition.topic())
                                        .setPartition(partition.partition())
                                        .setOffset(offset)
                                        .setIsolation(
                                                IsolationLevel.ISOLATION_LEVEL_READ_UNCOMMITTED)
                                        .setForbidStale(true)
                                        .setMaxBytes(1))
                        .build();
        return channels.toNode(leaderId)
                .map(channel ->
                        UnaryCall.forward(
                                channel,
                                LogServiceGrpc.getFetchOnceMethod(),
                                request,
                                TIMEOUT,
                                nodeId))
                .orElseGet(() -> UnaryCall.unknownAddress(leaderId))
                .thenApply(response -> firstKey(response, offset));
    }

    private static FirstKey firstKey(FetchOnceResponse response, long offset) {
        if (response.getDataCount() == 0) {
            return new FirstKey(Optional.empty(), offset);
        }
        FetchData data = response.getData(0);
        if (data.hasError()) {
            RejectedException rejection = RejectionCodec.fromProto(data.getError());
            if (rejection.code() != ErrorCode.MESSAGE_TOO_LARGE) {
                throw rejection;
            }
            return new FirstKey(Optional.of(new RecordKey("", false)), offset + 1);
        }
        return new FirstKey(
                data.getPlain().getRecordsList().stream()
                        .findFirst()
                        .map(first -> new RecordKey(first.getKey().toString(ISO_8859_1), true)),
                data.getNextOffset());
    }
}
