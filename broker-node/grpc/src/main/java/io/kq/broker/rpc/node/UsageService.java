package io.kq.broker.rpc.node;

import io.grpc.stub.StreamObserver;
import io.kq.broker.rpc.Answers;
import io.kq.broker.rpc.DiskUse;
import io.kq.broker.rpc.UuidBytes;
import io.kq.internal.v1.DescribeUsageRequest;
import io.kq.internal.v1.DescribeUsageResponse;
import io.kq.internal.v1.TopicSizes;
import io.kq.internal.v1.UsageServiceGrpc.UsageServiceImplBase;
import io.kq.log.disk.DirectoryReport;
import io.kq.log.disk.DiskHealth;
import io.kq.protocol.TopicIdPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Tells the balancer how full this broker is, and how large the partitions are that it leads. */
public final class UsageService extends UsageServiceImplBase {

    private final DiskUse disks;
    private final Supplier<Map<TopicIdPartition, Long>> leaderBytes;
    private final Supplier<CompletableFuture<Map<TopicIdPartition, Long>>> copyLags;
    private final int replicasMax;

    /**
     * Reports for this broker.
     *
     * @param leaderBytes the sizes of the logs that it leads; must not wait for a disk
     * @param copyLags the bytes that each move of a partition that it leads has yet to copy
     */
    public UsageService(
            DiskUse disks,
            Supplier<Map<TopicIdPartition, Long>> leaderBytes,
            Supplier<CompletableFuture<Map<TopicIdPartition, Long>>> copyLags,
            int replicasMax) {
        this.disks = disks;
        this.leaderBytes = leaderBytes;
        this.copyLags = copyLags;
        this.replicasMax = replicasMax;
    }

    @Override
    public void describeUsage(
            DescribeUsageRequest request, StreamObserver<DescribeUsageResponse> observer) {
        Answers.unary(observer, copyLags, lags -> usage(request, lags));
    }

    private DescribeUsageResponse usage(
            DescribeUsageRequest request, Map<TopicIdPartition, Long> lags) {
        DescribeUsageResponse.Builder usage =
                DescribeUsageResponse.newBuilder().setReplicasMax(replicasMax);
        for (DirectoryReport directory : disks.directories()) {
            usage.setLogBytes(usage.getLogBytes() + directory.usedBytes());
            boolean online =
                    directory.health() == DiskHealth.WRITABLE
                            || directory.health() == DiskHealth.DISK_FULL;
            if (online && directory.totalBytes() > 0 && directory.freeBytes() >= 0) {
                usage.addDisksBuilder()
                        .setTotalBytes(directory.totalBytes())
                        .setFreeBytes(directory.freeBytes())
                        .setReserveBytes(directory.reserveBytes());
            }
        }
        lags.forEach((partition, lag) ->
                usage.addCopiesBuilder()
                        .setTopicId(UuidBytes.of(partition.topicId()))
                        .setPartition(partition.partition())
                        .setLag(lag));
        if (request.getIncludePartitions()) {
            Map<UUID, TopicSizes.Builder> topics = new HashMap<>();
            leaderBytes
                    .get()
                    .forEach((partition, bytes) ->
                            topics.computeIfAbsent(
                                            partition.topicId(),
                                            id ->
                                                    usage.addTopicsBuilder()
                                                            .setTopicId(UuidBytes.of(id)))
                                    .addPartitions(partition.partition())
                                    .addSizeBytes(bytes));
        }
        return usage.build();
    }
}
