package io.kq.broker.kafka.codec;

import io.kq.kafka.shaded.common.protocol.ApiKeys;
import java.util.List;
import java.util.Map;

/**
 * The arrays of a request whose elements end up in a hash table with linear probing, when the
 * request is decoded or its response is built. The names are those of the request's schema.
 *
 * <p>Metadata, DescribeTopicPartitions and DeleteTopics are absent, although their responses have
 * such tables: topics that are named by id all have the same key. Their handlers limit the failed
 * topics, and size the table so that it never grows.
 */
final class KeyedArrays {

    private static final List<String> NAME = List.of("name");
    private static final List<String> TOPIC = List.of("topic");
    private static final List<String> PARTITION = List.of("partition_index");
    private static final List<String> RESOURCE = List.of("resource_type", "resource_name");

    /** For an array of strings or numbers, each of which is its own key. */
    private static final List<String> ITSELF = List.of();

    private KeyedArrays() {}

    /** The key fields of each such array of {@code api}, by the array's name. */
    static Map<String, List<String>> of(ApiKeys api) {
        return switch (api) {
            case PRODUCE -> Map.of("topic_data", List.of("name", "topic_id"));
            case OFFSET_FOR_LEADER_EPOCH, DESCRIBE_LOG_DIRS -> Map.of("topics", TOPIC);
            case DELETE_RECORDS, OFFSET_DELETE -> Map.of("topics", NAME, "partitions", PARTITION);
            case CREATE_TOPICS -> Map.of("topics", NAME, "assignments", PARTITION, "configs", NAME);
            case CREATE_PARTITIONS, DESCRIBE_PRODUCERS -> Map.of("topics", NAME);
            case ALTER_SHARE_GROUP_OFFSETS -> Map.of("topics", List.of("topic_name"));
            case SHARE_FETCH, SHARE_ACKNOWLEDGE ->
                    Map.of("topics", List.of("topic_id"), "partitions", PARTITION);
            case ALTER_CONFIGS -> Map.of("resources", RESOURCE, "configs", NAME);
            case INCREMENTAL_ALTER_CONFIGS ->
                    Map.of("resources", RESOURCE, "configs", List.of("name", "config_operation"));
            case ELECT_LEADERS -> Map.of("topic_partitions", TOPIC);
            case UPDATE_FEATURES -> Map.of("feature_updates", List.of("feature"));
            case JOIN_GROUP -> Map.of("protocols", NAME);
            case DELETE_GROUPS -> Map.of("groups_names", ITSELF);
            case ADD_PARTITIONS_TO_TXN -> Map.of("v3_and_below_topics", NAME, "partitions", ITSELF);
            default -> Map.of();
        };
    }
}
