package io.kq.broker.kafka.differential;

import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.message.CreateTopicsRequestData;
import io.kq.kafka.shaded.common.message.CreateTopicsRequestData.CreatableTopic;
import io.kq.kafka.shaded.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import io.kq.kafka.shaded.common.message.CreateTopicsResponseData;
import io.kq.kafka.shaded.common.message.DeleteTopicsRequestData;
import io.kq.kafka.shaded.common.message.DeleteTopicsRequestData.DeleteTopicState;
import io.kq.kafka.shaded.common.message.MetadataRequestData;
import io.kq.kafka.shaded.common.message.MetadataRequestData.MetadataRequestTopic;
import io.kq.kafka.shaded.common.message.MetadataResponseData;
import io.kq.kafka.shaded.common.message.MetadataResponseData.MetadataResponseTopic;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A topic as a client knows it. It may have been deleted, or never have existed. */
record Topic(String name, Uuid id, int partitions) {

    /** The topics that the scripts of groups share. They have no records. */
    static final Map<String, Integer> SHARED = Map.of("a", 4, "b", 3, "wide", 12);

    /** Segments roll only where a script moves its timestamps on by more than this, 50 years. */
    static final long SEGMENT_MILLIS = 1_600_000_000_000L;

    static Topic shared(Session session, String name) {
        MetadataResponseTopic found = metadata(session, name);
        session.alias(found.topicId(), name);
        return new Topic(name, found.topicId(), SHARED.get(name));
    }

    static Topic missing(Session session) {
        Uuid id = new Uuid(7, 7);
        session.alias(id, "missing");
        return new Topic(session.name("missing"), id, 1);
    }

    /** Creates a topic, and waits until its partitions are served. */
    static Topic create(
            Session session,
            String name,
            String alias,
            int partitions,
            Map<String, String> configs) {
        Map<String, String> all = new HashMap<>(configs);
        all.put("retention.ms", "-1");
        all.put("segment.ms", Long.toString(SEGMENT_MILLIS));
        all.put("message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE));
        Exchange created =
                session.send(
                        creation(name, partitions, all), session.version(ApiKeys.CREATE_TOPICS));
        Uuid id =
                session.repeat(
                                name + " exists",
                                () -> metadata(session, name),
                                found -> found.errorCode() == 0)
                        .topicId();
        session.alias(id, alias);
        // The lists of all configs have their own tests.
        created.as(CreateTopicsResponseData.class)
                .topics()
                .forEach(result ->
                        result.configs().removeIf(config -> !all.containsKey(config.name())));
        session.record("of a new topic", created);
        Topic topic = new Topic(name, id, partitions);
        topic.awaitServed(session);
        return topic;
    }

    static CreateTopicsRequestData creation(
            String name, int partitions, Map<String, String> configs) {
        CreatableTopic topic =
                new CreatableTopic()
                        .setName(name)
                        .setNumPartitions(partitions)
                        .setReplicationFactor((short) 1);
        configs.forEach((key, value) ->
                topic.configs().add(new CreatableTopicConfig().setName(key).setValue(value)));
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(30_000);
        request.topics().add(topic);
        return request;
    }

    private static MetadataResponseTopic metadata(Session session, String name) {
        MetadataRequestData request =
                new MetadataRequestData()
                        .setAllowAutoTopicCreation(false)
                        .setTopics(List.of(new MetadataRequestTopic().setName(name)));
        return session.send(request, 12).as(MetadataResponseData.class).topics().find(name);
    }

    void awaitServed(Session session) {
        for (int i = 0; i < partitions; i++) {
            Log log = new Log(session, this, i);
            session.await(name + " is served", () -> log.end() >= 0);
        }
    }

    DeleteTopicsRequestData deletion(int version, boolean byId) {
        DeleteTopicsRequestData request = new DeleteTopicsRequestData().setTimeoutMs(30_000);
        if (version < 6) {
            return request.setTopicNames(List.of(name));
        }
        DeleteTopicState state = new DeleteTopicState();
        return request.setTopics(List.of(byId ? state.setTopicId(id) : state.setName(name)));
    }

    void awaitDeleted(Session session) {
        Log log = new Log(session, this, 0);
        session.await(
                name + " is deleted",
                () ->
                        metadata(session, name).errorCode() != 0
                                && session.has(
                                        session.send(log.lookup(-1), 7),
                                        Errors.UNKNOWN_TOPIC_OR_PARTITION));
    }

    /** Frees the broker of a topic that the script no longer needs. */
    void discard(Session session) {
        session.send(deletion(6, true), 6);
    }
}
