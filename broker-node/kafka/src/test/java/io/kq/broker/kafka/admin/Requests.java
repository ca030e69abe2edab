package io.kq.broker.kafka.admin;

import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.message.AlterConfigsRequestData;
import io.kq.kafka.shaded.common.message.AlterPartitionReassignmentsRequestData;
import io.kq.kafka.shaded.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import io.kq.kafka.shaded.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import io.kq.kafka.shaded.common.message.CreatePartitionsRequestData;
import io.kq.kafka.shaded.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import io.kq.kafka.shaded.common.message.CreateTopicsRequestData;
import io.kq.kafka.shaded.common.message.CreateTopicsRequestData.CreatableTopic;
import io.kq.kafka.shaded.common.message.DeleteTopicsRequestData;
import io.kq.kafka.shaded.common.message.DeleteTopicsRequestData.DeleteTopicState;
import io.kq.kafka.shaded.common.message.DescribeConfigsRequestData;
import io.kq.kafka.shaded.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import io.kq.kafka.shaded.common.message.DescribeQuorumRequestData;
import io.kq.kafka.shaded.common.message.DescribeTopicPartitionsRequestData;
import io.kq.kafka.shaded.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import io.kq.kafka.shaded.common.message.ElectLeadersRequestData;
import io.kq.kafka.shaded.common.message.ElectLeadersRequestData.TopicPartitions;
import io.kq.kafka.shaded.common.message.IncrementalAlterConfigsRequestData;
import io.kq.kafka.shaded.common.message.MetadataRequestData;
import io.kq.kafka.shaded.common.message.MetadataRequestData.MetadataRequestTopic;
import io.kq.kafka.shaded.common.message.UpdateFeaturesRequestData;
import io.kq.kafka.shaded.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Admin requests that are valid at every version. */
final class Requests {

    private Requests() {}

    static MetadataRequestData metadata(String... topics) {
        return new MetadataRequestData()
                .setTopics(
                        Stream.of(topics)
                                .map(name -> new MetadataRequestTopic().setName(name))
                                .toList());
    }

    static MetadataRequestData metadata(Uuid topicId) {
        return new MetadataRequestData()
                .setTopics(List.of(new MetadataRequestTopic().setName(null).setTopicId(topicId)));
    }

    static DescribeTopicPartitionsRequestData topicPartitions(String... topics) {
        return new DescribeTopicPartitionsRequestData()
                .setTopics(
                        Stream.of(topics).map(name -> new TopicRequest().setName(name)).toList());
    }

    static CreatableTopic topic(String name, int partitions, int replicationFactor) {
        return new CreatableTopic()
                .setName(name)
                .setNumPartitions(partitions)
                .setReplicationFactor((short) replicationFactor);
    }

    static CreateTopicsRequestData create(CreatableTopic... topics) {
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        request.topics().addAll(List.of(topics));
        return request;
    }

    static DeleteTopicsRequestData delete(int version, String... names) {
        return version < 6
                ? new DeleteTopicsRequestData().setTopicNames(List.of(names))
                : new DeleteTopicsRequestData()
                        .setTopics(
                                Stream.of(names)
                                        .map(name -> new DeleteTopicState().setName(name))
                                        .toList());
    }

    static DeleteTopicsRequestData delete(Uuid topicId) {
        return new DeleteTopicsRequestData()
                .setTopics(List.of(new DeleteTopicState().setTopicId(topicId)));
    }

    static CreatePartitionsRequestData grow(String topic, int count) {
        CreatePartitionsRequestData request = new CreatePartitionsRequestData();
        request.topics()
                .add(
                        new CreatePartitionsTopic()
                                .setName(topic)
                                .setCount(count)
                                .setAssignments(null));
        return request;
    }

    static DescribeConfigsRequestData describeConfigs(byte type, String name) {
        DescribeConfigsResource resource =
                new DescribeConfigsResource()
                        .setResourceType(type)
                        .setResourceName(name)
                        .setConfigurationKeys(null);
        return new DescribeConfigsRequestData()
                .setResources(List.of(resource))
                .setIncludeSynonyms(true);
    }

    /** A value may be null. */
    static AlterConfigsRequestData replaceConfigs(
            byte type, String name, Map<String, String> values) {
        var resource =
                new AlterConfigsRequestData.AlterConfigsResource()
                        .setResourceType(type)
                        .setResourceName(name);
        values.forEach((key, value) ->
                resource.configs()
                        .add(
                                new AlterConfigsRequestData.AlterableConfig()
                                        .setName(key)
                                        .setValue(value)));
        AlterConfigsRequestData request = new AlterConfigsRequestData();
        request.resources().add(resource);
        return request;
    }

    static IncrementalAlterConfigsRequestData setConfig(
            byte type, String name, String key, @Nullable String value) {
        var resource =
                new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                        .setResourceType(type)
                        .setResourceName(name);
        resource.configs()
                .add(
                        new IncrementalAlterConfigsRequestData.AlterableConfig()
                                .setName(key)
                                .setValue(value));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        return request;
    }

    static DescribeQuorumRequestData quorum() {
        var topic =
                new DescribeQuorumRequestData.TopicData()
                        .setTopicName("__cluster_metadata")
                        .setPartitions(List.of(new DescribeQuorumRequestData.PartitionData()));
        return new DescribeQuorumRequestData().setTopics(List.of(topic));
    }

    static ElectLeadersRequestData elect(String topic, Integer... partitions) {
        ElectLeadersRequestData request = new ElectLeadersRequestData();
        request.topicPartitions()
                .add(new TopicPartitions().setTopic(topic).setPartitions(List.of(partitions)));
        return request;
    }

    static AlterPartitionReassignmentsRequestData reassign(
            String topic, List<Integer> replicas, int... partitions) {
        ReassignableTopic reassignable = new ReassignableTopic().setName(topic);
        for (int index : partitions) {
            reassignable
                    .partitions()
                    .add(
                            new ReassignablePartition()
                                    .setPartitionIndex(index)
                                    .setReplicas(replicas));
        }
        return new AlterPartitionReassignmentsRequestData().setTopics(List.of(reassignable));
    }

    static UpdateFeaturesRequestData feature(String name, int level) {
        UpdateFeaturesRequestData request = new UpdateFeaturesRequestData();
        request.featureUpdates()
                .add(new FeatureUpdateKey().setFeature(name).setMaxVersionLevel((short) level));
        return request;
    }
}
