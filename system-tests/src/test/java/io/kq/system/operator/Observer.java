package io.kq.system.operator;

import static io.kq.runtime.Eventually.eventually;

import io.kq.system.harness.KerberosRealm;
import io.kq.system.operator.Contents.Written;
import io.kq.system.operator.Model.UserAndTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Looks at one cluster through Kafka's clients. */
final class Observer implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private final Site site;
    private final Map<String, Admin> admins = new HashMap<>();

    Observer(Site site) {
        this.site = site;
    }

    private Admin admin(String user) {
        return admins.computeIfAbsent(user, name -> Admin.create(site.kafkaSettings(name)));
    }

    private static <T> T await(KafkaFuture<T> result) {
        return result.toCompletionStage().toCompletableFuture().join();
    }

    Set<String> topics() {
        return new TreeSet<>(await(admin(Site.ADMIN).listTopics().names()));
    }

    /** The committed records of each topic. A new consumer reads them, so nothing is cached. */
    Map<String, List<Written>> read(Collection<String> topics) {
        Map<String, List<Written>> records = new HashMap<>();
        topics.forEach(topic -> records.put(topic, new ArrayList<>()));
        Map<String, Object> settings = site.kafkaSettings(Site.ADMIN);
        settings.put("isolation.level", "read_committed");
        settings.put("auto.offset.reset", "earliest");
        settings.put("fetch.max.wait.ms", 20);
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        try {
            // A job leaves its topic only after its dead letter is written, so those come last.
            read(
                    consumer,
                    topics.stream().filter(t -> Kind.of(t) != Kind.DEAD_LETTERS).toList(),
                    records);
            read(
                    consumer,
                    topics.stream().filter(t -> Kind.of(t) == Kind.DEAD_LETTERS).toList(),
                    records);
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
        return records;
    }

    private void read(
            KafkaConsumer<String, String> consumer,
            List<String> topics,
            Map<String, List<Written>> records) {
        List<TopicPartition> partitions = new ArrayList<>();
        for (String topic : topics) {
            IntStream.range(0, Kind.PARTITIONS)
                    .forEach(partition -> partitions.add(new TopicPartition(topic, partition)));
        }
        if (partitions.isEmpty()) {
            return;
        }
        consumer.assign(partitions);
        Map<TopicPartition, Long> ends = new HashMap<>(consumer.endOffsets(partitions, TIMEOUT));
        eventually(
                site + " returns all records of " + topics,
                TIMEOUT,
                () -> {
                    for (ConsumerRecord<String, String> one :
                            consumer.poll(Duration.ofMillis(30))) {
                        records.computeIfAbsent(one.topic(), topic -> new ArrayList<>())
                                .add(
                                        new Written(
                                                String.valueOf(one.value()),
                                                one.partition(),
                                                one.offset(),
                                                0));
                    }
                    ends.entrySet()
                            .removeIf(end -> consumer.position(end.getKey()) >= end.getValue());
                    return ends.isEmpty();
                });
    }

    /** The operations that each user may perform on each topic. */
    Map<UserAndTopic, Set<String>> access(List<String> topics) {
        Map<UserAndTopic, Set<String>> access = new HashMap<>();
        site.users.forEach(user -> access.putAll(access(admin(user), user, topics)));
        return access;
    }

    /** The same for the realm's user, who logs in with a ticket. */
    Map<UserAndTopic, Set<String>> accessByTicket(KerberosRealm realm, List<String> topics) {
        Map<String, Object> settings = site.kafkaSettings(realm.user());
        settings.putAll(realm.loginSettings(KerberosRealm.SERVER));
        Admin admin =
                admins.computeIfAbsent(
                        realm.principal(KerberosRealm.SERVER), name -> Admin.create(settings));
        return access(admin, realm.user(), topics);
    }

    private static Map<UserAndTopic, Set<String>> access(
            Admin admin, String user, List<String> topics) {
        Map<UserAndTopic, Set<String>> access = new HashMap<>();
        admin.describeTopics(topics, new DescribeTopicsOptions().includeAuthorizedOperations(true))
                .topicNameValues()
                .forEach((topic, described) ->
                        access.put(new UserAndTopic(user, topic), operations(described)));
        return access;
    }

    private static Set<String> operations(KafkaFuture<TopicDescription> described) {
        Set<String> operations = new TreeSet<>();
        try {
            await(described).authorizedOperations().forEach(one -> operations.add(one.name()));
        } catch (CompletionException failure) {
            if (!(failure.getCause() instanceof TopicAuthorizationException)) {
                throw failure;
            }
        }
        return operations;
    }

    @Override
    public void close() {
        admins.values().forEach(admin -> admin.close(Duration.ZERO));
        admins.clear();
    }
}
