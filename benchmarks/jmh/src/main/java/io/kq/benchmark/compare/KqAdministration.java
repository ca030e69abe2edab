package io.kq.benchmark.compare;

import io.kq.client.ClientConfig;
import io.kq.client.KqAdmin;
import io.kq.client.KqConsumer.Position;
import io.kq.client.admin.CreationOutcome;
import io.kq.client.admin.GroupDescription;
import io.kq.client.admin.NewTopic;
import io.kq.client.admin.TopicDescription;
import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;

/** The cluster of kq. */
final class KqAdministration implements Administration {

    private final KqAdmin admin;

    KqAdministration(ClientConfig client) {
        this.admin = KqAdmin.open(client.to(client.bootstrapServers(), Duration.ofSeconds(60)));
    }

    @Override
    public void create(
            List<String> topics, int partitions, int replicas, Map<String, String> configs) {
        List<NewTopic> wanted =
                topics.stream()
                        .map(
                                name ->
                                        new NewTopic(
                                                name,
                                                partitions,
                                                replicas,
                                                List.of(),
                                                configs,
                                                false,
                                                false))
                        .toList();
        for (CreationOutcome outcome : admin.createTopics(wanted).join().values()) {
            outcome.refusal()
                    .ifPresent(
                            refusal -> {
                                throw refusal;
                            });
        }
    }

    @Override
    public void create(String topic, List<Integer> nodes) {
        admin.createTopic(new NewTopic(topic, 0, 0, List.of(nodes), Map.of(), false, false)).join();
    }

    @Override
    public void delete(String topic) {
        admin.deleteTopic(topic).join();
    }

    @Override
    public int whole(List<String> topics) {
        return (int)
                admin.describeTopics(topics).join().values().stream()
                        .map(TopicDescription::partitions)
                        .flatMap(List::stream)
                        .filter(p -> p.leader() >= 0 && p.isr().size() == p.replicas().size())
                        .count();
    }

    @Override
    public void askLeaders(List<String> topics, int partitions) {
        Map<TopicPartition, Position> ends = new HashMap<>();
        for (String topic : topics) {
            for (int i = 0; i < partitions; i++) {
                ends.put(new TopicPartition(topic, i), Position.LATEST);
            }
        }
        admin.listOffsets(ends).join();
    }

    @Override
    public int metadataLeader() {
        return admin.describeQuorum().join().leader();
    }

    @Override
    public int settledMembers(String group) {
        try {
            GroupDescription known = admin.describeGroup(group).join();
            return known.listing().state().equals("Stable") ? known.members().size() : -1;
        } catch (CompletionException notYet) {
            return -1;
        }
    }

    @Override
    public Map<Integer, String> owners(String group) {
        Map<Integer, String> owners = new HashMap<>();
        admin.describeGroup(group)
                .join()
                .members()
                .forEach(m -> m.assigned().forEach(p -> owners.put(p.partition(), m.memberId())));
        return owners;
    }

    @Override
    public void close() {
        admin.close();
    }
}
