package io.kq.broker.kafka.differential;

import io.kq.kafka.shaded.common.Uuid;
import io.kq.kafka.shaded.common.message.ConsumerGroupHeartbeatRequestData;
import io.kq.kafka.shaded.common.message.ConsumerGroupHeartbeatResponseData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * A KIP-848 member. Like Kafka's Java client it sends only what has changed, or else everything.
 */
final class ConsumerMember {

    /** Null for a dynamic member. */
    final String instanceId;

    String id;
    List<String> topics = List.of();
    String assignor = "range";
    int rebalanceMillis = 300_000;
    int epoch;
    int previousEpoch;

    /**
     * The last assignment that it has received, as the index of the topic, "-" and the partition.
     */
    SortedSet<String> assignment = new TreeSet<>();

    private final Session session;
    private final String group;
    private final String name;
    private final List<Topic> known;
    private final int version;
    private final boolean alwaysSendsAll;
    private SortedSet<String> reported = new TreeSet<>();
    private List<String> sentTopics;
    private boolean hasNewAssignment;
    private boolean sendsAllNext;

    /**
     * @param known the topics whose ids it can resolve
     */
    ConsumerMember(
            Session session, String group, String name, String instanceId, List<Topic> known) {
        this.session = session;
        this.group = group;
        this.name = name;
        this.id = name;
        this.instanceId = instanceId;
        this.known = known;
        this.version = session.version(ApiKeys.CONSUMER_GROUP_HEARTBEAT);
        this.alwaysSendsAll = session.chance(30);
    }

    int version() {
        return version;
    }

    Offsets.Sender sender() {
        return new Offsets.Sender(group, id, instanceId, epoch);
    }

    /** What it may be reading: its assignment, and what it has not reported as revoked. */
    Set<String> consuming() {
        Set<String> all = new TreeSet<>(assignment);
        all.addAll(reported);
        return all;
    }

    /** The member has applied its assignment, and says so in its next heartbeat. */
    private boolean apply() {
        boolean changed = hasNewAssignment;
        hasNewAssignment = false;
        reported = assignment;
        return changed;
    }

    /** It gives up everything, as after being fenced. Its next heartbeat is a join. */
    void reset() {
        epoch = 0;
        assignment = new TreeSet<>();
        reported = assignment;
    }

    ConsumerGroupHeartbeatRequestData minimalRequest() {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId(id)
                .setMemberEpoch(epoch)
                .setInstanceId(instanceId);
    }

    ConsumerGroupHeartbeatRequestData fullRequest() {
        return minimalRequest()
                .setRebalanceTimeoutMs(rebalanceMillis)
                .setSubscribedTopicNames(topics)
                .setServerAssignor(assignor)
                .setTopicPartitions(owned());
    }

    private List<ConsumerGroupHeartbeatRequestData.TopicPartitions> owned() {
        List<ConsumerGroupHeartbeatRequestData.TopicPartitions> owned = new ArrayList<>();
        for (Topic topic : known) {
            List<Integer> partitions = partitionsOf(topic, reported);
            if (!partitions.isEmpty()) {
                owned.add(
                        new ConsumerGroupHeartbeatRequestData.TopicPartitions()
                                .setTopicId(topic.id())
                                .setPartitions(partitions));
            }
        }
        return owned;
    }

    List<Integer> partitionsOf(Topic topic, Set<String> partitions) {
        return IntStream.range(0, topic.partitions())
                .filter(index -> partitions.contains(key(topic.id(), index)))
                .boxed()
                .toList();
    }

    private String key(Uuid topicId, int partition) {
        return known.stream().map(Topic::id).toList().indexOf(topicId) + "-" + partition;
    }

    /** Applies its assignment, then sends a heartbeat. */
    Exchange heartbeat() {
        return accept(send(apply()));
    }

    /** Sends a heartbeat while it is still busy with its last assignment. */
    Exchange heartbeatWhileBusy() {
        return accept(send(false));
    }

    /** Sends a heartbeat whose response it does not get, so that it sends everything next time. */
    void heartbeatInVain() {
        send(apply());
        sendsAllNext = true;
    }

    private Exchange send(boolean reports) {
        ConsumerGroupHeartbeatRequestData request = fullRequest();
        if (epoch != 0 && !alwaysSendsAll && !sendsAllNext) {
            request =
                    minimalRequest()
                            .setTopicPartitions(reports ? owned() : null)
                            .setSubscribedTopicNames(topics.equals(sentTopics) ? null : topics);
        }
        sentTopics = topics;
        return session.send(request, version);
    }

    private Exchange accept(Exchange exchange) {
        ConsumerGroupHeartbeatResponseData response =
                exchange.as(ConsumerGroupHeartbeatResponseData.class);
        sendsAllNext = response.errorCode() != 0;
        if (sendsAllNext) {
            return exchange;
        }
        id = response.memberId();
        session.alias(id, name);
        if (response.memberEpoch() != epoch) {
            previousEpoch = epoch;
            epoch = response.memberEpoch();
        }
        Set<String> before = assignment;
        if (response.assignment() != null) {
            assignment = new TreeSet<>();
            response.assignment()
                    .topicPartitions()
                    .forEach(topic ->
                            topic.partitions()
                                    .forEach(partition ->
                                            assignment.add(key(topic.topicId(), partition))));
        }
        hasNewAssignment |= !assignment.equals(before);
        return exchange;
    }

    /** Clients leave different values in the fields that a leave does not use. */
    void leave(String situation, int leaveEpoch) {
        ConsumerGroupHeartbeatRequestData request =
                session.pick(
                        List.of(
                                minimalRequest(),
                                fullRequest(),
                                minimalRequest()
                                        .setRebalanceTimeoutMs(0)
                                        .setSubscribedTopicNames(List.of())
                                        .setTopicPartitions(List.of())));
        session.call(situation, request.setMemberEpoch(leaveEpoch), version);
    }
}
