package io.kq.cli.topics;

import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;
import io.kq.client.admin.TopicDescription;
import io.kq.client.admin.TopicDescription.PartitionDescription;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Topics as JSON; {@code schema/topic.json} says what is in it. */
final class TopicJson {

    private TopicJson() {}

    /** {@code {"topics":[...]}}, or a topic a line. */
    static void print(Session session, List<TopicDescription> topics) {
        session.printJson("topics", topics, TopicJson::write);
    }

    /** The same, printed as the stream is read. */
    static void print(Session session, Stream<TopicDescription> topics) {
        session.printJson("topics", topics, TopicJson::write);
    }

    /** The same with their tiers and holds. */
    static void describe(
            Session session,
            Stream<TopicDescription> topics,
            Function<TopicDescription, TopicHolds> holds) {
        session.printJson(
                "topics",
                topics,
                (json, topic) ->
                        write(json, topic, TopicTiers.of(session, topic), holds.apply(topic)));
    }

    static void write(JsonText json, TopicDescription topic) {
        write(json, topic, TopicTiers.NONE, TopicHolds.NONE);
    }

    private static void write(
            JsonText json, TopicDescription topic, TopicTiers tiers, TopicHolds holds) {
        json.beginObject();
        json.name("name").value(topic.name());
        json.name("topicId").value(topic.topicId().toString());
        json.name("partitionCount").value(topic.partitions().size());
        json.name("replicationFactor").value(topic.replicationFactor());
        json.name("internal").value(topic.internal());
        json.time("createdAt", topic.createdAtMillis());
        json.name("configs").strings(topic.configs());
        json.name("partitions").array(topic.partitions(), p -> write(json, p, tiers, holds));
        json.endObject();
    }

    private static void write(
            JsonText json, PartitionDescription partition, TopicTiers tiers, TopicHolds holds) {
        json.beginObject();
        json.name("partition").value(partition.index());
        json.name("leader").value(partition.leader());
        json.name("leaderEpoch").value(partition.leaderEpoch());
        json.name("partitionEpoch").value(partition.partitionEpoch());
        json.name("replicas").numbers(partition.replicas());
        json.name("isr").numbers(partition.isr());
        json.name("elr").numbers(partition.elr());
        json.name("offline").numbers(partition.offline());
        json.name("adding").numbers(partition.adding());
        json.name("removing").numbers(partition.removing());
        tiers.write(json, partition.index());
        holds.write(json, partition.index());
        json.endObject();
    }
}
