package io.kq.system.transactions;

import static io.kq.runtime.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.client.ClientConfig;
import io.kq.client.ConsumerConfig;
import io.kq.client.KqAdmin;
import io.kq.client.KqConsumer;
import io.kq.client.KqGroupConsumer;
import io.kq.client.KqReader;
import io.kq.client.KqTransactionalProducer;
import io.kq.client.ProducerConfig;
import io.kq.client.ProducerRecord;
import io.kq.client.TransactionConfig;
import io.kq.client.admin.NewTopic;
import io.kq.client.admin.TransactionListing;
import io.kq.client.group.GroupConfig;
import io.kq.client.group.Subscription;
import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** kq's Java clients as transactional applications use them. Values are text. */
public final class NativeClients implements AutoCloseable {

    public static final Duration POLL = Duration.ofMillis(50);

    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(10);

    private final ClientConfig config;
    private final KqAdmin admin;

    public NativeClients(String address) {
        this.config = ClientConfig.of(address);
        this.admin = KqAdmin.open(config);
    }

    public KqAdmin admin() {
        return admin;
    }

    /** With two partitions each. */
    public void createTopics(String... names) {
        Stream.of(names).forEach(name -> admin.createTopic(NewTopic.of(name, 2)).join());
    }

    /** An initialized producer. */
    public KqTransactionalProducer producer(String id) {
        return producer(id, LONG_TIMEOUT);
    }

    KqTransactionalProducer producer(String id, Duration timeout) {
        KqTransactionalProducer producer = uninitialized(id, timeout);
        producer.initTransactions();
        return producer;
    }

    KqTransactionalProducer uninitialized(String id, Duration timeout) {
        return KqTransactionalProducer.open(
                config, ProducerConfig.defaults(), new TransactionConfig(id, timeout));
    }

    KqConsumer consumer(ConsumerConfig.Isolation isolation) {
        return KqConsumer.open(config, fromStart(isolation));
    }

    /** A {@code read_committed} member that commits nothing by itself. */
    KqGroupConsumer member(String groupId, String topic) {
        KqGroupConsumer member =
                KqGroupConsumer.open(
                        config,
                        fromStart(ConsumerConfig.Isolation.READ_COMMITTED),
                        GroupConfig.of(groupId).withoutAutoCommit());
        member.subscribe(Subscription.topics(topic));
        return member;
    }

    private static ConsumerConfig fromStart(ConsumerConfig.Isolation isolation) {
        return new ConsumerConfig(1 << 16, 1 << 20, ConsumerConfig.Reset.EARLIEST, isolation);
    }

    /** Begins a transaction, and waits until the values are in partition 0. */
    public static void write(KqTransactionalProducer producer, String topic, String... values) {
        producer.beginTransaction();
        Stream.of(values)
                .map(value -> producer.send(record(topic, 0, value)))
                .toList()
                .forEach(CompletableFuture::join);
    }

    static ProducerRecord record(String topic, int partition, String value) {
        return ProducerRecord.to(topic, partition, null, value.getBytes(UTF_8));
    }

    static List<String> poll(KqReader reader) {
        return reader.poll(POLL).stream().map(record -> new String(record.value(), UTF_8)).toList();
    }

    /** Polls until it has at least {@code count} values. */
    static List<String> take(KqReader reader, int count) {
        List<String> values = new ArrayList<>();
        eventually(
                count + " records",
                () -> {
                    values.addAll(poll(reader));
                    return values.size() >= count;
                });
        return values;
    }

    /** It reads to the high watermark, so it fails if a transaction hangs. */
    List<String> readCommitted(String topic) {
        List<String> values = new ArrayList<>();
        try (KqConsumer consumer = consumer(ConsumerConfig.Isolation.READ_COMMITTED)) {
            List<TopicPartition> partitions = consumer.partitionsOf(topic);
            Map<TopicPartition, Long> ends =
                    admin.listOffsets(all(partitions, KqConsumer.Position.LATEST)).join();
            consumer.assign(all(partitions, KqConsumer.Position.EARLIEST));
            eventually(
                    "every transaction in " + topic + " has ended",
                    () -> {
                        values.addAll(poll(consumer));
                        return partitions.stream()
                                .allMatch(one -> consumer.position(one) >= ends.get(one));
                    });
        }
        return values;
    }

    private static Map<TopicPartition, KqConsumer.Position> all(
            List<TopicPartition> partitions, KqConsumer.Position position) {
        return partitions.stream().collect(Collectors.toMap(one -> one, one -> position));
    }

    public void awaitState(String id, TransactionListing.State state) {
        eventually(
                id + " is " + state,
                () -> admin.describeTransaction(id).join().listing().state() == state);
    }

    @Override
    public void close() {
        admin.close();
    }
}
