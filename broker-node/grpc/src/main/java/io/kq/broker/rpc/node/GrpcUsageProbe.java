package io.kq.broker.rpc.node;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.kq.broker.rpc.NodeChannels;
import io.kq.broker.rpc.UnaryCall;
import io.kq.broker.rpc.UuidBytes;
import io.kq.internal.v1.CopyLag;
import io.kq.internal.v1.DescribeUsageRequest;
import io.kq.internal.v1.DescribeUsageResponse;
import io.kq.internal.v1.TopicSizes;
import io.kq.internal.v1.UsageServiceGrpc;
import io.kq.metadata.balance.BrokerUsage;
import io.kq.metadata.balancer.BalancerPorts;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicIdPartition;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Asks brokers for their disk use over their node ports. Any thread; never blocks. */
public final class GrpcUsageProbe implements BalancerPorts.UsageProbe {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final NodeChannels channels;

    public GrpcUsageProbe(NodeChannels channels) {
        this.channels = channels;
    }

    @Override
    public CompletableFuture<BrokerUsage> describe(int brokerId, boolean withSizes) {
        DescribeUsageRequest request =
                DescribeUsageRequest.newBuilder().setIncludePartitions(withSizes).build();
        return channels.toNode(brokerId)
                .map(channel ->
                        UnaryCall.ask(
                                channel,
                                UsageServiceGrpc.getDescribeUsageMethod(),
                                request,
                                TIMEOUT))
                .orElseGet(() ->
                        failedFuture(
                                new RejectedException(
                                        ErrorCode.UNREACHABLE,
                                        "broker " + brokerId + " is unreachable")))
                .thenApply(GrpcUsageProbe::usage);
    }

    private static BrokerUsage usage(DescribeUsageResponse response) {
        return new BrokerUsage(
                response.getLogBytes(),
                response.getDisksList().stream()
                        .map(disk ->
                                new BrokerUsage.Disk(
                                        disk.getTotalBytes(),
                                        disk.getFreeBytes(),
                                        disk.getReserveBytes()))
                        .toList(),
                response.getReplicasMax(),
                response.getTopicsList().stream().map(GrpcUsageProbe::sizes).toList(),
                response.getCopiesList().stream()
                        .collect(Collectors.toMap(GrpcUsageProbe::partition, CopyLag::getLag)));
    }

    private static TopicIdPartition partition(CopyLag copy) {
        return new TopicIdPartition(
                UuidBytes.parse(copy.getTopicId(), "topic_id"), copy.getPartition());
    }

    private static BrokerUsage.TopicSizes sizes(TopicSizes topic) {
        int[] partitions = new int[topic.getPartitionsCount()];
        long[] bytes = new long[partitions.length];
        Arrays.setAll(partitions, topic::getPartitions);
        Arrays.setAll(bytes, topic::getSizeBytes);
        return new BrokerUsage.TopicSizes(
                UuidBytes.parse(topic.getTopicId(), "topic_id"), partitions, bytes);
    }
}
