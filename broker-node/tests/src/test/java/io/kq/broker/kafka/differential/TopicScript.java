package io.kq.broker.kafka.differential;

import com.google.gson.JsonObject;
import io.kq.kafka.shaded.common.compress.Compression;
import io.kq.kafka.shaded.common.message.ConsumerGroupHeartbeatResponseData;
import io.kq.kafka.shaded.common.message.FetchRequestData;
import io.kq.kafka.shaded.common.message.FetchResponseData;
import io.kq.kafka.shaded.common.message.MetadataRequestData;
import io.kq.kafka.shaded.common.message.MetadataRequestData.MetadataRequestTopic;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.Errors;
import io.kq.kafka.shaded.common.record.internal.MemoryRecords;
import io.kq.kafka.shaded.common.record.internal.SimpleRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A topic that is deleted and recreated while a producer, a consumer and a group use it. */
final class TopicScript {

    private final Session session;
    private final Offsets offsets;
    private final List<Topic> incarnations = new ArrayList<>();
    private final Producer producer;
    private final ConsumerMember member;
    private final Connection fetcher;

    TopicScript(Session session) {
        this.session = session;
        this.offsets = new Offsets(session, session.name("offsets"));
        this.producer = Producer.idempotent(session, "producer");
        this.member =
                new ConsumerMember(session, session.name("group"), "member", null, incarnations);
        this.fetcher = session.connect("fetcher");
        member.topics = List.of(session.name("topic"));
    }

    void run() {
        Topic first = create("first");
        Log log = new Log(session, first, 0);
        producer.write("to the first topic", log, Compression.NONE, record(), record());
        offsets.commit("to the first topic", offsets.outsider(), first, 0);
        awaitAssignment("of the first topic", first);
        int version = session.between(7, 18);
        FetchRequestData incremental = openFetchSession(log, version);
        probe("of the first topic", first, 2);

        int deletion = session.version(ApiKeys.DELETE_TOPICS);
        session.call("of the first topic", first.deletion(deletion, session.chance(50)), deletion);
        first.awaitDeleted(session);
        session.await("the offsets are deleted", () -> !offsets.hasOffset(first));
        probe("of a deleted topic", first, 6);
        boolean noticesDeletion = session.chance(50);
        if (noticesDeletion) {
            awaitChange("of a deleted topic");
            session.call(
                    "of a deleted topic", first.deletion(deletion, session.chance(50)), deletion);
            fetchInSession("of a deleted topic", incremental, version);
        }

        Topic second = create("second");
        if (!noticesDeletion) {
            fetchInSession("of a recreated topic", incremental, version);
        }
        awaitAssignment("of a recreated topic", second);
        offsets.fetch("of a recreated topic", List.of(second));
        probe("with the id of a recreated topic's predecessor", first, 5);
        producer.write(
                "continuing in a recreated topic",
                new Log(session, second, 0),
                Compression.NONE,
                record());
        probe("of a recreated topic", second, 4);
        session.call(
                "of an existing topic",
                Topic.creation(second.name(), 1, Map.of()),
                session.version(ApiKeys.CREATE_TOPICS));
        member.leave("leaving", -1);
        second.discard(session);
    }

    private Topic create(String alias) {
        Topic topic =
                Topic.create(
                        session, session.name("topic"), alias, session.between(1, 2), Map.of());
        incarnations.add(topic);
        return topic;
    }

    private static SimpleRecord record() {
        return Log.record(Log.FIRST_TIMESTAMP, "k", "v");
    }

    /** The coordinator learns of topics in the background, so only the outcome is compared. */
    private void awaitAssignment(String situation, Topic topic) {
        JsonObject summary = session.summary("ConsumerGroupHeartbeat " + situation);
        session.await(
                "the member has " + topic,
                () -> {
                    Set<String> before = member.assignment;
                    noteError(summary, member.heartbeat());
                    if (!member.assignment.containsAll(before)
                            && !before.containsAll(member.assignment)) {
                        summary.addProperty("assignsDuringRevocation", true);
                    }
                    return member.partitionsOf(topic, member.assignment).size()
                            == topic.partitions();
                });
        noteError(summary, member.heartbeat());
        summary.addProperty("assigned", member.assignment.toString());
    }

    private void awaitChange(String situation) {
        JsonObject summary = session.summary("ConsumerGroupHeartbeat " + situation);
        session.await(
                "the member has nothing",
                () -> {
                    noteError(summary, member.heartbeat());
                    return member.assignment.isEmpty();
                });
    }

    private static void noteError(JsonObject summary, Exchange heartbeat) {
        short code = heartbeat.as(ConsumerGroupHeartbeatResponseData.class).errorCode();
        if (code != 0) {
            summary.addProperty("errorCode", Errors.forCode(code).name());
        }
    }

    /** Returns the session's next request, which names no partition. */
    private FetchRequestData openFetchSession(Log log, int version) {
        Exchange opened = fetcher.call(log.fetch(2, false).setSessionEpoch(0), version);
        int id = opened.as(FetchResponseData.class).sessionId();
        session.record("opening a session", opened).addProperty("sessionId", id != 0);
        return new FetchRequestData().setSessionId(id).setSessionEpoch(1);
    }

    private void fetchInSession(String situation, FetchRequestData request, int version) {
        Exchange exchange = fetcher.call(request, version);
        session.record("in a session " + situation, exchange)
                .addProperty(
                        "sessionId",
                        exchange.as(FetchResponseData.class).sessionId() == request.sessionId());
    }

    private void probe(String situation, Topic topic, int count) {
        Log log = new Log(session, topic, 0);
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, record());
        List<Runnable> probes =
                List.of(
                        () -> describe(situation, topic),
                        () -> describe(situation, topic),
                        () ->
                                session.call(
                                        situation,
                                        log.produce(batch),
                                        session.version(ApiKeys.PRODUCE)),
                        () ->
                                session.call(
                                        situation,
                                        log.fetch(session.between(0, 2), false),
                                        session.version(ApiKeys.FETCH)),
                        () -> log.lookUp(situation, session.pick(List.of(-1L, -2L, 0L))),
                        () -> log.findEpochEnd(situation, session.between(-1, 0), 0),
                        () -> log.deleteRecords(situation, 0),
                        () -> offsets.commit(situation, offsets.outsider(), topic, 0),
                        () -> offsets.fetch(situation, List.of(topic)),
                        () -> offsets.delete(situation, topic, 0));
        session.shuffled(probes).subList(0, count).forEach(Runnable::run);
    }

    /** From version 4, because older ones would create the topic. */
    private void describe(String situation, Topic topic) {
        int version = session.between(4, 13);
        MetadataRequestTopic wanted = new MetadataRequestTopic().setName(topic.name());
        if (version >= 12 && session.chance(60)) {
            wanted.setName(null).setTopicId(topic.id());
        }
        session.call(
                situation,
                new MetadataRequestData()
                        .setAllowAutoTopicCreation(false)
                        .setTopics(List.of(wanted)),
                version);
    }
}
