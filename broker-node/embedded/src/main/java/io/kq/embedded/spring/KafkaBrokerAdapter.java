package io.kq.embedded.spring;

import io.kq.embedded.EmbeddedKq;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.test.EmbeddedKafkaBroker;

/**
 * A running cluster as the type that tests written for {@code @EmbeddedKafka} inject and pass to
 * {@code KafkaTestUtils}. It uses the application's Kafka client. Any thread.
 */
final class KafkaBrokerAdapter implements EmbeddedKafkaBroker {

    private static final Duration POLL = Duration.ofMillis(100);

    private final EmbeddedKq cluster;
    private final int partitions;
    private final Set<String> topics;
    private volatile Duration timeout;

    KafkaBrokerAdapter(EmbeddedKq cluster, List<String> topics, EmbeddedKqCluster annotation) {
        this.cluster = cluster;
        this.partitions = annotation.partitions();
        this.topics = new ConcurrentSkipListSet<>(topics);
        this.timeout = Duration.ofSeconds(annotation.adminTimeout());
    }

    @Override
    public String getBrokersAsString() {
        return cluster.bootstrapServers();
    }

    @Override
    public Set<String> getTopics() {
        return new TreeSet<>(topics);
    }

    @Override
    public int getPartitionsPerTopic() {
        return partitions;
    }

    @Override
    public EmbeddedKafkaBroker adminTimeout(int seconds) {
        timeout = Duration.ofSeconds(seconds);
        return this;
    }

    @Override
    public EmbeddedKafkaBroker kafkaPorts(int... ports) {
        throw alreadyRunning("ports");
    }

    @Override
    public EmbeddedKafkaBroker brokerProperties(Map<String, String> properties) {
        throw alreadyRunning("brokerProperties");
    }

    @Override
    public EmbeddedKafkaBroker brokerListProperty(String property) {
        throw alreadyRunning("bootstrapServersProperty");
    }

    private static IllegalStateException alreadyRunning(String attribute) {
        return new IllegalStateException(
                "the cluster is already running; set " + attribute + " in @EmbeddedKqCluster");
    }

    @Override
    public void destroy() {
        cluster.close();
    }

    @Override
    public void addTopics(String... names) {
        addTopics(newTopics(names));
    }

    @Override
    public void addTopics(NewTopic... newTopics) {
        addTopicsWithResults(newTopics)
                .forEach((name, failure) -> {
                    if (failure != null) {
                        throw new KafkaException("cannot create topic " + name, failure);
                    }
                });
    }

    @Override
    public Map<String, @Nullable Exception> addTopicsWithResults(String... names) {
        return addTopicsWithResults(newTopics(names));
    }

    @Override
    public Map<String, @Nullable Exception> addTopicsWithResults(NewTopic... newTopics) {
        Map<String, @Nullable Exception> results = new LinkedHashMap<>();
        CreateTopicsOptions options =
                new CreateTopicsOptions().timeoutMs(Math.toIntExact(timeout.toMillis()));
        try (Admin admin = Admin.create(cluster.clientProperties())) {
            admin.createTopics(List.of(newTopics), options)
                    .values()
                    .forEach((name, created) -> results.put(name, failureOf(created)));
        }
        // Also after a failure: tests add a topic that the application may have created.
        topics.addAll(results.keySet());
        return results;
    }

    private NewTopic[] newTopics(String... names) {
        return Arrays.stream(names)
                .distinct()
                .map(name -> new NewTopic(name, partitions, (short) cluster.nodeCount()))
                .toArray(NewTopic[]::new);
    }

    private static @Nullable Exception failureOf(KafkaFuture<Void> created) {
        try {
            created.get();
            return null;
        } catch (ExecutionException e) {
            return e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return e;
        }
    }

    @Override
    public void consumeFromAllEmbeddedTopics(Consumer<?, ?> consumer) {
        consumeFromAllEmbeddedTopics(consumer, false);
    }

    @Override
    public void consumeFromAllEmbeddedTopics(Consumer<?, ?> consumer, boolean seekToEnd) {
        consumeFromEmbeddedTopics(consumer, seekToEnd, topics.toArray(String[]::new));
    }

    @Override
    public void consumeFromAnEmbeddedTopic(Consumer<?, ?> consumer, String topic) {
        consumeFromEmbeddedTopics(consumer, false, topic);
    }

    @Override
    public void consumeFromAnEmbeddedTopic(
            Consumer<?, ?> consumer, boolean seekToEnd, String topic) {
        consumeFromEmbeddedTopics(consumer, seekToEnd, topic);
    }

    @Override
    public void consumeFromEmbeddedTopics(Consumer<?, ?> consumer, String... names) {
        consumeFromEmbeddedTopics(consumer, false, names);
    }

    @Override
    public void consumeFromEmbeddedTopics(
            Consumer<?, ?> consumer, boolean seekToEnd, String... names) {
        List<String> wanted = List.of(names);
        if (wanted.isEmpty() || !topics.containsAll(wanted)) {
            throw new IllegalStateException(
                    "cannot consume from " + wanted + "; the embedded topics are " + topics);
        }
        subscribe(consumer, wanted);
        Set<TopicPartition> assignment = consumer.assignment();
        if (seekToEnd) {
            consumer.seekToEnd(assignment);
        } else {
            consumer.seekToBeginning(assignment);
        }
        // Seeks are lazy, and the end must not move past a record that the test sends next.
        assignment.forEach(consumer::position);
    }

    /** Waits for the assignment. */
    private void subscribe(Consumer<?, ?> consumer, List<String> names) {
        AtomicBoolean assigned = new AtomicBoolean();
        consumer.subscribe(
                names,
                new ConsumerRebalanceListener() {
                    @Override
                    public void onPartitionsAssigned(Collection<TopicPartition> added) {
                        assigned.set(true);
                    }

                    @Override
                    public void onPartitionsRevoked(Collection<TopicPartition> revoked) {}
                });
        for (long polls = timeout.dividedBy(POLL); !assigned.get(); polls--) {
            if (polls <= 0) {
                throw new IllegalStateException(
                        "the consumer got no partitions of "
                                + names
                                + " within the adminTimeout of "
                                + timeout.toSeconds()
                                + " s");
            }
            var _ = consumer.poll(POLL);
        }
    }
}
