package io.kq.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.StreamObserver;
import io.kq.broker.doubles.AnsweringChannel;
import io.kq.broker.doubles.Batches;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.doubles.MemoryLog;
import io.kq.broker.rpc.node.GrpcUsageProbe;
import io.kq.broker.rpc.node.UsageService;
import io.kq.internal.v1.DescribeUsageRequest;
import io.kq.internal.v1.DescribeUsageResponse;
import io.kq.log.LogConfig;
import io.kq.metadata.image.ImageTransition;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.BalancerRun;
import io.kq.metadata.record.MetadataRecord.BalancerRunChanged;
import io.kq.metadata.record.PartitionMove;
import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.balance.MoveReason;
import io.kq.protocol.record.BatchBytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The progress of a move, from its leader to the balancer. */
class CopyLagsTest {

    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private final TopicIdPartition partition =
            new TopicIdPartition(metadata.topic("t", Map.of(), 0), 0);

    private final MemoryLog log = MemoryLog.of(LogConfig.defaults());

    /** Returns its size. */
    private long append(int records, int payloadBytes) {
        BatchBytes batch = Batches.opaque(records, payloadBytes);
        log.append(batch, 0, 0);
        return batch.sizeBytes();
    }

    private Map<TopicIdPartition, Long> reported(Optional<Map<Integer, Long>> followerLags) {
        metadata.reassign("t", 0, 0, 1);
        PartitionMove move =
                new PartitionMove(
                        partition, List.of(0), List.of(1), MoveReason.REPLICA_COUNT, "", 1);
        BalancerRun run = new BalancerRun(true, 0, List.of(move), 0, 0);
        MetadataImage image =
                ImageTransition.applyStrictly(
                                metadata.image(), List.of(new BalancerRunChanged(run)))
                        .after();
        CopyLags lags = new CopyLags(id -> followerLags, id -> Optional.of(log), Runnable::run);
        UsageService service = new UsageService(List::of, Map::of, () -> lags.of(image), 1);
        AnsweringChannel channel =
                new AnsweringChannel(request -> describe(service, (DescribeUsageRequest) request));
        return new GrpcUsageProbe(node -> Optional.of(channel))
                .describe(0, false)
                .join()
                .copyLags();
    }

    private static DescribeUsageResponse describe(
            UsageService service, DescribeUsageRequest request) {
        List<DescribeUsageResponse> responses = new ArrayList<>();
        service.describeUsage(
                request,
                new StreamObserver<>() {
                    @Override
                    public void onNext(DescribeUsageResponse response) {
                        responses.add(response);
                    }

                    @Override
                    public void onError(Throwable failure) {
                        throw new AssertionError(failure);
                    }

                    @Override
                    public void onCompleted() {}
                });
        return responses.get(0);
    }

    @Test
    void theLeaderReportsTheBytesThatTheNewReplicaAloneLacks() {
        append(1, 9_000);
        long lacking = append(1, 5_000) + append(69, 100);
        assertThat(reported(Optional.of(Map.of(1, 70L, 2, 5L))))
                .isEqualTo(Map.of(partition, lacking));
    }

    @Test
    void anUnknownLagIsNotReportedAsZero() {
        assertThat(reported(Optional.empty())).isEmpty();
        assertThat(reported(Optional.of(Map.of(2, 5L)))).isEmpty();
    }
}
