package io.kq.system.harness;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.client.ClientConfig;
import io.kq.client.ConsumerConfig;
import io.kq.client.ConsumerRecord;
import io.kq.client.KqAdmin;
import io.kq.client.KqConsumer;
import io.kq.client.KqGroupConsumer;
import io.kq.client.KqProducer;
import io.kq.client.ProducerConfig;
import io.kq.client.ProducerRecord;
import io.kq.client.admin.NewTopic;
import io.kq.client.group.GroupConfig;
import io.kq.client.group.GroupOffset;
import io.kq.client.group.Subscription;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.Threads;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * A producer (acks=all) and a committing group member on one topic with three replicas. Remembers
 * what the cluster acknowledged, so that a test can check afterwards that all of it is still there.
 */
public final class Traffic implements AutoCloseable {

    /** For each step of a test on a busy machine. */
    public static final Duration BOUND = Duration.ofSeconds(90);

    private static final String TOPIC = "traffic";
    private static final String GROUP = "members";
    private static final int PARTITIONS = 3;

    /** Groups without members: enough of them that each of the four default shards has some. */
    private static final int IDLE_GROUPS = 16;

    private static final Duration PACE = Duration.ofMillis(100);

    private record Place(int partition, long offset) {}

    private final Map<Place, String> acknowledged = new ConcurrentHashMap<>();
    private final Map<TopicPartition, Long> committed = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> running;
    private volatile boolean stopping;

    private Traffic(ClientConfig client) {
        running =
                CompletableFuture.runAsync(
                        () -> run(client),
                        task -> Threads.named("traffic").newThread(task).start());
    }

    /** Creates the topic and the groups, and returns once records and commits flow. */
    public static Traffic start(ClientConfig client) {
        try (KqAdmin admin = KqAdmin.open(client)) {
            Map<String, String> configs = Map.of("min.insync.replicas", "2");
            NewTopic topic = new NewTopic(TOPIC, PARTITIONS, 3, List.of(), configs, true, false);
            eventually("the topic exists", BOUND, () -> admin.createTopic(topic).get() != null);
            commitForIdleGroups(admin);
        }
        Traffic traffic = new Traffic(client);
        traffic.awaitProgress();
        return traffic;
    }

    private static void commitForIdleGroups(KqAdmin admin) {
        for (int i = 0; i < IDLE_GROUPS; i++) {
            String group = "idle-" + i;
            Map<TopicPartition, GroupOffset> offsets = Map.of(partition(i), GroupOffset.of(0));
            eventually(
                    group + " commits",
                    BOUND,
                    () -> {
                        admin.setGroupOffsets(group, offsets, false).get();
                        return true;
                    });
        }
    }

    private static TopicPartition partition(long number) {
        return new TopicPartition(TOPIC, (int) (number % PARTITIONS));
    }

    private void run(ClientConfig client) {
        ConsumerConfig defaults = ConsumerConfig.defaults();
        ConsumerConfig fromStart =
                new ConsumerConfig(
                        defaults.partitionBytesMax(),
                        defaults.prefetchBytesMax(),
                        ConsumerConfig.Reset.EARLIEST);
        try (KqProducer producer = KqProducer.open(client, ProducerConfig.defaults());
                KqGroupConsumer member =
                        KqGroupConsumer.open(client, fromStart, GroupConfig.of(GROUP))) {
            member.subscribe(Subscription.topics(TOPIC));
            for (long number = 0; !stopping; number++) {
                send(producer, number);
                consumeUntilIdle(member);
            }
        }
    }

    private void send(KqProducer producer, long number) {
        int partition = partition(number).partition();
        String value = Long.toString(number);
        var unused =
                producer.send(ProducerRecord.to(TOPIC, partition, null, value.getBytes(UTF_8)))
                        .thenAccept(
                                at -> acknowledged.put(new Place(partition, at.offset()), value));
    }

    /** The poll that comes back empty paces the producer. */
    private void consumeUntilIdle(KqGroupConsumer member) {
        try {
            for (var records = member.poll(PACE); !records.isEmpty(); records = member.poll(PACE)) {
                for (ConsumerRecord record : records) {
                    TopicPartition partition = partition(record.partition());
                    long next = record.offset() + 1;
                    var unused =
                            member.commitAsync(Map.of(partition, GroupOffset.of(next)))
                                    .thenRun(() -> committed.merge(partition, next, Math::max));
                }
            }
        } catch (RejectedException duringFault) {
            // Only what was acknowledged is checked; awaitProgress notices a lasting failure.
        }
    }

    /** Waits until a record written from here on is consumed and committed in each partition. */
    public void awaitProgress() {
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (int i = 0; i < PARTITIONS; i++) {
            ends.put(partition(i), 0L);
        }
        acknowledged
                .keySet()
                .forEach(at -> ends.merge(partition(at.partition()), at.offset() + 1, Math::max));
        ends.forEach(
                (partition, end) ->
                        eventually(
                                "the group commits beyond offset " + end + " of " + partition,
                                BOUND,
                                () -> committed.getOrDefault(partition, 0L) > end));
    }

    /** Checks each acknowledged record and commit, and that each shard accepts new commits. */
    public void assertNothingIsLost(ClientConfig client) {
        close();
        try (KqAdmin admin = KqAdmin.open(client)) {
            assertThat(offsetsOf(admin, GROUP))
                    .hasSize(PARTITIONS)
                    .allSatisfy(
                            (partition, offset) ->
                                    assertThat(offset)
                                            .isGreaterThanOrEqualTo(committed.get(partition)));
            for (int i = 0; i < IDLE_GROUPS; i++) {
                assertThat(offsetsOf(admin, "idle-" + i)).isEqualTo(Map.of(partition(i), 0L));
            }
            commitForIdleGroups(admin);
        }
        assertThat(read(client)).containsAllEntriesOf(acknowledged);
    }

    private static Map<TopicPartition, Long> offsetsOf(KqAdmin admin, String group) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        eventually(
                "the coordinator describes " + group,
                BOUND,
                () -> {
                    offsets.putAll(admin.describeGroup(group).get().committed());
                    return true;
                });
        return offsets;
    }

    private Map<Place, String> read(ClientConfig client) {
        Map<Place, String> found = new HashMap<>();
        try (KqConsumer consumer = KqConsumer.open(client, ConsumerConfig.defaults())) {
            consumer.assign(
                    consumer.partitionsOf(TOPIC).stream()
                            .collect(Collectors.toMap(p -> p, p -> KqConsumer.Position.EARLIEST)));
            eventually(
                    "all " + acknowledged.size() + " acknowledged records are read",
                    BOUND,
                    () -> {
                        for (ConsumerRecord record : consumer.poll(PACE)) {
                            found.put(
                                    new Place(record.partition(), record.offset()),
                                    new String(Objects.requireNonNull(record.value()), UTF_8));
                        }
                        return found.keySet().containsAll(acknowledged.keySet());
                    });
        }
        return found;
    }

    /** Stops the producer and the member. */
    @Override
    public void close() {
        stopping = true;
        running.join();
    }
}
