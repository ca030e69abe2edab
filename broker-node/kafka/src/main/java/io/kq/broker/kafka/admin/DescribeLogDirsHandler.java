package io.kq.broker.kafka.admin;

import io.kq.broker.kafka.ApiHandler;
import io.kq.broker.kafka.ErrorMapping;
import io.kq.broker.kafka.KafkaRequest;
import io.kq.broker.kafka.Reply;
import io.kq.broker.kafka.ServedApi;
import io.kq.broker.request.admin.ClusterAdmin;
import io.kq.broker.request.admin.LocalReplicas.LogDirectory;
import io.kq.kafka.shaded.common.message.DescribeLogDirsRequestData;
import io.kq.kafka.shaded.common.message.DescribeLogDirsResponseData;
import io.kq.kafka.shaded.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import io.kq.kafka.shaded.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import io.kq.kafka.shaded.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.metadata.MetadataSource;
import io.kq.protocol.TopicPartition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** DescribeLogDirs: this broker's data directories and the size of each replica in them. */
final class DescribeLogDirsHandler implements ApiHandler<DescribeLogDirsRequestData> {

    private final MetadataSource metadata;
    private final ClusterAdmin cluster;

    DescribeLogDirsHandler(MetadataSource metadata, ClusterAdmin cluster) {
        this.metadata = metadata;
        this.cluster = cluster;
    }

    @Override
    public ServedApi<DescribeLogDirsRequestData> api() {
        return ServedApi.of(
                ApiKeys.DESCRIBE_LOG_DIRS,
                DescribeLogDirsRequestData.class,
                1,
                5,
                ErrorMapping.CLUSTER);
    }

    @Override
    public CompletionStage<Reply> handle(KafkaRequest<DescribeLogDirsRequestData> request) {
        List<LogDirectory> directories = cluster.describeLogDirectories(request.context());
        Predicate<TopicPartition> wanted =
                PartitionFilter.of(
                        request.body().topics(),
                        topic -> topic.topic(),
                        topic -> topic.partitions());
        DescribeLogDirsResponseData response = new DescribeLogDirsResponseData();
        for (LogDirectory directory : directories) {
            DescribeLogDirsResult result = new DescribeLogDirsResult().setLogDir(directory.path());
            if (directory.online()) {
                result.setTotalBytes(directory.totalBytes())
                        .setUsableBytes(directory.freeBytes())
                        .setTopics(topics(directory, wanted));
            } else {
                result.setErrorCode(Errors.KAFKA_STORAGE_ERROR.code());
            }
            response.results().add(result);
        }
        return Reply.of(response).now();
    }

    private List<DescribeLogDirsTopic> topics(
            LogDirectory directory, Predicate<TopicPartition> wanted) {
        SortedMap<TopicPartition, Long> sizes = directory.replicaBytesByName(metadata.image());
        sizes.keySet().removeIf(wanted.negate());
        Map<String, DescribeLogDirsTopic> topics = new LinkedHashMap<>();
        sizes.forEach((partition, bytes) ->
                topics.computeIfAbsent(
                                partition.topic(), name -> new DescribeLogDirsTopic().setName(name))
                        .partitions()
                        .add(
                                new DescribeLogDirsPartition()
                                        .setPartitionIndex(partition.partition())
                                        .setPartitionSize(bytes)));
        return List.copyOf(topics.values());
    }
}
