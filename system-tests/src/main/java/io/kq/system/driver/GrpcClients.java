package io.kq.system.driver;

import io.kq.client.ClientConfig;
import io.kq.client.ConsumerConfig;
import io.kq.client.ConsumerRecord;
import io.kq.client.KqConsumer;
import io.kq.client.KqConsumer.Position;
import io.kq.client.KqGroupConsumer;
import io.kq.client.KqProducer;
import io.kq.client.ProducerConfig;
import io.kq.client.ProducerRecord;
import io.kq.client.RecordMetadata;
import io.kq.client.group.AssignmentListener;
import io.kq.client.group.GroupConfig;
import io.kq.client.group.GroupOffset;
import io.kq.client.group.Subscription;
import io.kq.protocol.TopicPartition;
import io.kq.system.history.Event.Acks;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** The workload's clients on kq's own Java client. */
final class GrpcClients implements Clients {

    private static final Duration SESSION = Duration.ofSeconds(3);

    private static ClientConfig client(Plan plan, String name) {
        return plan.profile().client(plan.bootstrap(), name);
    }

    @Override
    public Producer producer(Plan plan, String name, Acks acks) {
        ProducerConfig defaults = ProducerConfig.defaults();
        boolean quick = plan.profile().shortTimeouts();
        ProducerConfig config =
                new ProducerConfig(
                        switch (acks) {
                            case NONE -> ProducerConfig.Acks.NONE;
                            case LEADER -> ProducerConfig.Acks.LEADER;
                            case ALL -> ProducerConfig.Acks.ALL;
                        },
                        acks == Acks.ALL,
                        defaults.linger(),
                        defaults.batchBytesMax(),
                        defaults.bufferBytesMax(),
                        quick ? Duration.ofSeconds(5) : defaults.blockMax(),
                        quick ? plan.deliveryMax() : defaults.deliveryTimeout(),
                        defaults.compression());
        return new GrpcProducer(plan.topic(), KqProducer.open(client(plan, name), config));
    }

    @Override
    public Consumer consumer(Plan plan, String name) {
        return new GrpcConsumer(
                plan, KqConsumer.open(client(plan, name), ConsumerConfig.defaults()));
    }

    @Override
    public Member member(Plan plan, String group, String name) {
        ConsumerConfig fetching = ConsumerConfig.defaults();
        GroupConfig defaults = GroupConfig.of(group);
        return new GrpcMember(
                plan.topic(),
                KqGroupConsumer.open(
                        client(plan, name),
                        new ConsumerConfig(
                                fetching.partitionBytesMax(),
                                fetching.prefetchBytesMax(),
                                ConsumerConfig.Reset.EARLIEST),
                        new GroupConfig(
                                group,
                                "",
                                name,
                                defaults.assignor(),
                                plan.profile().shortTimeouts()
                                        ? SESSION
                                        : defaults.sessionTimeout(),
                                defaults.rebalanceTimeout(),
                                defaults.pollInterval(),
                                Optional.empty())));
    }

    private static List<Delivered> delivered(List<ConsumerRecord> records) {
        return records.stream()
                .map(record -> new Delivered(record.partition(), record.offset(), record.value()))
                .toList();
    }

    private static Set<Integer> numbers(Set<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::partition).collect(Collectors.toSet());
    }

    private record GrpcProducer(String topic, KqProducer producer) implements Producer {
        @Override
        public CompletableFuture<Long> send(int partition, byte[] value) {
            return producer.send(ProducerRecord.to(topic, partition, null, value))
                    .thenApply(RecordMetadata::offset);
        }

        @Override
        public void flush() {
            producer.flush();
        }

        @Override
        public void close() {
            producer.close();
        }
    }

    private record GrpcConsumer(Plan plan, KqConsumer consumer) implements Consumer {
        @Override
        public Map<Integer, Long> seekToBeginning() {
            Map<TopicPartition, Position> earliest = new HashMap<>();
            for (int partition = 0; partition < plan.partitions(); partition++) {
                earliest.put(new TopicPartition(plan.topic(), partition), Position.EARLIEST);
            }
            consumer.assign(earliest);
            return earliest.keySet().stream()
                    .collect(Collectors.toMap(TopicPartition::partition, consumer::position));
        }

        @Override
        public void seek(int partition, long offset) {
            consumer.seek(new TopicPartition(plan.topic(), partition), Position.offset(offset));
        }

        @Override
        public List<Delivered> poll(Duration timeout) {
            return delivered(consumer.poll(timeout));
        }

        @Override
        public void close() {
            consumer.close();
        }
    }

    private record GrpcMember(String topic, KqGroupConsumer consumer) implements Member {
        @Override
        public void subscribe(Listener listener) {
            consumer.subscribe(
                    Subscription.topics(topic),
                    new AssignmentListener() {
                        @Override
                        public void onAssigned(Set<TopicPartition> partitions) {
                            listener.onAssigned(numbers(partitions));
                        }

                        @Override
                        public void onRevoked(Set<TopicPartition> partitions) {
                            listener.onRevoked(numbers(partitions));
                        }

                        @Override
                        public void onLost(Set<TopicPartition> partitions) {
                            listener.onLost(numbers(partitions));
                        }
                    });
        }

        @Override
        public List<Delivered> poll(Duration timeout) {
            return delivered(consumer.poll(timeout));
        }

        @Override
        public long position(int partition) {
            return consumer.position(new TopicPartition(topic, partition));
        }

        @Override
        public CompletableFuture<?> commit(int partition, long offset) {
            return consumer.commitAsync(
                    Map.of(new TopicPartition(topic, partition), GroupOffset.of(offset)));
        }

        @Override
        public Set<Integer> assignment() {
            return numbers(consumer.assignment());
        }

        @Override
        public void close() {
            consumer.close();
        }
    }
}
