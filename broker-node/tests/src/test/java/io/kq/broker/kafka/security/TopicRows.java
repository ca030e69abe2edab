package io.kq.broker.kafka.security;

import static io.kq.broker.kafka.security.ApiRow.TOPIC;
import static io.kq.broker.kafka.security.ApiRow.cluster;
import static io.kq.broker.kafka.security.ApiRow.row;
import static io.kq.broker.kafka.security.ApiRow.topic;
import static io.kq.protocol.acl.AclOperation.ALTER;
import static io.kq.protocol.acl.AclOperation.ALTER_CONFIGS;
import static io.kq.protocol.acl.AclOperation.CREATE;
import static io.kq.protocol.acl.AclOperation.DELETE;
import static io.kq.protocol.acl.AclOperation.DESCRIBE;
import static io.kq.protocol.acl.AclOperation.DESCRIBE_CONFIGS;

import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.config.ConfigResource;
import io.kq.kafka.shaded.common.message.AlterConfigsRequestData;
import io.kq.kafka.shaded.common.message.CreatePartitionsRequestData;
import io.kq.kafka.shaded.common.message.CreateTopicsRequestData;
import io.kq.kafka.shaded.common.message.DeleteTopicsRequestData;
import io.kq.kafka.shaded.common.message.DescribeConfigsRequestData;
import io.kq.kafka.shaded.common.message.DescribeTopicPartitionsRequestData;
import io.kq.kafka.shaded.common.message.IncrementalAlterConfigsRequestData;
import io.kq.kafka.shaded.common.message.ListConfigResourcesRequestData;
import io.kq.kafka.shaded.common.message.MetadataRequestData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import java.util.List;

/** The ACLs of the APIs for topics and configs. */
final class TopicRows {

    private TopicRows() {}

    static List<ApiRow> all(Uuid topicId) {
        return List.of(
                row(ApiKeys.METADATA, version -> metadata(), topic(DESCRIBE)),
                row(ApiKeys.METADATA, version -> metadataById(topicId), topic(DESCRIBE)).from(12),
                row(ApiKeys.METADATA, version -> allMetadata(version), topic(DESCRIBE))
                        .filtering(TOPIC),
                row(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, version -> partitions(), topic(DESCRIBE)),
                row(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, version -> allPartitions(), topic(DESCRIBE))
                        .filtering(TOPIC),
                row(ApiKeys.CREATE_TOPICS, version -> create(), topic(CREATE, "absent")),
                row(ApiKeys.DELETE_TOPICS, version -> delete(version), topic(DELETE, "absent")),
                row(ApiKeys.CREATE_PARTITIONS, version -> addPartitions(), topic(ALTER)),
                row(ApiKeys.DESCRIBE_CONFIGS, version -> describeTopic(), topic(DESCRIBE_CONFIGS)),
                row(
                        ApiKeys.DESCRIBE_CONFIGS,
                        version -> describeBroker(),
                        cluster(DESCRIBE_CONFIGS)),
                row(ApiKeys.ALTER_CONFIGS, version -> replaceTopic(), topic(ALTER_CONFIGS)),
                row(ApiKeys.ALTER_CONFIGS, version -> replaceBroker(), cluster(ALTER_CONFIGS)),
                row(
                        ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                        version -> alterTopic(),
                        topic(ALTER_CONFIGS)),
                row(
                        ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                        version -> alterBroker(),
                        cluster(ALTER_CONFIGS)),
                row(
                        ApiKeys.LIST_CONFIG_RESOURCES,
                        version -> listConfigResources(),
                        cluster(DESCRIBE_CONFIGS)));
    }

    private static ApiMessage metadata() {
        return new MetadataRequestData()
                .setTopics(List.of(new MetadataRequestData.MetadataRequestTopic().setName(TOPIC)));
    }

    private static ApiMessage metadataById(Uuid topicId) {
        return new MetadataRequestData()
                .setTopics(
                        List.of(
                                new MetadataRequestData.MetadataRequestTopic()
                                        .setName(null)
                                        .setTopicId(topicId)));
    }

    private static ApiMessage allMetadata(int version) {
        return new MetadataRequestData().setTopics(version == 0 ? List.of() : null);
    }

    private static ApiMessage partitions() {
        return new DescribeTopicPartitionsRequestData()
                .setTopics(
                        List.of(
                                new DescribeTopicPartitionsRequestData.TopicRequest()
                                        .setName(TOPIC)));
    }

    private static ApiMessage allPartitions() {
        return new DescribeTopicPartitionsRequestData();
    }

    private static ApiMessage create() {
        var request = new CreateTopicsRequestData();
        request.topics()
                .add(
                        new CreateTopicsRequestData.CreatableTopic()
                                .setName("absent")
                                .setNumPartitions(1)
                                .setReplicationFactor((short) 1));
        return request;
    }

    private static ApiMessage delete(int version) {
        var request = new DeleteTopicsRequestData();
        return version < 6
                ? request.setTopicNames(List.of("absent"))
                : request.setTopics(
                        List.of(new DeleteTopicsRequestData.DeleteTopicState().setName("absent")));
    }

    private static ApiMessage addPartitions() {
        var request = new CreatePartitionsRequestData();
        request.topics()
                .add(
                        new CreatePartitionsRequestData.CreatePartitionsTopic()
                                .setName(TOPIC)
                                .setCount(3)
                                .setAssignments(null));
        return request;
    }

    private static ApiMessage describeTopic() {
        var request = new DescribeConfigsRequestData();
        request.resources()
                .add(
                        new DescribeConfigsRequestData.DescribeConfigsResource()
                                .setResourceType(ConfigResource.Type.TOPIC.id())
                                .setResourceName(TOPIC)
                                .setConfigurationKeys(null));
        return request;
    }

    private static ApiMessage describeBroker() {
        var request = new DescribeConfigsRequestData();
        request.resources()
                .add(
                        new DescribeConfigsRequestData.DescribeConfigsResource()
                                .setResourceType(ConfigResource.Type.BROKER.id())
                                .setResourceName("0")
                                .setConfigurationKeys(null));
        return request;
    }

    private static ApiMessage replaceTopic() {
        var request = new AlterConfigsRequestData();
        request.resources()
                .add(
                        new AlterConfigsRequestData.AlterConfigsResource()
                                .setResourceType(ConfigResource.Type.TOPIC.id())
                                .setResourceName(TOPIC));
        return request;
    }

    private static ApiMessage replaceBroker() {
        var request = new AlterConfigsRequestData();
        request.resources()
                .add(
                        new AlterConfigsRequestData.AlterConfigsResource()
                                .setResourceType(ConfigResource.Type.BROKER.id())
                                .setResourceName("0"));
        return request;
    }

    private static ApiMessage alterTopic() {
        var request = new IncrementalAlterConfigsRequestData();
        request.resources()
                .add(
                        new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                                .setResourceType(ConfigResource.Type.TOPIC.id())
                                .setResourceName(TOPIC));
        return request;
    }

    private static ApiMessage alterBroker() {
        var request = new IncrementalAlterConfigsRequestData();
        request.resources()
                .add(
                        new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                                .setResourceType(ConfigResource.Type.BROKER.id())
                                .setResourceName("0"));
        return request;
    }

    private static ApiMessage listConfigResources() {
        return new ListConfigResourcesRequestData();
    }
}
