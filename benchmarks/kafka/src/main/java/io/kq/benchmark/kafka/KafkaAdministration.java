package io.kq.benchmark.kafka;

import io.kq.benchmark.compare.Administration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The cluster of Kafka. */
final class KafkaAdministration implements Administration {

    private static final int ASKS_MAX = 1000;

    private final Admin admin;

    KafkaAdministration(Map<String, Object> connection) {
        Map<String, Object> config = new HashMap<>(connection);
        config.put("request.timeout.ms", "60000");
        this.admin = Admin.create(config);
    }

    @Override
    public void create(
            List<String> topics, int partitions, int replicas, Map<String, String> configs) {
        create(
                topics.stream()
                        .map(t -> new NewTopic(t, partitions, (short) replicas).configs(configs))
                        .toList());
    }

    @Override
    public void create(String topic, List<Integer> nodes) {
        create(List.of(new NewTopic(topic, Map.of(0, nodes))));
    }

    private void create(Collection<NewTopic> topics) {
        try {
            await(admin.createTopics(topics).all());
        } catch (TopicExistsException made) {
            // By a first try, which a controller did not answer before it lost the lead.
        }
    }

    @Override
    public void delete(String topic) {
        try {
            await(admin.deleteTopics(List.of(topic)).all());
        } catch (UnknownTopicOrPartitionException gone) {
            // As after a first try of the client's own, whose answer was lost.
        }
    }

    @Override
    public int whole(List<String> topics) {
        Collection<TopicDescription> known;
        try {
            known = await(admin.describeTopics(topics).allTopicNames()).values();
        } catch (UnknownTopicOrPartitionException e) {
            return 0; // The node that was asked has not heard of it yet.
        }
        return (int)
                known.stream()
                        .map(TopicDescription::partitions)
                        .flatMap(List::stream)
                        .filter(p -> p.leader() != null && !p.leader().isEmpty())
                        .filter(p -> p.isr().size() == p.replicas().size())
                        .count();
    }

    @Override
    public void askLeaders(List<String> topics, int partitions) {
        Map<TopicPartition, OffsetSpec> ends = new HashMap<>();
        for (String topic : topics) {
            for (int i = 0; i < partitions; i++) {
                ends.put(new TopicPartition(topic, i), OffsetSpec.latest());
            }
        }
        for (int tries = 1; !answered(ends); tries++) {
            if (tries == ASKS_MAX) {
                throw new IllegalStateException("no leaders of " + topics);
            }
        }
    }

    private boolean answered(Map<TopicPartition, OffsetSpec> ends) {
        try {
            await(admin.listOffsets(ends).all());
            return true;
        } catch (UnknownTopicOrPartitionException e) {
            return false; // The node that was asked has not heard of it yet.
        }
    }

    @Override
    public int metadataLeader() {
        return await(admin.describeMetadataQuorum().quorumInfo()).leaderId();
    }

    @Override
    public int settledMembers(String group) {
        try {
            ConsumerGroupDescription known = describe(group);
            return known.groupState() == GroupState.STABLE ? known.members().size() : -1;
        } catch (GroupIdNotFoundException notYet) {
            return -1;
        }
    }

    @Override
    public Map<Integer, String> owners(String group) {
        Map<Integer, String> owners = new HashMap<>();
        for (MemberDescription member : describe(group).members()) {
            for (TopicPartition partition : member.assignment().topicPartitions()) {
                owners.put(partition.partition(), member.consumerId());
            }
        }
        return owners;
    }

    private ConsumerGroupDescription describe(String group) {
        return await(admin.describeConsumerGroups(List.of(group)).describedGroups().get(group));
    }

    private static <T> T await(KafkaFuture<T> future) {
        try {
            return future.get();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        admin.close();
    }
}
